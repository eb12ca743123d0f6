#include "graders/stage5-membership/locks/locks_service.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/graded_test.h"
#include "graders/harness/mismatch.h"
#include "runtime/codec/shown.h"

namespace octet::locks::grader {
namespace {

using grading::fail;

template <class T>
std::string shown(const T& value) {
  const Shown shown = codec::shown(value);
  return shown.name + shown.json;
}

std::string to_string(const Event& event) {
  if (const auto* const granted = std::get_if<Granted>(&event)) {
    return fmt::format("session {} gets lock \"{}\" for its request {}", granted->session,
                       granted->lock, granted->request);
  }
  if (const auto* const expired = std::get_if<Expired>(&event)) {
    return fmt::format("session {} expires", expired->session);
  }
  return fmt::format("there is no session {}", std::get<NoSession>(event).session);
}

/// Shifts the session ID in a command or event by a seed-dependent amount. We keep the smallest and
/// the largest ID unchanged, since tests use them as edge cases.
template <class Variant>
Variant renumbered(Variant value) {
  const auto shift = []([[maybe_unused]] auto& what) {
    if constexpr (requires { what.session; }) {
      if (what.session == 0 || what.session == UINT64_MAX) return;
      what.session += 10'000 * ((grading::seed() - 1) % 10'000);
    }
  };
  std::visit(shift, value);
  return value;
}

Event without_token(Event event) {
  if (auto* const granted = std::get_if<Granted>(&event)) granted->token = 0;
  return event;
}

}  // namespace

LockService::LockService() : table_(make_lock_table()) {
  grading::log_step("--- a new lock table");
}

void LockService::run(Operation operation, std::vector<Event> expected) {
  operation = renumbered(operation);
  for (Event& event : expected) event = renumbered(event);

  const Command command{now_, operation};
  grading::log_step(fmt::format("at {} the log has {}",
                                codec::duration_text(now_.time_since_epoch()), shown(operation)));
  const std::vector<Event> events = table_->apply(command);
  log_.emplace_back(command, events);

  std::vector<Event> actual;
  for (const Event& event : events) {
    grading::log_step("the table answers " + shown(event));
    actual.push_back(without_token(event));
  }

  const std::string problem = grading::mismatch(actual, expected, to_string);
  const bool grants_wrongly = std::ranges::any_of(actual, [&](const Event& event) {
    return std::holds_alternative<Granted>(event) && !std::ranges::contains(expected, event);
  });
  const Citation rules =
      std::holds_alternative<Release>(operation) ? cite("5f.1", "5f.5") : cite("5f.1");
  if (!problem.empty())
    fail(fmt::format("after {}, the table {}", shown(operation), problem) +
         (grants_wrongly ? rules : Citation()));

  for (const Event& event : events) {
    if (const auto* const granted = std::get_if<Granted>(&event)) check_token(*granted);
  }
}

void LockService::check_token(const Granted& granted) {
  const auto is_same = [&](const Granted& other) {
    return other.session == granted.session && other.request == granted.request &&
           other.lock == granted.lock;
  };
  const auto known = std::ranges::find_if(grants_, is_same);
  if (known != grants_.end()) {
    if (known->token == granted.token) return;
    fail(fmt::format("a retried Acquire gets token {}, but the original grant had token {}",
                     granted.token, known->token) +
         cite("5f.6"));
  }

  if (granted.token <= last_token(granted.lock)) {
    fail(fmt::format("session {} gets lock \"{}\" with token {}, but an earlier grant had token {}",
                     granted.session, granted.lock, granted.token, last_token(granted.lock)) +
         cite("5f.2"));
  }
  grants_.push_back(granted);
}

std::uint64_t LockService::last_token(const std::string& lock) const {
  const auto last = std::find_if(grants_.rbegin(), grants_.rend(),
                                 [&](const Granted& granted) { return granted.lock == lock; });
  return last == grants_.rend() ? 0 : last->token;
}

void LockService::elect(Time now) {
  now_ = now;
  run(Elected{});
}

void LockService::expect_equal_replica() const {
  const auto replica = make_lock_table();
  for (const auto& [command, events] : log_) {
    const auto again = replica->apply(command);
    if (again == events) continue;
    fail(fmt::format("replicas with the same log must produce the same events for {}",
                     shown(command.what)) +
         cite("5f.7") +
         fmt::format(", but one produces {} and another {}", codec::to_json(events),
                     codec::to_json(again)));
  }
}

void open_sessions(LockService& service, const std::vector<SessionId>& sessions) {
  for (const SessionId session : sessions) service.run(Open{session});
}

}  // namespace octet::locks::grader
