#include "graders/stage4-raft/store/model.h"

#include <algorithm>
#include <set>
#include <sstream>
#include <string>
#include <utility>

#include "graders/harness/world/models.h"
#include "graders/harness/world/sandbox_inputs.h"
#include "graders/stage4-raft/servers.h"
#include "runtime/describe.h"
#include "stage4-raft/api/solution.h"

namespace octet::kv::grader {
namespace {

struct Appender {
  NodeId client;
  char letter;
};
constexpr Appender appenders[] = {{NodeId{70}, 'a'}, {NodeId{63}, 'b'}};

std::vector<NodeId> servers_in(const model_checker::Snapshot& at) {
  std::vector<NodeId> servers(at.nodes().begin(), at.nodes().end());
  for (const Appender& appender : appenders) std::erase(servers, appender.client);
  return servers;
}

/// Issues a Get once the Append has completed, which means that the Get has to observe it.
std::vector<Bytes> get_after_append(const Bytes& bytes) {
  ClientOutput output;
  decode(bytes, output);
  const auto* const done = std::get_if<Done>(&output);
  if (done == nullptr || done->number != 1) return {};
  return {encode(ClientInput(Call{2, Get{"x"}}))};
}

Violation append_executed_twice(const model_checker::Snapshot& at) {
  for (const NodeId id : servers_in(at)) {
    if (!at.is_up(id) || !at.view<View>(id)->values.contains("x")) continue;
    const std::string& value = at.view<View>(id)->values.at("x");
    for (const auto& [client, letter] : appenders) {
      if (std::ranges::count(value, letter) <= 1) continue;
      return grading::about_field(id, "values.x") +
             describe("x is {} at {}, so the one Append of client {} has taken effect twice",
                      raft::grader::in_quotes(value), raft::grader::name(id), client) +
             cite("4d.2");
    }
  }
  return "";
}

Violation get_misses_append(const model_checker::Snapshot& at) {
  for (const auto& [client, letter] : appenders) {
    if (!std::ranges::contains(at.nodes(), client)) continue;
    for (const ClientOutput& output : at.outputs<ClientOutput>(client)) {
      const auto* const done = std::get_if<Done>(&output);
      const auto* const got = done == nullptr ? nullptr : std::get_if<Value>(&done->result);
      if (got == nullptr || got->value.find(letter) != std::string::npos) continue;
      return describe("client {} reads {}, although its Append was done before its Get began",
                      client, raft::grader::in_quotes(got->value)) +
             cite("4d.1");
    }
  }
  return "";
}

Violation replicas_differ(const model_checker::Snapshot& at) {
  const std::vector<NodeId> servers = servers_in(at);
  for (const NodeId one : servers) {
    for (const NodeId other : servers) {
      const View* const first = at.view<View>(one);
      const View* const second = at.view<View>(other);
      if (first == nullptr || second == nullptr) continue;
      if (first->applied != second->applied || first->values == second->values) continue;
      return grading::about_field(one, "values") + grading::about_field(other, "values") +
             describe("{} and {} have applied the log up to index {}, but their values differ",
                      raft::grader::name(one), raft::grader::name(other),
                      raft::grader::number(first->applied)) +
             cite("4d.4");
    }
  }
  return "";
}

/// Checks the sandbox, in which each call appends its own number and a space.
Violation number_appended_twice(const model_checker::Snapshot& at) {
  for (const NodeId id : servers_in(at)) {
    if (!at.is_up(id) || !at.view<View>(id)->values.contains("x")) continue;
    const std::string& value = at.view<View>(id)->values.at("x");

    std::istringstream numbers(value);
    std::set<std::string> seen;
    for (std::string number; numbers >> number;) {
      if (seen.insert(number).second) continue;
      return grading::about_field(id, "values.x") +
             describe("x is {} at {}, so an Append has taken effect twice",
                      raft::grader::in_quotes(value), raft::grader::name(id)) +
             cite("4d.2");
    }
  }
  return "";
}

/// Returns a model without clients, which will treat any node that is added to it as one.
model_checker::Model store_servers(std::size_t size, raft::Config config) {
  config.servers = raft::grader::servers_of_size(size);
  model_checker::Model model{.nodes = config.servers, .max_crashes = 1, .max_duplicates = 1};
  model.make = [config](NodeId id) -> std::unique_ptr<AnyNode> {
    if (!std::ranges::contains(config.servers, id)) return make_kv_client({config.servers});
    return make_kv_server(config, consensus::Algorithm::raft);
  };
  return model;
}

model_checker::Model endless_appends() {
  model_checker::Model model = store_servers(/*size=*/5, {});
  const NodeId client = appenders[0].client;
  model.nodes.push_back(client);
  for (std::uint64_t number = 1; number <= grading::sandbox_inputs; ++number) {
    const Call call{number, Append{"x", std::to_string(number) + " "}};
    model.inputs.push_back({client, encode(ClientInput(call))});
  }

  model.invariant("a call takes effect once", number_appended_twice);
  return model.invariant("replicas agree", replicas_differ);
}

const grading::NamedModel store_sandbox(
    "4d", "sandbox",
    "A client appends to x, and retries if it gets no reply. Can an append take effect twice?",
    endless_appends);

const grading::NamedModel store_with_one_client(
    "4d", "one",
    "A client appends to x and then reads it. Lose the reply to its Append, and let it retry, "
    "at the same leader or at a new one.",
    [] { return store_model(/*client_count=*/1); });

const grading::NamedModel store_with_two_clients(
    "4d", "two",
    "Two clients each append to x and then read it. Let two leaders put their calls at the same "
    "index, and see which client gets a reply.",
    [] { return store_model(/*client_count=*/2); });

}  // namespace

model_checker::Model store_model(std::size_t client_count, raft::Config config) {
  model_checker::Model model = store_servers(/*size=*/3, std::move(config));
  for (const auto& [client, letter] : std::span(appenders).first(client_count)) {
    model.nodes.push_back(client);
    model.inputs.push_back({client, encode(ClientInput(Call{1, Append{"x", {letter}}}))});
    model.applications[client] = get_after_append;
  }

  model.invariant("a call takes effect once", append_executed_twice);
  model.invariant("no read is stale", get_misses_append);
  return model.invariant("replicas agree", replicas_differ);
}

}  // namespace octet::kv::grader
