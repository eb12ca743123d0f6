#include "graders/stage1-sockets/cap/register_pair.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/graded_test.h"

namespace octet::sockets::grader {
namespace {

using grading::fail;
using grading::log_step;

// More than any correct solution needs for one request, duplicates included.
constexpr int max_deliveries = 1000;

void expect_termination(int delivered) {
  if (delivered < max_deliveries) return;
  fail(
      "expected the replicas to finish the request, but they were still sending after 1000 "
      "messages" +
      cite("1e.5"));
}

std::string text(Request request) {
  return fmt::format("request {} at the {}", request.number, name(request.at));
}

std::string text(const PeerMessage& message) {
  constexpr std::array kinds = {"Query", "QueryReply", "Update", "UpdateAck"};
  const auto content = [](const auto& known) {
    std::string shown = std::to_string(known.request);
    if constexpr (requires { known.stored; }) {
      const Version version = known.stored.version;
      shown += fmt::format(": \"{}\" of version {} by {}", known.stored.value, version.counter,
                           version.writer);
    }
    return shown;
  };
  return fmt::format("{} {}", kinds[message.index()], std::visit(content, message));
}

/// If `message` is a `Call`, checks that `effects` contains the matching `Acknowledgement`.
template <class Call, class Acknowledgement>
void expect_response(Side at, const PeerMessage& message, const RegisterEffects& effects) {
  const auto* query = std::get_if<Call>(&message);
  if (!query) return;
  for (const PeerMessage& sent : effects.to_peer) {
    const auto* response = std::get_if<Acknowledgement>(&sent);
    if (response && response->request == query->request) return;
  }
  fail(fmt::format("expected the {} replica to respond to {} immediately, but it did not", name(at),
                   text(message)) +
       cite("1e.4"));
}

/// True if the `open` operations can be linearized, starting from a register that holds `value`.
bool has_linearization(const std::vector<const Operation*>& open, const std::string& value) {
  if (std::ranges::none_of(open, &Operation::has_succeeded)) return true;
  for (const Operation* next : open) {
    const auto is_earlier = [&](const Operation* each) {
      return each->has_succeeded() && each->ended < next->began;
    };
    const bool fits = next->written || (next->has_succeeded() && next->answer->value == value);
    if (!fits || std::ranges::any_of(open, is_earlier)) continue;

    std::vector<const Operation*> rest = open;
    std::erase(rest, next);
    if (has_linearization(rest, next->written.value_or(value))) return true;
  }
  return false;
}

}  // namespace

RegisterPair::RegisterPair(Options options)
    : descending_ids_(options.descending_ids), is_logged_(options.is_logged) {
  replicas_[left] = make_register({.id = options.left_id,
                                   .choice = options.choice,
                                   .votes = options.left_votes,
                                   .peer_votes = options.right_votes});
  replicas_[right] = make_register({.id = options.right_id,
                                    .choice = options.choice,
                                    .votes = options.right_votes,
                                    .peer_votes = options.left_votes});

  if (!is_logged_) return;
  log_step(fmt::format(
      "{}: the left replica has id {} and {} vote(s), the right replica id {} and {} vote(s)",
      options.choice == Choice::consistency ? "consistency" : "availability", options.left_id,
      options.left_votes, options.right_id, options.right_votes));
}

Request RegisterPair::begin(Side at, std::optional<std::string> value) {
  const RequestId count = ++last_request_[at];
  constexpr RequestId countdown_start = 100;  // more requests than a test with such IDs makes
  const Request request{.at = at,
                        .number = descending_ids_ ? (countdown_start - count) << 32 : count};
  history_.push_back({.request = request, .written = value, .began = ++step_});
  if (is_logged_) log_step(text(request) + (value ? ": write \"" + *value + '"' : ": read"));

  RegisterEffects effects;
  if (value) {
    replicas_[at]->write(request.number, *value, effects);
  } else {
    replicas_[at]->read(request.number, effects);
  }

  apply_effects(at, effects);
  return request;
}

std::optional<Response> RegisterPair::answer(Request request) const {
  return std::ranges::find(history_, request, &Operation::request)->answer;
}

void RegisterPair::report_timeout(Request request) {
  if (is_logged_) log_step(text(request) + ": the peer is silent");

  RegisterEffects effects;
  replicas_[request.at]->on_peer_timeout(request.number, effects);
  apply_effects(request.at, effects);

  if (answer(request)) return;
  fail("expected a response to " + text(request) + " in on_peer_timeout(); none has arrived" +
       cite("1e.5"));
}

void RegisterPair::deliver(std::size_t index) {
  const auto [to, message] = in_flight_[index];
  in_flight_.erase(in_flight_.begin() + static_cast<std::ptrdiff_t>(index));
  if (is_logged_) log_step(fmt::format("the {} receives {}", name(to), text(message)));

  RegisterEffects effects;
  replicas_[to]->receive(message, effects);
  apply_effects(to, effects);

  expect_response<Query, QueryReply>(to, message, effects);
  // Updates from exchange() don't require an acknowledgment, since no client is waiting.
  const auto* update = std::get_if<Update>(&message);
  if (update && update->request != 0) expect_response<Update, UpdateAck>(to, message, effects);
}

void RegisterPair::drop(std::size_t index) {
  const auto& [to, message] = in_flight_[index];
  if (is_logged_) log_step("lost: " + text(message) + " from the " + name(other(to)));
  in_flight_.erase(in_flight_.begin() + static_cast<std::ptrdiff_t>(index));
}

void RegisterPair::deliver_duplicate(std::size_t index) {
  in_flight_.push_back(in_flight_[index]);
  deliver(index);
}

void RegisterPair::deliver_all() {
  for (int delivered = 0; in_flight() > 0; ++delivered) {
    expect_termination(delivered);
    deliver(0);
  }
}

void RegisterPair::deliver_shuffled(Random& random) {
  for (int delivered = 0; in_flight() > 0; ++delivered) {
    expect_termination(delivered);
    const std::size_t index = random.below(in_flight());
    if (random.below(4) == 0) {
      deliver_duplicate(index);
    } else {
      deliver(index);
    }
  }
}

void RegisterPair::cut() {
  if (is_logged_) log_step("the network between the replicas is cut");
  cut_ = true;
}

void RegisterPair::heal() {
  if (is_logged_) log_step("the partition heals");
  cut_ = false;
}

void RegisterPair::exchange() {
  for (const Side side : {left, right}) {
    if (is_logged_) log_step(fmt::format("the {} calls exchange()", name(side)));
    RegisterEffects effects;
    replicas_[side]->exchange(effects);
    apply_effects(side, effects);
  }
}

Versioned RegisterPair::stored(Side at) {
  // Impersonate the peer, using an ID that no client request has.
  constexpr RequestId query = 1'000'000;
  RegisterEffects effects;
  replicas_[at]->receive(Query{query}, effects);
  for (const PeerMessage& message : effects.to_peer) {
    const auto* reply = std::get_if<QueryReply>(&message);
    if (reply && reply->request == query) return reply->stored;
  }
  fail(fmt::format("expected the {} replica to respond to Query with QueryReply immediately, but "
                   "it sent none",
                   name(at)) +
       cite("1e.4"));
}

bool RegisterPair::is_linearizable() const {
  std::vector<const Operation*> all;
  for (const Operation& operation : history_) all.push_back(&operation);
  return has_linearization(all, "");
}

Response RegisterPair::finish(Request request) {
  if (!cut_) deliver_all();
  if (cut_ && !answer(request)) report_timeout(request);
  if (answer(request)) return *answer(request);
  fail("expected a response to " + text(request) +
       ", since every message was delivered; none has arrived" + cite("1e.5"));
}

void RegisterPair::apply_effects(Side from, const RegisterEffects& effects) {
  for (const PeerMessage& message : effects.to_peer) {
    if (const auto* reply = std::get_if<QueryReply>(&message)) record_version(reply->stored);
    if (const auto* update = std::get_if<Update>(&message)) record_version(update->stored);
    if (!cut_) in_flight_.push_back({other(from), message});
    if (cut_ && is_logged_) log_step("lost: " + text(message) + " from the " + name(from));
  }
  for (const auto& [number, response] : effects.to_clients) record({from, number}, response);
}

void RegisterPair::record_version(const Versioned& sent) {
  const std::string& known = sent_.try_emplace(sent.version, sent.value).first->second;
  if (known == sent.value) return;
  fail(fmt::format("expected a unique version per write, but \"{}\" and \"{}\" both have counter "
                   "{} and writer {}",
                   known, sent.value, sent.version.counter, sent.version.writer) +
       cite("1e.4"));
}

void RegisterPair::record(Request request, const Response& answer) {
  if (is_logged_) log_step(text(request) + " is answered: " + testing::PrintToString(answer));

  const auto operation = std::ranges::find(history_, request, &Operation::request);
  if (operation == history_.end()) {
    fail("expected responses to clients' requests only; no client has made " + text(request) +
         cite("1e.5"));
  }
  if (operation->answer) {
    fail("expected one answer; " + text(request) + " is answered a second time" + cite("1e.5"));
  }
  if ((operation->written || !answer.available) && !answer.value.empty()) {
    fail("expected an empty value for a write or a rejected request; " + text(request) +
         " gets \"" + answer.value + "\"" + cite("1e.5"));
  }

  operation->answer = answer;
  operation->ended = ++step_;
}

}  // namespace octet::sockets::grader
