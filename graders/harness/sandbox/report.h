#pragma once

#include <sys/types.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "graders/harness/sandbox/memory/allocation_watch.h"
#include "graders/harness/sandbox/test_limits.h"
#include "runtime/crash/call_stack.h"
#include "runtime/sim/progress.h"
#include "runtime/sim/work.h"
#include "runtime/support/print_buffer.h"
#include "runtime/violation.h"

namespace octet::grading {

/// Shared memory through which a test process and any forks report to the supervisor. Unlike a
/// pipe, it can't be closed or written via a descriptor, and it survives however the process dies.
/// All fields have a fixed size and can be written from signal handlers.
// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): a test has only one report
struct Report {
  /// Bounded list that retains the first `head` and last `tail` entries, along with the total
  /// count.
  template <class Entry, std::size_t head, std::size_t tail>
  struct HeadTailBuffer {
    std::atomic<std::size_t> count;
    std::array<Entry, head + tail> entries;

    Entry& add() {
      const std::size_t index = count.fetch_add(1);
      return entries[index < head ? index : head + (index - head) % tail];
    }
    std::size_t left_out() const { return count > head + tail ? count - head - tail : 0; }
    /// Visits the retained entries in order of insertion.
    template <class Visit>
    void visit(Visit&& visit_entry) const {
      const std::size_t end = count;
      for (std::size_t i = 0; i < end && i < head; ++i) visit_entry(entries[i]);
      for (std::size_t i = head + left_out(); i < end; ++i) {
        visit_entry(entries[head + (i - head) % tail]);
      }
    }
  };

  template <std::size_t capacity>
  struct Text {
    std::size_t length;
    std::array<char, capacity> bytes;

    /// Stores `text`, replacing the middle with " ... " if it doesn't fit.
    void set(std::string_view text) {
      constexpr std::string_view cut = " ... ";
      constexpr std::size_t tail = capacity / 2;
      length = text.copy(bytes.data(), capacity);
      if (text.size() <= capacity) return;
      std::copy(cut.begin(), cut.end(), bytes.end() - tail - cut.size());
      std::copy(text.end() - tail, text.end(), bytes.end() - tail);
    }
    /// Clamps the length, which a wild pointer in the solution could have overwritten.
    std::string_view get() const { return {bytes.data(), std::min(length, capacity)}; }
  };
  using Line = Text<500>;
  using Message = Text<8000>;

  struct FatalSignal {
    int signal;
    CallStack stack;
  };

  /// The origin of an exception (diagnostics/last_throw.h).
  struct Throw {
    Line what;
    CallStack stack;
  };

  /// A FailureMessage in a fixed size.
  struct Failure {
    Message text;
    Message details;
    Line location;
  };

  /// A Violation in a fixed size.
  struct StoredViolation {
    using Word = Text<16>;

    Message text;
    HeadTailBuffer<Word, 15, 1> rules;
    Word kind;
    char is_timeout;  // not a bool, which the solution could overwrite with an invalid value
    Line property;
    Line location;
    HeadTailBuffer<std::uint64_t, 8, 8> witnesses;
    HeadTailBuffer<std::uint32_t, 8, 8> nodes;
    HeadTailBuffer<Line, 8, 8> values;

    bool empty() const { return text.length == 0; }
    void set(const Violation& violation);
    /// Returns the violation with all strings sanitized for printing.
    Violation get() const;
  };

  static constexpr std::size_t first_steps = 100;

  Limits limits;  // set by the supervisor
  std::atomic<pid_t> test_process;
  std::atomic<std::uintptr_t> load_address;
  HeadTailBuffer<Line, first_steps, 200> steps;
  std::atomic<std::size_t> steps_after_failure;
  Line setup;                              // see world/setup.h
  Line remarks;                            // about a test that passes (world/guard.h)
  Message details;                         // for the next entry of `failures`
  std::atomic<bool> can_shrink;            // see testing/counterexample.h
  HeadTailBuffer<Failure, 8, 8> failures;  // everything that GoogleTest has counted as a failure
  HeadTailBuffer<StoredViolation, 8, 8> violations;  // those failures that our checks have found
  Line missing_code;                        // location of the YOUR_CODE_HERE that ended the test
  Line exhausted;                           // describes the allocation that failed
  std::atomic<std::uint32_t> audited_node;  // the node that `audit` is about
  HeadTailBuffer<FatalSignal, 4, 1> crashes;
  std::atomic<bool> has_used_freed_memory;   // as far as our operator new and delete can tell
  std::atomic<bool> was_server_killed;       // a server's process has died of SIGKILL
  std::atomic<bool> has_failed_to_allocate;  // in any process of the test
  std::atomic<bool> may_be_disturbed;        // see machine/disturbance.h
  Throw last_throw;
  Message uncaught;                          // exception that led to std::terminate
  sim::Progress progress;                    // position in the simulated run
  StoredViolation failure_before_shrinking;  // reported if the process dies while shrinking
  Message audit;                             // audit finding (world/audit.h)
  Line machine_fault;                        // failure of a step that runs no solution code
  Message trace_file;
  PrintBuffer prints;  // text printed outside handlers, or by a handler that never returned
  std::atomic<std::uint64_t> events;         // length of the run in `trace_file`
  std::atomic<std::uint64_t> fingerprint;    // hash of each simulation's first run
  sim::Work work;                            // totals over all simulated runs, excluding reruns
  std::atomic<bool> runs_differ;             // two runs with the same seed diverged
  std::atomic<unsigned> needs;               // bitmask of Need values (sandbox/machine/machine.h)
  std::atomic<std::uint32_t> further_seeds;  // see further_seeds.h
  std::atomic<bool> finished;

  // State of the worker, which runs the solution in sealed mode (graders/harness/sealed/).
  std::atomic<pid_t> worker;            // 0 unless sealed
  std::atomic<bool> is_worker_running;  // the test process is waiting for the worker
  std::atomic<bool> has_worker_ended;   // set once the worker has exited
  CallStack worker_crash;               // self-reported, and thus untrusted
  Allocations allocations;              // used in the worker's own report
};

/// Creates an empty report and a descriptor for passing it to the test process.
Report* make_report(int& descriptor);

/// Maps the report that report() will return, and closes the descriptor.
void attach_report(int descriptor);

/// Returns this process's report, or null if none is attached.
Report* report();

/// Adds a violation to this process's report, if there is one. This alone doesn't fail the test.
void record(const Violation& violation);

/// Fails the test that this process is running. It must have a report.
void record_failure(std::string_view text, std::string_view location = {});

}  // namespace octet::grading
