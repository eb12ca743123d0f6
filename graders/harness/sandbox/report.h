#pragma once

#include <sys/types.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "graders/harness/sandbox/allocation_watch.h"
#include "graders/harness/sandbox/test_limits.h"
#include "runtime/print_buffer.h"
#include "runtime/sim/progress.h"
#include "runtime/sim/work.h"

namespace octet::grading {

/// Precedes the file and line of the expectation in the message of a failure.
inline constexpr const char* location_marker = "\nat ";

/// The report of a test process to its supervisor. It is in memory that both processes map, so it
/// survives however the test process ends, and a solution cannot close or write to it through a
/// descriptor. Processes that the test forks write to it, too. Everything has a fixed size, and all
/// writes are safe in signal handlers.
struct Report {
  /// A list that counts all entries and keeps only the first and the last ones.
  template <class Entry, std::size_t head, std::size_t tail>
  struct HeadTailBuffer {
    std::atomic<std::size_t> count;
    std::array<Entry, head + tail> entries;

    Entry& add() {
      const std::size_t index = count.fetch_add(1);
      return entries[index < head ? index : head + (index - head) % tail];
    }
    std::size_t left_out() const { return count > head + tail ? count - head - tail : 0; }
    /// Visits the kept entries in order. The others are missing after the first `head`.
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

    /// Stores the text. If it is too long, " ... " replaces its middle.
    void set(std::string_view text) {
      constexpr std::string_view cut = " ... ";
      constexpr std::size_t tail = capacity / 2;
      length = text.copy(bytes.data(), capacity);
      if (text.size() <= capacity) return;
      std::copy(cut.begin(), cut.end(), bytes.end() - tail - cut.size());
      std::copy(text.end() - tail, text.end(), bytes.end() - tail);
    }
    /// Checks the length, because a solution with a wild pointer may have overwritten it.
    std::string_view get() const { return {bytes.data(), std::min(length, capacity)}; }
  };
  using Line = Text<500>;
  using Message = Text<8000>;

  struct Crash {
    pid_t process;
    int signal;
    int depth;
    std::array<std::uintptr_t, 64> addresses;
  };

  struct StoryLine {
    int rank;
    Text<24> when;
    Text<1000> text;
  };

  static constexpr std::size_t first_steps = 100;

  Limits limits;  // set by the supervisor
  std::atomic<pid_t> test_process;
  std::atomic<std::uintptr_t> load_address;
  HeadTailBuffer<Line, first_steps, 200> steps;
  std::atomic<std::size_t> steps_after_failure;  // those that follow the first failure
  HeadTailBuffer<StoryLine, 20, 80> story;       // see results/story_line.h
  Message retold;                   // the part of the first failure that the story tells, too
  std::atomic<bool> has_timed_out;  // the test gave up waiting for something
  HeadTailBuffer<Message, 8, 8> failures;
  Line property;  // of the first failure, like the next two (results/violation.h)
  HeadTailBuffer<std::uint32_t, 8, 8> nodes;
  HeadTailBuffer<Line, 8, 8> values;
  HeadTailBuffer<Crash, 4, 1> crashes;
  Message uncaught;                  // the exception that ended the process through std::terminate
  sim::Progress progress;            // of a run in the simulator
  Message failure_before_shrinking;  // a failure that is being shrunk; it counts if the process
                                     // dies meanwhile
  Message audit;                     // its finding (world/audit.h)
  Line machine_fault;                // a step has failed that runs no code of the solution
  Message trace_file;
  PrintBuffer prints;                      // outside of handlers, or in one that did not return
  std::atomic<std::uint64_t> events;       // of the simulated run that the steps show
  std::atomic<std::uint64_t> fingerprint;  // of the first run of each simulation
  sim::Work work;                          // of all simulated runs, without repetitions
  std::atomic<bool> runs_differ;           // although they had the same seed
  std::atomic<unsigned> needs;             // a bit for each Need (sandbox/machine.h)
  std::atomic<bool> finished;

  // In sealed mode, a process of its own runs the solution (graders/harness/sealed/).
  std::atomic<pid_t> worker;            // that process; 0 in other modes
  std::atomic<bool> is_worker_running;  // the test process waits for it
  std::atomic<bool> has_worker_ended;   // so the test process ends in the same way
  Crash worker_crash;                   // as that process says, which may lie
  std::uintptr_t worker_load_address;
  Allocations allocations;  // of that process, in its own report
};

/// Makes a report, and a descriptor with which the test process finds it.
Report* make_report(int& descriptor);

/// Maps the report of this process and closes the descriptor. report() returns it from then on.
void attach_report(int descriptor);

/// The report of this process; null outside of test processes.
Report* report();

}  // namespace octet::grading
