// Part 5f: locks with leases and fencing tokens. Start with this file, which tests the replicated
// lock table, and continue with the client's lease (lease_test.cc), the resource that rejects stale
// tokens (fence_test.cc) and long random logs (locks_random_test.cc).

#include <chrono>
#include <limits>
#include <string>
#include <vector>

#include "graders/harness/graded_test.h"
#include "graders/harness/large_count.h"
#include "graders/stage5-membership/locks/locks_service.h"

/// These tests list the commands of a log along with the expected events. Acquire, Release and
/// Granted all read {session, lock, request}, and a session's lease is 10 s unless Open gives one.
namespace octet::locks::grader {
namespace {

using namespace std::chrono_literals;

GRADED_TEST(Locks, OneHolderAndAQueue, 4,
            "a lock has one holder, and each release passes it to the next session in the queue" +
                cite("5f.1")) {
  LockService service;
  constexpr SessionId last = grading::large_count;
  open_sessions(service, {1});
  service.run(Acquire{1, "a", 1}, {Granted{1, "a", 1}});
  for (SessionId session = 2; session <= last; ++session) {
    open_sessions(service, {session});
    service.run(Acquire{session, "a", 1});
  }

  service.run(Acquire{7, "b", 2}, {Granted{7, "b", 2}});  // another lock is free
  service.run(Release{20, "a", 1});                       // leaves the queue

  for (SessionId session = 1; session < last; ++session) {
    const SessionId next = session == 19 ? 21 : session + 1;
    if (session != 20) service.run(Release{session, "a", 1}, {Granted{next, "a", 1}});
  }
  service.run(Release{last, "a", 1});
  service.run(Acquire{20, "a", 2}, {Granted{20, "a", 2}});

  // The smallest and the largest numbers are as good as any others.
  constexpr SessionId largest = std::numeric_limits<SessionId>::max();
  for (const SessionId session : {SessionId{0}, largest}) {
    open_sessions(service, {session});
    service.run(Acquire{session, "a", largest});
  }
  service.run(Release{20, "a", 2}, {Granted{0, "a", largest}});
  service.run(Release{0, "a", largest}, {Granted{largest, "a", largest}});
}

GRADED_TEST(
    Locks, FencingTokensIncrease, 4,
    "each grant of a lock has a higher token than all earlier ones, across sessions and leaders" +
        cite("5f.2")) {
  LockService service;
  SessionId session = 0;
  for (const auto& clock : {10h, 2h, 0h, 30h, 1h}) {
    service.elect(Time(clock));
    for (int i = 0; i < 3; ++i) {
      open_sessions(service, {++session});
      // Request numbers increase across all locks of a session.
      for (std::uint64_t request = 1; request <= 6; ++request) {
        const std::string lock = request % 2 == 1 ? "a" : "b";
        service.run(Acquire{session, lock, request}, {Granted{session, lock, request}});
        service.run(Release{session, lock, request});
        service.advance_clock(1s);
      }
      service.run(Acquire{session, "a", 7}, {Granted{session, "a", 7}});
      service.run(Close{session});
    }
  }
}

GRADED_TEST(Locks, SilentSessionsExpire, 3,
            "a session loses its locks if, and only if, it is not renewed within its lease" +
                cite("5f.3")) {
  LockService service;
  open_sessions(service, {1, 2, 3, 4});
  service.run(Acquire{1, "a", 1}, {Granted{1, "a", 1}});
  for (const SessionId session : {2U, 3U, 4U}) service.run(Acquire{session, "a", 1});

  // Only session 4 renews, and the others expire after exactly 10 s.
  service.advance_clock(9s);
  service.run(Acquire{2, "b", 2}, {Granted{2, "b", 2}});  // doesn't renew the lease
  service.run(Renew{4});
  service.advance_clock(1s - 1ns);
  service.run(Tick{});
  service.advance_clock(1ns);
  service.run(Tick{}, {Expired{1}, Expired{2}, Expired{3}, Granted{4, "a", 1}});

  // Renewing in time keeps a session alive indefinitely.
  for (int i = 0; i < 10; ++i) {
    service.run(Renew{4});
    service.advance_clock(9s);
  }

  // A late renewal doesn't help.
  service.run(Open{5, 1min});
  service.run(Acquire{5, "a", 1});
  service.advance_clock(10s);
  service.run(Renew{4}, {Expired{4}, Granted{5, "a", 1}, NoSession{4}});
  service.run(Acquire{4, "b", 2}, {NoSession{4}});

  // The longer lease of session 5 also ends on the nanosecond.
  service.advance_clock(50s - 1ns);
  service.run(Tick{});
  service.advance_clock(1ns);
  service.run(Release{5, "a", 1}, {Expired{5}, NoSession{5}});
}

/// Checks that an overdue session expires before `operation` is executed.
void expire_before(const LockService::Operation& operation, std::vector<Event> expected) {
  LockService service;
  open_sessions(service, {1});
  service.run(Acquire{1, "a", 1}, {Granted{1, "a", 1}});
  service.advance_clock(5s);
  open_sessions(service, {2});
  service.run(Release{1, "b", 2});  // doesn't renew the lease
  service.advance_clock(5s);
  expected.emplace_back(Expired{1});
  service.run(operation, expected);
}

GRADED_TEST(
    Locks, SessionsExpireBeforeAnyCommand, 1,
    "overdue sessions expire before the next command is executed, whatever that command is" +
        cite("5f.3")) {
  expire_before(Open{1}, {NoSession{1}});
  expire_before(Close{1}, {NoSession{1}});
  expire_before(Acquire{1, "a", 1}, {NoSession{1}});
  expire_before(Acquire{2, "a", 1}, {Granted{2, "a", 1}});
}

/// Session 2 is granted the lock by `operation` and later retries the request, neither of which
/// should renew the lease.
void expire_after_a_grant(const LockService::Operation& operation, Duration holders_lease,
                          std::vector<Event> expected) {
  constexpr Duration lease = 7'654'321'001ns;
  LockService service;
  service.run(Open{1, holders_lease});
  service.run(Open{2, lease});
  service.run(Acquire{1, "a", 1}, {Granted{1, "a", 1}});
  service.run(Acquire{2, "a", 1});

  service.advance_clock(3s);
  expected.emplace_back(Granted{2, "a", 1});
  service.run(operation, expected);

  service.advance_clock(lease - 3s - 1ns);
  service.run(Acquire{2, "a", 1}, {Granted{2, "a", 1}});
  service.advance_clock(1ns);
  service.run(Tick{}, {Expired{2}});
}

GRADED_TEST(Locks, AGrantDoesNotRenew, 1,
            "getting a lock does not extend the lease of a session" + cite("5f.3")) {
  expire_after_a_grant(Release{1, "a", 1}, 1'000h, {});
  expire_after_a_grant(Close{1}, 1'000h, {});
  expire_after_a_grant(Tick{}, 1ms, {Expired{1}});
}

GRADED_TEST(Locks, ANewLeaderHasAnotherClock, 3,
            "after an election, every session gets one more full lease, whatever the new leader's "
            "clock shows" +
                cite("5f.4")) {
  for (const Duration clock : {Duration(0s), Duration(105s), Duration(5h), Duration(90h)}) {
    LockService service;
    open_sessions(service, {1, 2, 3});
    service.run(Acquire{1, "a", 1}, {Granted{1, "a", 1}});
    service.run(Acquire{2, "a", 1});
    service.run(Acquire{3, "a", 1});

    service.advance_clock(9s);
    service.elect(Time(clock));
    service.advance_clock(9s);
    service.run(Renew{2});

    service.advance_clock(1s);
    service.run(Tick{}, {Expired{1}, Expired{3}, Granted{2, "a", 1}});

    service.advance_clock(9s);
    service.run(Tick{}, {Expired{2}});
    open_sessions(service, {4});
    service.run(Acquire{4, "a", 1}, {Granted{4, "a", 1}});
  }
}

GRADED_TEST(Locks, EachSessionHasItsOwnLease, 1,
            "`Elected` and `Renew` extend each session by the lease that it asked for" +
                cite("5f.3", "5f.4")) {
  LockService service;
  service.run(Open{1, 1min});
  service.run(Open{2, 3s});

  service.elect(Time(7h));
  service.advance_clock(2s);
  service.run(Renew{2});
  service.advance_clock(3s);
  service.run(Tick{}, {Expired{2}});

  service.advance_clock(54s);
  service.run(Renew{1});
  service.advance_clock(59s);
  service.run(Tick{});
  service.advance_clock(1s);
  service.run(Tick{}, {Expired{1}});
}

GRADED_TEST(Locks, StaleReleases, 2,
            "a late release does not free a lock that has been granted again since" +
                cite("5f.5")) {
  LockService service;
  open_sessions(service, {1, 2});
  service.run(Acquire{1, "a", 1}, {Granted{1, "a", 1}});
  service.run(Release{1, "a", 1});

  service.run(Acquire{1, "a", 2}, {Granted{1, "a", 2}});
  service.run(Acquire{2, "a", 1});
  service.run(Release{1, "a", 1});  // a duplicate
  service.run(Release{1, "a", 2}, {Granted{2, "a", 1}});

  service.run(Release{1, "a", 2});
  service.run(Acquire{1, "a", 3});
  service.run(Release{1, "a", 2});
  service.run(Release{2, "a", 1}, {Granted{1, "a", 3}});
}

GRADED_TEST(Locks, Retries, 2,
            "a retry gets the same response, a retried `Open` or `Renew` extends the lease, and an "
            "`Acquire` retried after its `Release` has no effect" +
                cite("5f.6")) {
  LockService service;
  open_sessions(service, {1, 2, 3});
  for (int i = 0; i < 3; ++i) {
    service.run(Acquire{1, "a", 1}, {Granted{1, "a", 1}});
    service.run(Acquire{2, "a", 1});
  }

  service.advance_clock(6s);
  service.run(Open{1, 10s});
  service.run(Renew{2});
  service.run(Renew{3});
  service.advance_clock(6s);

  service.run(Release{1, "a", 1}, {Granted{2, "a", 1}});
  service.run(Acquire{1, "a", 1});  // a late duplicate
  service.run(Release{2, "a", 1});
  service.run(Acquire{1, "a", 1});

  service.run(Acquire{3, "b", 2}, {Granted{3, "b", 2}});
  service.run(Release{3, "b", 2});
  service.run(Acquire{3, "a", 1}, {Granted{3, "a", 1}});  // the first attempt was lost

  service.run(Release{1, "a", 2});  // overtakes its Acquire
  service.run(Acquire{1, "a", 2});
  service.run(Release{3, "a", 1});

  service.run(Acquire{2, "a", 2}, {Granted{2, "a", 2}});
  for (const std::uint64_t request : {3U, 4U}) service.run(Acquire{3, "a", request});
  service.run(Release{3, "a", 3});  // overtaken by request 4
  service.run(Release{2, "a", 2}, {Granted{3, "a", 4}});
}

GRADED_TEST(Locks, RequestNumbersArePerLock, 1,
            "a delayed request still gets its lock after a later request for another lock has been "
            "released" +
                cite("5f.6")) {
  LockService service;
  open_sessions(service, {8});
  service.run(Acquire{8, "c", 1}, {Granted{8, "c", 1}});
  service.run(Release{8, "c", 1});
  service.run(Acquire{8, "d", 3}, {Granted{8, "d", 3}});
  service.run(Release{8, "d", 3});
  service.run(Acquire{8, "c", 2}, {Granted{8, "c", 2}});  // the first attempt was lost
}

GRADED_TEST(Locks, ASessionOpensOnlyOnce, 1,
            "a late `Open` never revives a session that has ended, while any unused number opens a "
            "new one" +
                cite("5f.6")) {
  LockService service;
  open_sessions(service, {1, 2, 3});

  service.run(Close{3});
  service.run(Open{3, 10s}, {NoSession{3}});         // a late duplicate
  service.run(Renew{8}, {NoSession{8}});             // overtakes its Open
  open_sessions(service, {9, 8, 0, 0x1'0000'0003});  // IDs don't have to increase
  service.run(Acquire{8, "c", 1}, {Granted{8, "c", 1}});

  for (SessionId session = 10; session < 1'200; ++session) {
    open_sessions(service, {session});
    service.run(Close{session});
  }
  for (const SessionId session : std::vector<SessionId>{1, 2, 9, 8, 0, 0x1'0000'0003})
    service.run(Close{session});

  for (const Duration silence : {0h, 1'000h}) {
    service.advance_clock(silence);
    for (const SessionId session : {3U, 10U}) service.run(Open{session}, {NoSession{session}});
  }
}

GRADED_TEST(Locks, ClosingFreesEverything, 2,
            "closing a session releases its locks and its places in the queues, and affects no "
            "other session" +
                cite("5f.3")) {
  LockService service;
  open_sessions(service, {1, 2, 3});
  service.run(Acquire{1, "a", 1}, {Granted{1, "a", 1}});
  service.run(Acquire{1, "b", 2}, {Granted{1, "b", 2}});
  service.run(Acquire{1, "c", 3}, {Granted{1, "c", 3}});

  for (const SessionId session : {2U, 3U}) {
    service.run(Acquire{session, "a", 1});
    service.run(Acquire{session, "b", 2});
    service.run(Acquire{session, "c", 3});
  }

  service.run(Acquire{2, "a", 4});  // overtakes the release of request 1
  service.run(Close{2});
  service.run(Close{1}, {Granted{3, "a", 1}, Granted{3, "b", 2}, Granted{3, "c", 3}});

  service.run(Acquire{1, "d", 4}, {NoSession{1}});
  for (const SessionId session : {1U, 99U}) service.run(Close{session}, {NoSession{session}});
  service.run(Close{3});

  open_sessions(service, {4, 5, 6});
  service.run(Acquire{4, "a", 1}, {Granted{4, "a", 1}});
  service.run(Acquire{4, "b", 2}, {Granted{4, "b", 2}});
  service.run(Acquire{4, "c", 3}, {Granted{4, "c", 3}});
  service.run(Acquire{4, "d", 4}, {Granted{4, "d", 4}});

  service.run(Release{4, "a", 1});
  service.run(Acquire{5, "a", 1}, {Granted{5, "a", 1}});
  service.run(Acquire{6, "a", 1});
  service.run(Close{4});  // must not release "a", which session 5 now holds
  service.run(Release{5, "a", 1}, {Granted{6, "a", 1}});
}

}  // namespace
}  // namespace octet::locks::grader
