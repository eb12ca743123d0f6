#include "graders/stage2-clocks-rpc/rpc/model.h"

#include <fmt/format.h>

#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "graders/harness/world/models.h"
#include "graders/harness/world/node_wrapper.h"
#include "graders/harness/world/sandbox_inputs.h"
#include "graders/stage2-clocks-rpc/rpc/rpc_run.h"
#include "runtime/describe.h"
#include "runtime/random.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::rpc::grader {
namespace {

constexpr std::uint64_t max_enumerated_options = 1000;
constexpr std::uint64_t min_unique_options = 1'000'000'000;  // exceeds any retry delay in ns

/// Record that we persist on each start, under a separate owner so that it survives log compaction.
/// It can't collide with the solution's records: an encoded record starts with its variant index,
/// so a leading 0xff would require 256 record types.
const Bytes restart_marker = "\xff";

/// Provides the random numbers for one incarnation of a DistinctDraws node.
class DistinctEnvironment final : public Environment {
 public:
  DistinctEnvironment(Environment& environment, std::uint64_t incarnation, std::uint64_t& drawn)
      : environment_(environment), incarnation_(incarnation), drawn_(drawn) {}
  NodeId id() const override { return environment_.id(); }
  Time now() const override { return environment_.now(); }
  WallTime wall_clock() const override { return environment_.wall_clock(); }
  std::uint64_t choose(std::uint64_t options) override {
    if (options <= max_enumerated_options) return environment_.choose(options);
    if (options < min_unique_options) return mix(incarnation_) % options;
    return mix(mix(incarnation_) ^ ++drawn_) % options;
  }

 private:
  Environment& environment_;
  std::uint64_t incarnation_;
  std::uint64_t& drawn_;
};

/// Wraps a node for the model checker so that no two incarnations draw the same large random
/// number.
///
/// A client can legitimately identify itself using 64 bits from ctx.choose(). Although these never
/// collide in practice, the model checker enumerates choices and would find a collision
/// immediately. We therefore derive large draws from the incarnation number, which we track by
/// persisting a record on each start and expose as view(). Small draws are still enumerated.
///
/// Medium-sized draws (under a billion options) are repeatable within an incarnation, since random
/// retry delays would otherwise turn every retry into a new state.
class DistinctDraws final : public grading::NodeWrapper {
 public:
  explicit DistinctDraws(std::unique_ptr<AnyNode> node) : NodeWrapper(std::move(node)) {}
  DistinctDraws(const DistinctDraws& other)
      : NodeWrapper(other.node_->clone()), incarnation_(other.incarnation_), drawn_(other.drawn_) {}

  std::unique_ptr<AnyNode> clone() const override { return std::make_unique<DistinctDraws>(*this); }

  bool start(std::span<const Bytes> records, Environment& environment,
             std::vector<AnyEffect>& effects) override {
    std::vector<Bytes> own(records.begin(), records.end());
    std::erase(own, restart_marker);
    incarnation_ = records.size() - own.size() + 1;
    effects.push_back(
        {.kind = AnyEffect::Kind::persist, .bytes = restart_marker, .owner = "lives"});

    DistinctEnvironment distinct(environment, incarnation_, drawn_);
    return node_->start(own, distinct, effects);
  }
  bool deliver(std::string_view message, NodeId from, Environment& environment,
               std::vector<AnyEffect>& effects) override {
    DistinctEnvironment distinct(environment, incarnation_, drawn_);
    return node_->deliver(message, from, distinct, effects);
  }
  bool fire(std::string_view timer, Environment& environment,
            std::vector<AnyEffect>& effects) override {
    DistinctEnvironment distinct(environment, incarnation_, drawn_);
    return node_->fire(timer, distinct, effects);
  }
  bool input(std::string_view input, Environment& environment,
             std::vector<AnyEffect>& effects) override {
    DistinctEnvironment distinct(environment, incarnation_, drawn_);
    return node_->input(input, distinct, effects);
  }

  Bytes state() const override { return node_->state() + encode(incarnation_) + encode(drawn_); }
  bool equals(const AnyNode& other) const override {
    const auto* same = dynamic_cast<const DistinctDraws*>(&other);
    return same != nullptr && incarnation_ == same->incarnation_ && drawn_ == same->drawn_ &&
           node_->equals(*same->node_);
  }
  std::any view() const override { return incarnation_; }
  Shown show(List list, std::string_view bytes) const override {
    if (list == List::record && bytes == restart_marker) return {"MarkerAddedByTheTest", "{}"};
    return node_->show(list, bytes);
  }

 private:
  std::uint64_t incarnation_ = 0;
  std::uint64_t drawn_ = 0;
};

std::size_t executions(const model_checker::Snapshot& at, std::uint64_t tag) {
  std::size_t found = 0;
  for (const ServerOutput& output : at.outputs<ServerOutput>(server)) {
    if (std::get<Execute>(output).body == body_of(tag)) ++found;
  }
  return found;
}

/// Points the explanation to the steps that have passed the call's body on.
Description about_body(std::uint64_t tag) {
  return {"", {.values = {body_of(tag)}}};
}

Violation find_violation(const model_checker::Snapshot& at, const ClientOutput& output) {
  if (const auto* call = std::get_if<NotExecuted>(&output)) {
    if (executions(at, call->tag) == 0) return {};
    return fmt::format("call {} ended as NotExecuted, but the handler executed it", call->tag) +
           about_body(call->tag) + cite("2c.6");
  }
  if (const auto* call = std::get_if<Returned>(&output)) {
    if (executions(at, call->tag) == 0)
      return fmt::format("call {} returned, but the handler did not execute it", call->tag) +
             about_body(call->tag) + cite("2c.3");
    if (call->result == "done: " + body_of(call->tag)) return {};
    return describe("call {} must return the handler's answer, but it returned {}", call->tag,
                    quote(call->result)) +
           about_body(call->tag) + cite("2c.3");
  }
  return {};
}

Violation find_violation(const model_checker::Snapshot& at) {
  for (const std::uint64_t tag : {1, 2}) {
    if (executions(at, tag) > 1)
      return fmt::format("call {} must be executed at most once, but it was executed twice", tag) +
             about_body(tag) + cite("2c.2");
  }

  const auto& outputs = at.outputs<ClientOutput>(caller);
  if (outputs.size() > 2)
    return "two calls must have one output each, but there are more than two outputs" +
           cite("2c.8");
  for (const ClientOutput& output : outputs) {
    if (Violation violation = find_violation(at, output); !violation.empty()) return violation;
  }
  return {};
}

/// Omits the DistinctDraws wrapper, which is unnecessary without restarts.
model_checker::Model calls_without_crashes() {
  model_checker::Model model = two_calls(/*crashes=*/0);
  model.make = [](NodeId id) {
    return id == server ? make_server({}) : make_client({.server = server});
  };
  return model;
}

/// Since the rules assume that the server never crashes, we stop checking if the player crashes it.
model_checker::Model calls_with_crashes() {
  model_checker::Model model = two_calls(/*crashes=*/1);
  model.invariants.front().broken = [](const model_checker::Snapshot& at) {
    const auto incarnation = at.view<std::uint64_t>(server);
    return incarnation != nullptr && *incarnation == 1 ? find_violation(at) : Violation();
  };
  return model;
}

/// Like find_violation(), but for any number of calls.
Violation find_sandbox_violation(const model_checker::Snapshot& at) {
  std::set<std::string> executed;
  for (const ServerOutput& output : at.outputs<ServerOutput>(server)) {
    const std::string& body = std::get<Execute>(output).body;
    if (executed.insert(body).second) continue;
    return describe("{} must be executed at most once, but it was executed twice", quote(body)) +
           cite("2c.2");
  }

  for (const ClientOutput& output : at.outputs<ClientOutput>(caller)) {
    if (Violation violation = find_violation(at, output); !violation.empty()) return violation;
  }
  return {};
}

model_checker::Model endless_calls() {
  model_checker::Model model = calls_without_crashes();
  model.inputs.clear();
  for (std::uint64_t tag = 1; tag <= grading::sandbox_inputs; ++tag)
    model.inputs.push_back({caller, encode(ClientInput(Call{tag, body_of(tag)}))});
  model.invariants.front().broken = find_sandbox_violation;
  return model;
}

const grading::NamedModel rpc_sandbox("2c", "sandbox",
                                      "Client 7 calls server 40, whose handler you play. If a "
                                      "reply is lost, does the call run twice?",
                                      endless_calls);

const grading::NamedModel calls_model(
    "2c", "calls",
    "Client 7 makes two calls, and you play the handler of server 40. Lose a reply, and let a "
    "duplicate of a request arrive very late.",
    calls_without_crashes);

const grading::NamedModel restart_model(
    "2c", "restart",
    "Crash client 7 between its two calls, and let old messages arrive afterwards. The rules "
    "assume that server 40 stays up, so they are no longer checked once you crash it.",
    calls_with_crashes);

}  // namespace

std::string body_of(std::uint64_t tag) {
  return fmt::format("call {}", tag);
}

model_checker::Model two_calls(std::uint32_t crashes) {
  const auto make = [](NodeId id) {
    return std::make_unique<DistinctDraws>(id == server ? make_server({})
                                                        : make_client({.server = server}));
  };
  const auto handler = [](const Bytes& bytes) {
    ServerOutput output;
    decode(bytes, output);
    const auto& execute = std::get<Execute>(output);
    const Executed executed{execute.ticket, "done: " + execute.body};
    return std::vector<Bytes>{encode(ServerInput(executed))};
  };

  model_checker::Model model{.nodes = {caller, server},
                             .make = make,
                             .inputs = {{caller, encode(ClientInput(Call{1, body_of(1)}))},
                                        {caller, encode(ClientInput(Call{2, body_of(2)}))}},
                             .applications = {{server, handler}},
                             .max_crashes = crashes,
                             .max_duplicates = 1,
                             .max_copies = 2};
  model.invariant("calls are executed at most once, and their outputs are true",
                  [](const model_checker::Snapshot& at) { return find_violation(at); });
  return model.prune("a server does not crash",
                     [](const model_checker::Snapshot& at) { return !at.is_up(server); });
}

}  // namespace octet::rpc::grader
