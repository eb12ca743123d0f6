#include "graders/stage2-clocks-rpc/rpc/rpc_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "graders/harness/world/about.h"
#include "graders/harness/world/audit.h"
#include "runtime/contains.h"
#include "runtime/describe.h"
#include "runtime/random.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::rpc::grader {
namespace {

using namespace std::chrono_literals;

std::string name_of(const CallRecord& call) {
  return fmt::format("call {} of client {}", call.number, call.node.value);
}

Description shown(std::string_view bytes) {
  constexpr std::size_t max_shown_bytes = 30;
  if (bytes.size() <= max_shown_bytes) return quote(bytes);
  return fmt::format("\"{}...\" of {} bytes", bytes.substr(0, max_shown_bytes), bytes.size());
}

bool has_returned(const CallRecord& call) {
  return call.end && std::holds_alternative<Returned>(*call.end);
}

std::uint64_t tag_of(const ClientOutput& output) {
  return std::visit([](const auto& each) { return each.tag; }, output);
}

std::int64_t in_ms(Duration time) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(time).count();
}

}  // namespace

RpcRun::RpcRun(sim::World& world, RpcOptions options)
    : world_(world), options_(std::move(options)), calls_(world) {
  world_.add(server, [] { return grading::audited<make_server>({}); });
  world_.listen<ServerOutput>(
      server, [this](const ServerOutput& output) { execute(std::get<Execute>(output)); });

  const ClientConfig config{.server = server,
                            .retry_interval = options_.retry_interval,
                            .call_timeout = options_.call_timeout};
  for (const NodeId client : options_.clients) {
    world_.add(client, [config] { return grading::audited<make_client>(config); });
    world_.listen<ClientOutput>(
        client, [this, client](const ClientOutput& output) { on_output(client, output); });
  }

  world_.always("what api/rpc.h promises", [this] { return violation_; });
  world_.allow_playback<ClientInput>({"2c.2", "2c.3", "2c.6", "2c.7"},
                                     [this](NodeId at, const ClientInput& input) {
                                       if (at != server) call(at, std::get<Call>(input).body);
                                     });
}

void RpcRun::call(NodeId client, std::string body, std::uint64_t tag) {
  if (!world_.is_up(client)) return;
  if (tag == 0) tag = ++last_tag_;
  ++bodies_[body].made;
  const std::uint64_t operation_id =
      world_.call(client.value, client, ClientInput(Call{tag, body}));
  calls_.begin(client, tag, std::move(body), operation_id);
}

void RpcRun::crash(NodeId client, Duration down) {
  world_.crash(client);
  world_.run_for(down);
  world_.restart(client);
}

void RpcRun::await_calls(Duration within) {
  if (world_.run_until([this] { return calls_.open().empty(); }, within)) return;
  if (!world_.failure().empty()) return;
  const CallRecord& call = calls_[calls_.open().front()];
  world_.fail("every call ends",
              grading::about({call.node}) +
                  fmt::format("{} must have ended, but it has no output after {} ms", name_of(call),
                              in_ms(world_.now() - call.at)) +
                  cite("2c.8"));
}

std::size_t RpcRun::returned() const {
  return static_cast<std::size_t>(std::ranges::count_if(calls_.all(), has_returned));
}

std::size_t RpcRun::executions_of(const std::string& body) const {
  const auto found = bodies_.find(body);
  return found == bodies_.end() ? 0 : found->second.executions;
}

void RpcRun::expect_all_returned() {
  for (const CallRecord& call : calls_.all()) {
    if (has_returned(call)) continue;
    world_.fail("calls return",
                describe("call {} of client {} must return within {} ms, which is enough time, but "
                         "the client emitted no Returned for it",
                         call.number, call.node, in_ms(options_.call_timeout)) +
                    cite("2c.1").as_timeout());
  }
}

void RpcRun::execute(const Execute& execute) {
  ++executions_;
  ++bodies_[execute.body].executions;
  const bool is_new = tickets_.insert(execute.ticket).second;
  if (!is_new)
    record_violation(
        fmt::format("every execution needs a new ticket, but the server used ticket {} twice",
                    execute.ticket) +
        cite("2c.2"));
  record_violation(check_executions(execute.body));

  std::string result = options_.result ? options_.result(executions_, execute.body)
                                       : fmt::format("{}: {}", executions_, execute.body);
  const Duration service_time =
      options_.service_time ? options_.service_time(executions_, execute.body) : 0s;
  if (service_time == 0s) {
    answer(execute, std::move(result));
    return;
  }
  world_.at(world_.now() + service_time,
            [this, execute, result = std::move(result)] { answer(execute, result); });
}

void RpcRun::answer(const Execute& execute, std::string result) {
  bodies_[execute.body].results.push_back(result);
  world_.input(server, ServerInput(Executed{execute.ticket, std::move(result)}));
}

void RpcRun::on_output(NodeId client, const ClientOutput& output) {
  const auto ended = calls_.end(client, tag_of(output), output);
  if (!ended) {
    record_violation(check_stray_output(client, tag_of(output)));
    return;
  }

  const CallRecord& call = calls_[*ended];
  end_in_trace(call);
  record_violation(find_violation(call));
  if (std::holds_alternative<NotExecuted>(output)) ++bodies_[call.what].not_executed;
  record_violation(check_executions(call.what));
}

void RpcRun::end_in_trace(const CallRecord& call) {
  using trace::Outcome;
  if (const auto* returned = std::get_if<Returned>(&*call.end)) {
    world_.end(call.operation_id, Outcome::ok, returned->result);
  } else {
    const bool is_certain = std::holds_alternative<NotExecuted>(*call.end);
    world_.end(call.operation_id, is_certain ? Outcome::failed : Outcome::unknown);
  }
}

void RpcRun::record_violation(Violation violation) {
  if (!violation_.empty() || violation.empty()) return;
  violation_ = std::move(violation);

  // The application may respond to this output before the world gets to check its invariants.
  if (world_.latest_step() > 0) violation_.witnesses = {world_.latest_step()};
}

/// Describes the violation when an output's tag matches no open call.
Violation RpcRun::check_stray_output(NodeId client, std::uint64_t tag) const {
  const auto& calls = calls_.all();
  const auto latest = std::find_if(calls.rbegin(), calls.rend(), [&](const CallRecord& call) {
    return call.node == client && call.number == tag;
  });

  if (latest == calls.rend()) {
    return fmt::format(
               "client {} reported an outcome for call {}, but the application made no such call",
               client.value, tag) +
           cite("2c.8").as(FailureKind::safety);
  }

  if (latest->end) {
    return fmt::format("the outcome of {} must be reported once, but it was reported twice",
                       name_of(*latest)) +
           cite("2c.8").as(FailureKind::safety);
  }

  return fmt::format(
             "{} was made before the client restarted, but the new incarnation reported an outcome "
             "for it",
             name_of(*latest)) +
         cite("2c.7");
}

/// Describes what is wrong with a call's outcome, or returns "" if it is valid.
Violation RpcRun::find_violation(const CallRecord& call) const {
  const Duration waited = call.ended_at - call.at;
  if (std::holds_alternative<Unknown>(*call.end) && waited < options_.call_timeout) {
    return fmt::format("{} must wait {} ms before reporting Unknown, but waited only {} ms",
                       name_of(call), in_ms(options_.call_timeout), in_ms(waited)) +
           cite("2c.6");
  }
  if (options_.checks_deadline && waited > options_.call_timeout + options_.retry_interval) {
    return fmt::format("{} must end within {} ms, but its output came after {} ms", name_of(call),
                       in_ms(options_.call_timeout + options_.retry_interval), in_ms(waited)) +
           cite("2c.8");
  }

  const auto* returned = std::get_if<Returned>(&*call.end);
  return returned != nullptr ? check_result(call, returned->result) : "";
}

Violation RpcRun::check_result(const CallRecord& call, const std::string& result) const {
  const std::vector<std::string>& results = bodies_.at(call.what).results;
  const Citation rules = call.incarnation > 1 ? cite("2c.3", "2c.7") : cite("2c.3");
  if (results.empty()) {
    return describe("{} returned {}, but the handler has not answered it", name_of(call),
                    shown(result)) +
           rules;
  }
  if (contains(results, result)) return {};
  return describe("{} must return {}, the handler's answer, but it returned {}", name_of(call),
                  shown(results.front()), shown(result)) +
         rules;
}

/// Allows at most one execution per call with this body, excluding calls reported as NotExecuted.
Violation RpcRun::check_executions(const std::string& body) const {
  const BodyStats& stats = bodies_.at(body);
  if (stats.executions <= stats.made - stats.not_executed) return {};
  if (stats.made == 0)
    return describe("the server asks the handler to execute {}, but no client made such a call",
                    shown(body)) +
           cite("2c.2");
  if (stats.not_executed > 0) {
    return describe("a call with the body {} ended as NotExecuted, but the handler executed it",
                    shown(body)) +
           cite("2c.6");
  }
  return describe(
             "each call with the body {} may be executed once, but {} call{} led to {} executions",
             shown(body), stats.made, stats.made == 1 ? "" : "s", stats.executions) +
         (stats.results.empty() ? cite("2c.2", "2c.4") : cite("2c.2"));
}

void duplicate_everything(sim::World& world) {
  constexpr std::array<Duration, 4> later = {30ms, 400ms, 5s, 60s};
  for (std::size_t i = 0; i < later.size(); ++i) {
    const auto filter = [i, kinds = later.size()](const sim::Envelope& message) {
      return hash_of(message.bytes) % kinds == i;
    };
    world.duplicate(filter, later[i]);
  }
}

}  // namespace octet::rpc::grader
