#include "graders/stage2-clocks-rpc/rpc/rpc_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "graders/harness/world/about.h"
#include "graders/harness/world/audit.h"
#include "graders/harness/world/quoting.h"
#include "graders/harness/world/witnesses.h"
#include "runtime/codec/shown.h"
#include "runtime/describe.h"
#include "runtime/random.h"
#include "runtime/text/count_of.h"
#include "stage2-clocks-rpc/api/solution.h"

namespace octet::rpc::grader {
namespace {

using grading::quote_briefly;
using grading::witnessed_by;
using namespace std::chrono_literals;

Description name_of(const CallRecord& call) {
  return describe("call {} of client {}", call.number, call.node);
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

Description about_call(const CallRecord& call) {
  // The solution's messages contain the body, but not necessarily the tag.
  const Description body("", {.values = {call.what}});
  return grading::about({call.node, server}) + grading::about_value(Call{call.number, call.what}) +
         body;
}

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
  ended_in_.push_back(0);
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

  // A test with few faults expects a result long before the timeout.
  const bool is_overdue = world_.now() - call.at > options_.call_timeout + options_.retry_interval;
  world_.fail("every call ends",
              about_call(call) +
                  describe("{} must have ended, but it has no output after {} ms", name_of(call),
                           in_ms(world_.now() - call.at)) +
                  cite(is_overdue ? "2c.8" : "2c.1"));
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
    world_.fail("calls return", describe_missing_result(call) + cite("2c.1").as_timeout());
    return;
  }
}

Description RpcRun::describe_missing_result(const CallRecord& call) const {
  const Description demand = about_call(call) + describe("{} must return, but ", name_of(call));
  if (!call.end) {
    const bool has_crashed =
        !world_.is_up(call.node) || world_.incarnation(call.node) != call.incarnation;
    if (has_crashed) return demand + "it had no output when the client crashed";
    return demand + fmt::format("it has no output after {} ms", in_ms(world_.now() - call.at));
  }

  Description text =
      demand + fmt::format("it ended as {} after {} ms", codec::shown(*call.end).name,
                           in_ms(call.ended_at - call.at));

  // Among calls with equal bodies, we can't tell which ones the handler has answered.
  const BodyStats& stats = bodies_.at(call.what);
  if (stats.made > 1) return text;
  if (stats.executions == 0) return text + "; the handler has not executed it";
  if (stats.results.empty()) return text + "; the handler is still executing it";
  return text + "; the handler's answer is " + quote_briefly(stats.results.front());
}

Description RpcRun::about_missing_result(std::size_t first) const {
  for (std::size_t index = first; index < calls_.size(); ++index) {
    if (!has_returned(calls_[index])) return about_call(calls_[index]);
  }
  return {};
}

void RpcRun::execute(const Execute& execute) {
  ++executions_;
  BodyStats& stats = bodies_[execute.body];
  ++stats.executions;

  const auto [first_use, is_new] = tickets_.emplace(execute.ticket, world_.latest_step());
  if (!is_new) {
    record_violation(
        fmt::format("every execution needs a new ticket, but the server used ticket {} twice",
                    execute.ticket) +
        cite("2c.2") + witnessed_by({first_use->second}));
  }
  record_violation(check_executions(execute.body));
  stats.counted_in = {stats.counted_in.back(), world_.latest_step()};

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
  ended_in_[*ended] = world_.latest_step();
  end_in_trace(call);
  record_violation(find_violation(call));
  if (!std::holds_alternative<NotExecuted>(output)) return;

  BodyStats& stats = bodies_[call.what];
  ++stats.not_executed;
  record_violation(check_executions(call.what));
  stats.counted_in = {stats.counted_in.back(), world_.latest_step()};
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

  // The application may respond to this output before the world gets to check its invariants.
  violation_ = std::move(violation) + witnessed_by({world_.latest_step()});
}

/// Describes the violation when an output's tag matches no open call.
Violation RpcRun::check_stray_output(NodeId client, std::uint64_t tag) const {
  const auto& calls = calls_.all();
  const auto latest = std::find_if(calls.rbegin(), calls.rend(), [&](const CallRecord& call) {
    return call.node == client && call.number == tag;
  });

  if (latest == calls.rend()) {
    return describe(
               "client {} reported an outcome for call {}, but the application made no such call",
               client, tag) +
           cite("2c.8").as(FailureKind::safety);
  }

  if (latest->end) {
    const auto index = static_cast<std::size_t>(calls.rend() - latest - 1);
    return describe("the outcome of {} must be reported once, but it was reported twice",
                    name_of(*latest)) +
           cite("2c.8").as(FailureKind::safety) + witnessed_by({ended_in_[index]});
  }

  return about_call(*latest) +
         describe(
             "{} was made before the client restarted, but the new incarnation reported an outcome "
             "for it",
             name_of(*latest)) +
         cite("2c.7");
}

/// Describes what is wrong with a call's outcome, or returns "" if it is valid.
Violation RpcRun::find_violation(const CallRecord& call) const {
  const Duration waited = call.ended_at - call.at;
  if (std::holds_alternative<Unknown>(*call.end) && waited < options_.call_timeout) {
    return about_call(call) +
           describe("{} must wait {} ms before reporting Unknown, but waited only {} ms",
                    name_of(call), in_ms(options_.call_timeout), in_ms(waited)) +
           cite("2c.6");
  }
  if (options_.checks_deadline && waited > options_.call_timeout + options_.retry_interval) {
    return about_call(call) +
           describe("{} must end within {} ms, but its output came after {} ms", name_of(call),
                    in_ms(options_.call_timeout + options_.retry_interval), in_ms(waited)) +
           cite("2c.8");
  }

  const auto* returned = std::get_if<Returned>(&*call.end);
  return returned != nullptr ? check_result(call, returned->result) : "";
}

Violation RpcRun::check_result(const CallRecord& call, const std::string& result) const {
  const BodyStats& stats = bodies_.at(call.what);
  if (std::ranges::contains(stats.results, result)) return {};

  const Citation rules = call.incarnation > 1 ? cite("2c.3", "2c.7") : cite("2c.3");
  const Description returned =
      describe("{} returned {}", name_of(call), quote_briefly(result)) + about_call(call);
  if (stats.results.empty()) {
    return returned +
           describe(", but the handler has not answered that call, whose body is {}",
                    quote_briefly(call.what)) +
           rules;
  }
  if (stats.made > 1) {
    return returned +
           describe(", which is none of the handler's answers to calls with the body {}",
                    quote_briefly(call.what)) +
           rules;
  }
  return returned +
         describe(", but the handler's answer is {}", quote_briefly(stats.results.front())) + rules;
}

/// Allows at most one execution per call with this body, excluding calls reported as NotExecuted.
Violation RpcRun::check_executions(const std::string& body) const {
  const BodyStats& stats = bodies_.at(body);
  if (stats.executions <= stats.made - stats.not_executed) return {};
  if (stats.made == 0)
    return describe("the server asks the handler to execute {}, but no client made such a call",
                    quote_briefly(body)) +
           cite("2c.2");

  const Violation earlier = witnessed_by({stats.counted_in.front(), stats.counted_in.back()});
  if (stats.not_executed == stats.made) {
    return describe("a call with the body {} ended as NotExecuted, but the handler executed it",
                    quote_briefly(body)) +
           cite("2c.6") + earlier;
  }
  if (stats.not_executed > 0) {
    return describe(
               "{} of {} calls with the body {} ended as NotExecuted, but there were {} executions",
               stats.not_executed, stats.made, quote_briefly(body), stats.executions) +
           cite("2c.6") + earlier;
  }
  return describe("each call with the body {} may be executed once, but {} led to {} executions",
                  quote_briefly(body), count_of(stats.made, "call"), stats.executions) +
         (stats.results.empty() ? cite("2c.2", "2c.4") : cite("2c.2")) + earlier;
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
