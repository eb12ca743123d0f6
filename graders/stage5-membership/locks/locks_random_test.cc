#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "graders/dsl/graded_test.h"
#include "graders/dsl/random.h"
#include "graders/stage5-membership/locks/locks_service.h"

namespace octet::locks::trial {
namespace {

using namespace std::chrono_literals;

/// Draws who holds each lock next, and how each hold ends, and writes the log that leads to it.
///
/// Four regulars take turns at both locks, and release them. A guest has one turn, and its session
/// ends with it, so nobody loses anything else. Time passes only while a session expires.
class RandomWorkload {
 public:
  explicit RandomWorkload(LockService& service, std::uint64_t run)
      : service_(service), random_(grading::seed() + run, "turns") {
    for (std::uint64_t i = 0; i < regulars; ++i) open_session();
  }

  /// Lets all sessions expire at the same moment.
  void end() {
    renew_all();
    service_.pass(10s);
    std::vector<Event> expected;
    for (const SessionId session : open_) expected.emplace_back(Expired{session});
    service_.run(Tick{}, expected);
  }

  void act() {
    Lock& lock = locks_[random_.below(locks_.size())];
    const std::uint64_t what = random_.below(100);
    if (what < 5) return service_.elect(Time(random_.below(100) * 1h));
    if (what < 40 && lock.turns.size() < lock.over + regulars) return ask(lock);
    if (what >= 95) return overtake(lock);
    if (lock.turns.empty()) return;
    if (what < 75) return repeat(lock, random_.below(lock.turns.size()));
    if (lock.over == lock.turns.size()) return;
    what < 80 ? acquire_without_effect(lock) : end_turn(lock);
  }

 private:
  static constexpr std::uint64_t regulars = 4;

  struct Lock {
    std::string name;
    std::vector<Acquire> turns = {};
    std::size_t over = 0;  // the number of finished turns; the next one holds the lock
  };

  SessionId open_session() {
    // The numbers of guests differ only in their upper half.
    last_session_ += last_session_ < regulars ? 1 : SessionId{1} << 32;
    service_.run(Open{last_session_});
    return *open_.insert(last_session_).first;
  }

  void ask(Lock& lock) {
    const bool is_guest = random_.below(3) == 0;
    const SessionId session = is_guest ? open_session() : 1 + lock.turns.size() % regulars;
    lock.turns.push_back({session, lock.name, ++last_request_});
    repeat(lock, lock.turns.size() - 1);
  }

  /// Only the holder gets an answer, however often a request comes.
  void repeat(const Lock& lock, std::size_t number) {
    const auto& [session, name, request] = lock.turns[number];
    std::vector<Event> expected;
    if (number == lock.over) expected = {Granted{session, name, request}};
    if (!open_.contains(session)) expected = {NoSession{session}};
    if (number < lock.over && random_.below(2) == 0)
      service_.run(Release{session, name, request}, expected);
    if (random_.below(3) == 0)
      service_.run(Open{session}, open_.contains(session) ? std::vector<Event>() : expected);
    service_.run(lock.turns[number], expected);
  }

  void acquire_without_effect(const Lock& lock) {
    const SessionId guest = open_session();
    service_.run(Acquire{guest, lock.name, ++last_request_});
    if (random_.below(2) == 0) service_.run(Release{guest, lock.name, last_request_});
    service_.run(Close{guest});
    open_.erase(guest);
  }

  void overtake(const Lock& lock) {
    const SessionId guest = open_session();
    service_.run(Release{guest, lock.name, ++last_request_});
    service_.run(Acquire{guest, lock.name, last_request_});
  }

  void end_turn(Lock& lock) {
    const auto& [session, name, request] = lock.turns[lock.over++];
    std::vector<Event> expected;
    if (lock.over < lock.turns.size()) {
      const Acquire& next = lock.turns[lock.over];
      expected = {Granted{next.session, name, next.request}};
    }
    if (session <= regulars) return service_.run(Release{session, name, request}, expected);
    renew_all();
    open_.erase(session);
    if (random_.below(2) == 0) return service_.run(Close{session}, expected);
    service_.pass(5s);
    renew_all();
    service_.pass(5s);
    expected.emplace_back(Expired{session});
    service_.run(Tick{}, expected);
  }

  void renew_all() {
    for (const SessionId session : open_) service_.run(Renew{session});
  }

  LockService& service_;
  grading::Random random_;
  std::set<SessionId> open_;
  SessionId last_session_ = 0;
  std::uint64_t last_request_ = 0xffff'ffe0;  // of any session; it outgrows 32 bits
  std::vector<Lock> locks_ = {{"a"}, {"ab"}};
};

GRADED_TEST(Locks, RandomCommands, 2,
            "all replicas answer any log in the same way, and correctly (5f.1 to 5f.7)") {
  for (std::size_t run = 0; run < 100; ++run) {
    LockService service;
    RandomWorkload turns(service, run);
    for (int i = 0; i < 200; ++i) turns.act();
    turns.end();
    service.expect_equal_replica();
  }
}

}  // namespace
}  // namespace octet::locks::trial
