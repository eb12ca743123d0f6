#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/stage5-membership/locks/locks_service.h"
#include "testing/random.h"

namespace octet::locks::grader {
namespace {

using namespace std::chrono_literals;

/// Generates a random log by first choosing each lock's next holder and how the lock is given up.
///
/// Four long-lived sessions take turns acquiring and releasing both locks. Short-lived sessions
/// make a single request, so closing or expiring one affects no other lock. We advance the clock
/// only to expire sessions.
class RandomWorkload {
 public:
  explicit RandomWorkload(LockService& service, std::uint64_t run)
      : service_(service), random_(grading::seed() + run, "turns") {
    for (std::uint64_t i = 0; i < long_lived; ++i) open_session();
  }

  /// Opens `new_sessions` more sessions and then makes all sessions expire simultaneously.
  void expire_all(int new_sessions) {
    for (int i = 0; i < new_sessions; ++i) open_session();
    if (new_sessions == 0) {
      renew_all();
    } else {
      service_.elect(Time(200h));
    }

    service_.advance_clock(10s);
    std::vector<Event> expected;
    for (const SessionId session : open_) expected.emplace_back(Expired{session});
    service_.run(Tick{}, expected);
  }

  void step() {
    Lock& lock = locks_[random_.below(locks_.size())];
    const std::uint64_t choice = random_.below(100);
    const bool has_room = lock.requests.size() < lock.finished + long_lived;
    const bool is_held = lock.finished < lock.requests.size();

    if (choice < 5) {
      service_.elect(Time(random_.below(100) * 1h));
    } else if (choice < 40 && has_room) {
      acquire(lock);
    } else if (choice >= 95) {
      release_before_acquire(lock);
    } else if (choice < 75) {
      if (!lock.requests.empty()) retry(lock, random_.below(lock.requests.size()));
    } else if (choice < 80) {
      if (is_held) acquire_without_effect(lock);
    } else if (is_held) {
      end_hold(lock);
    }
  }

 private:
  static constexpr std::uint64_t long_lived = 4;

  struct Lock {
    std::string name;
    std::vector<Acquire> requests = {};
    std::size_t finished = 0;  // index of the request that holds the lock
  };

  SessionId open_session() {
    // Short-lived session IDs share their lower 32 bits, to catch truncation.
    last_session_ += last_session_ < long_lived ? 1 : SessionId{1} << 32;
    service_.run(Open{last_session_});
    return *open_.insert(last_session_).first;
  }

  void acquire(Lock& lock) {
    const bool is_short_lived = random_.below(3) == 0;
    const SessionId session =
        is_short_lived ? open_session() : 1 + lock.requests.size() % long_lived;
    lock.requests.push_back({session, lock.name, ++last_request_});
    retry(lock, lock.requests.size() - 1);
  }

  /// Sends or resends a request, expecting Granted only if it currently holds the lock.
  void retry(const Lock& lock, std::size_t number) {
    const auto& [session, name, request] = lock.requests[number];
    std::vector<Event> expected;
    if (number == lock.finished) expected = {Granted{session, name, request}};

    if (!open_.contains(session)) expected = {NoSession{session}};

    if (number < lock.finished && random_.below(2) == 0)
      service_.run(Release{session, name, request}, expected);
    if (random_.below(3) == 0)
      service_.run(Open{session}, open_.contains(session) ? std::vector<Event>() : expected);
    service_.run(lock.requests[number], expected);
  }

  void acquire_without_effect(const Lock& lock) {
    const SessionId short_lived = open_session();
    service_.run(Acquire{short_lived, lock.name, ++last_request_});
    if (random_.below(2) == 0) service_.run(Release{short_lived, lock.name, last_request_});
    service_.run(Close{short_lived});
    open_.erase(short_lived);
  }

  void release_before_acquire(const Lock& lock) {
    const SessionId short_lived = open_session();
    service_.run(Release{short_lived, lock.name, ++last_request_});
    service_.run(Acquire{short_lived, lock.name, last_request_});
  }

  void end_hold(Lock& lock) {
    const auto& [session, name, request] = lock.requests[lock.finished++];
    std::vector<Event> expected;
    if (lock.finished < lock.requests.size()) {
      const Acquire& next = lock.requests[lock.finished];
      expected = {Granted{next.session, name, next.request}};
    }

    if (session <= long_lived) {
      service_.run(Release{session, name, request}, expected);
      return;
    }

    renew_all();
    open_.erase(session);
    if (random_.below(2) == 0) {
      service_.run(Close{session}, expected);
      return;
    }

    service_.advance_clock(5s);
    renew_all();
    service_.advance_clock(5s);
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
  std::uint64_t last_request_ = 0xffff'ffe0;  // shared by all sessions; soon exceeds 32 bits
  std::vector<Lock> locks_ = {{"a"}, {"ab"}};
};

GRADED_TEST(Locks, RandomCommands, 4,
            "all replicas produce the same, correct events for any log" +
                cite("5f.1", "5f.2", "5f.3", "5f.4", "5f.5", "5f.6", "5f.7")) {
  for (std::size_t run = 0; run < 90; ++run) {
    LockService service;
    RandomWorkload workload(service, run);
    for (int i = 0; i < 200; ++i) workload.step();
    workload.expire_all(run == 1 ? grading::large_count : 0);
    service.expect_equal_replica();
  }
}

}  // namespace
}  // namespace octet::locks::grader
