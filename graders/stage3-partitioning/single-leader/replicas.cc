#include "graders/stage3-partitioning/single-leader/replicas.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>

#include "graders/harness/world/audit.h"
#include "runtime/codec/json.h"
#include "runtime/codec/shown.h"
#include "runtime/describe.h"

namespace octet::single_leader::grader {
namespace {

Config with_replicas(Config config, std::size_t size) {
  config.replicas = ids_of_size(size);
  return config;
}

Config add_replicas(World& world, const Config& config) {
  for (const NodeId id : config.replicas)
    world.add(id, [config] { return grading::audited<make_replica, View>(config); });
  return config;
}

std::uint64_t number_of(const Output& output) {
  return std::visit([](const auto& answer) { return answer.number; }, output);
}

Description describe_request(const Request& request) {
  if (const auto* submit = std::get_if<Submit>(&request.what)) {
    return describe("[{}] at {}", to_string(submit->write), name(request.node));
  }
  const auto& read = std::get<Read>(request.what);
  return describe("a read at {} with {}", name(request.node), to_string(read.seen));
}

std::string kind_of(const Output& output) {
  return codec::shown(output).name;
}

Violation unexpected_answer(const Request& request, const Output& output) {
  const bool is_for_a_write =
      std::holds_alternative<Acknowledged>(output) || std::holds_alternative<NotLeader>(output);
  if (is_for_a_write == std::holds_alternative<Submit>(request.what)) return "";
  return describe("only a {} may be answered with {}, not {}", is_for_a_write ? "write" : "read",
                  kind_of(output), describe_request(request)) +
         cite("3c.7", "3c.11");
}

}  // namespace

Replicas::Replicas(World& world, std::size_t size, Config config)
    : world_(world),
      config_(with_replicas(std::move(config), size)),
      checker_(world, add_replicas(world, config_)),
      requests_(world) {
  for (const NodeId id : ids()) {
    world.listen<Output>(id, [this, id](const Output& output) { on_output(id, output); });
  }
}

Epoch Replicas::fail_over(NodeId at, Epoch epoch) {
  number_of_last_epoch_ = std::max(number_of_last_epoch_, number(epoch));
  world_.input(at, Input(FailOver{epoch}));
  return epoch;
}

std::optional<NodeId> Replicas::leader_of(Epoch epoch) const {
  for (const NodeId id : ids()) {
    if (!world_.is_up(id)) continue;
    const View now = view(id);
    if (now.role == Role::leader && now.epoch == epoch) return id;
  }
  return std::nullopt;
}

NodeId Replicas::wait_for_leader(Epoch epoch, NodeId asked) {
  world_.run_until([&] { return leader_of(epoch).has_value(); }, bound());
  const auto leader = leader_of(epoch);
  if (leader) return *leader;
  fail(describe("a replica must lead in epoch {}, since {} received the FailOver and enough "
                "replicas are connected for min_replicas {}, but after {} none does",
                number(epoch), name(asked), config().min_replicas, codec::duration_text(bound())) +
       cite("3c.10", "3c.12"));
}

NodeId Replicas::bootstrap() {
  const NodeId leader = elect(ids().front());
  put_everywhere(leader);
  return leader;
}

std::string Replicas::next_value() {
  return fmt::format("value {}", ++last_value_);
}

std::size_t Replicas::submit(NodeId at, const Write& write) {
  checker_.submitted(write);
  const std::uint64_t number = requests_.next_number(at);
  return ask(at, number, Submit{number, write});
}

std::size_t Replicas::read(NodeId at, const std::string& key, Token seen) {
  const std::uint64_t number = requests_.next_number(at);
  const bool is_due =
      expects_prompt_reads_ && world_.is_up(at) && world_.is_durable(at) && has_applied(at, seen);

  const std::uint64_t handled = world_.handled(at);
  const std::size_t read = ask(at, number, Read{number, key, seen});
  const bool is_paused = world_.handled(at) == handled;
  constexpr Duration at_once = 5ms;  // leaves time for a disk write, but not for a retry (3c.7)
  if (is_due && !is_paused) world_.at(world_.now() + at_once, [this, read] { expect_value(read); });
  return read;
}

void Replicas::expect_value(std::size_t read) {
  const Request& asked = request(read);
  const bool is_late = requests_.is_open(read) && world_.is_durable(asked.node);
  if (!is_late && (!asked.end || answer<Value>(read) != nullptr)) return;
  world_.fail(
      "reads wait only for their token",
      describe(
          "{} must get a Value at once, because the replica has applied that token, but it gets {}",
          describe_request(asked), asked.end ? kind_of(*asked.end) : "no answer") +
          cite("3c.7"));
}

bool Replicas::has_applied(NodeId id, Token token) const {
  const View now = view(id);
  return now.applied >= token.index && has(now.log, token);
}

std::size_t Replicas::ask(NodeId at, std::uint64_t number, const Input& input) {
  world_.input(at, input);
  return requests_.begin(at, number, input);
}

void Replicas::on_output(NodeId id, const Output& output) {
  const auto answered = requests_.end(id, number_of(output), output);
  if (!answered) {
    world_.fail("answers have a request",
                describe("a replica must respond to each request once, but {} emits {} for number "
                         "{}, which is not waiting for a response",
                         name(id), kind_of(output), number_of(output)) +
                    cite("3c.11"));
    return;
  }

  const Request& request = requests_[*answered];
  Violation problem = checker_.check_all();
  if (problem.empty()) problem = unexpected_answer(request, output);
  if (problem.empty()) {
    problem = std::visit([&](const auto& answer) { return check_answer(request, answer); }, output);
  }
  if (!problem.empty()) world_.fail("what replicas answer", std::move(problem));
}

Violation Replicas::check_answer(const Request& request, const Acknowledged& answer) {
  const auto& submit = std::get<Submit>(request.what);
  if (Violation problem = check_token(request, answer.token); !problem.empty()) return problem;

  const std::vector<Entry>* log = checker_.log_with(answer.token);
  if (log == nullptr) return "";
  const auto seen = std::span(*log).first(number(answer.token.index));
  if (!std::ranges::contains(seen, submit.write, &Entry::write)) {
    return describe(
               "an acknowledgment's token must cover the write, but {} gets {}, which does not",
               describe_request(request), to_string(answer.token)) +
           cite("3c.7").as(FailureKind::safety);
  }
  return check_durable(request, answer.token);
}

/// We skip replicas that don't hold the entry, since they might be relaying another replica's
/// response.
Violation Replicas::check_durable(const Request& request, Token token) {
  if (config_.min_replicas == 1 || !has(checker_.log_of(request.node), token)) return "";
  return checker_.mark_committed(request.node, token.index);
}

/// Checks that some log contains the token's entry. We skip this with asynchronous replication,
/// where the only copy of the entry might already have been overwritten.
Violation Replicas::check_token(const Request& request, Token token) {
  if (config_.min_replicas == 1 || checker_.log_with(token) != nullptr) return "";
  return describe("a token must name an entry of a log, but {} gets {}, which no replica has",
                  describe_request(request), to_string(token)) +
         cite("3c.7");
}

Violation Replicas::check_answer(const Request& request, const NotLeader&) {
  return checker_.refused(std::get<Submit>(request.what).write);
}

/// Accepts the key's value at any log position between the request's token and the response's.
Violation Replicas::check_answer(const Request& request, const Value& answer) {
  const auto& read = std::get<Read>(request.what);
  if (Violation problem = check_token(request, answer.token); !problem.empty()) return problem;

  const std::vector<Entry>* log = checker_.log_with(answer.token);
  if (log == nullptr) return "";
  if (answer.token.index < read.seen.index || !has(*log, read.seen)) {
    return describe(
               "a read's response must cover everything that its request's token covers, but {} "
               "gets {}, which covers less",
               describe_request(request), to_string(answer.token)) +
           cite("3c.7").as(FailureKind::safety);
  }

  Values values = replay(std::span(*log).first(number(read.seen.index)));
  for (std::uint64_t at = number(read.seen.index);; ++at) {
    if (value_of(values, read.key) == answer.value) return check_durable(request, answer.token);
    if (at == number(answer.token.index)) break;
    apply((*log)[at], values);
  }
  return describe("{} must get {}, as its log says, but gets {} with {}", describe_request(request),
                  to_string(value_of(values, read.key)), to_string(answer.value),
                  to_string(answer.token)) +
         cite("3c.7").as(FailureKind::safety);
}

Violation Replicas::check_answer(const Request& request, const Lost&) {
  mark("a read gets Lost");
  const auto& read = std::get<Read>(request.what);

  // If the replica has crashed since responding, we can't tell which epochs it knew.
  const bool is_up = world_.is_up(request.node);
  const Epoch heard_of = is_up ? view(request.node).epoch : Epoch{UINT64_MAX};
  if (config_.min_replicas == 1 && checker_.is_lost(read.seen, heard_of)) return "";
  return describe(
             "Lost is allowed only if a failover has removed the entry of the token, but {} gets "
             "it although none has",
             describe_request(request)) +
         cite("3c.7").as(FailureKind::safety);
}

Violation Replicas::check_answer(const Request& request, const Busy&) {
  mark("a read gets Busy");
  const auto waiting = std::ranges::count_if(requests_.all(), [&](const Request& other) {
    return !other.end && other.node == request.node && other.incarnation == request.incarnation &&
           std::holds_alternative<Read>(other.what);
  });
  if (static_cast<std::size_t>(waiting) >= config_.max_waiting_reads) return "";
  return describe(
             "a replica must let up to {} reads wait, but {} gets Busy when only {} are waiting",
             config_.max_waiting_reads, describe_request(request), waiting) +
         cite("3c.7");
}

void Replicas::wait_for_answer(std::size_t number, const std::string& kind) {
  if (world_.run_until([&] { return request(number).end.has_value(); }, bound())) return;
  fail(describe("{} must be the response to {}, but no response came in {}", kind,
                describe_request(request(number)), codec::duration_text(bound())) +
       cite("3c.12"));
}

void Replicas::fail_with_answer(std::size_t number, const std::string& kind) const {
  fail(describe("{} must be the response to {}, but it is {}", kind,
                describe_request(request(number)), kind_of(*request(number).end)) +
       (std::holds_alternative<Read>(request(number).what) ? cite("3c.7") : cite("3c.11")));
}

void Replicas::wait_until_applied(Token token, const std::vector<NodeId>& by) {
  const auto is_there = [&](NodeId id) { return world_.is_up(id) && has_applied(id, token); };
  if (world_.run_until([&] { return std::ranges::all_of(by, is_there); }, bound())) return;
  const NodeId behind = *std::ranges::find_if_not(by, is_there);
  fail(describe("{} must catch up to {}, but after {} it has applied only up to index {}",
                name(behind), to_string(token), codec::duration_text(bound()),
                world_.is_up(behind) ? number(view(behind).applied) : 0) +
       cite("3c.12"));
}

bool Replicas::has_in_log(NodeId id, std::size_t request) const {
  const Write& write = std::get<Submit>(requests_[request].what).write;
  return std::ranges::contains(view(id).log, write, &Entry::write);
}

void Replicas::expect_agreement() {
  const NodeId leader = bootstrap();
  const View first = view(leader);
  for (const NodeId id : ids()) {
    const View now = view(id);
    if (std::ranges::equal(first.log, now.log) && now.values == first.values) continue;
    fail(describe(
             "all replicas must have equal logs once the faults have ended, but {} and {} differ",
             name(leader), name(id)) +
         cite("3c.12", "3c.2", "3c.6"));
  }

  for (std::size_t number = 0; number < requests_.size(); ++number) {
    const bool is_read = std::holds_alternative<Read>(request(number).what);
    if (is_read && requests_.is_open(number)) wait_for_answer(number, "Value or Lost");
  }
}

}  // namespace octet::single_leader::grader
