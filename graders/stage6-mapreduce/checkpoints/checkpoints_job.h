#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "graders/stage6-mapreduce/checkpoints/external_system.h"
#include "stage6-mapreduce/api/solution.h"
#include "testing/random.h"

namespace octet::streams::grader {

/// Simulates a job that numbers the occurrences of each letter. Sources read logs and route each
/// letter to one counter, and the sink writes "a 1", "a 2" and so on. The seed determines the
/// interleaving and the crashes.
///
///     log ──▶ source 1 ──┬──▶ counter 1 ──┬──▶ sink ──▶ external system
///     log ──▶ source 2 ──┴──▶ counter 2 ──┘
class Job {
 public:
  explicit Job(std::uint64_t seed);

  void run_with_crashes(int events);

  /// Drains the logs and checks that every letter reached the external system exactly once.
  void finish();

 private:
  using StreamElement = std::variant<std::string, std::uint64_t>;  // an item or a barrier
  struct Snapshot {
    std::string state;
    std::map<std::size_t, std::vector<std::string>> items;  // saved items, by input
  };
  struct Worker {
    std::string name;
    std::size_t inputs = 1;
    std::vector<std::pair<std::size_t, std::size_t>> outputs = {};  // (worker, input) pairs
    std::string log = {};                                           // empty except for sources

    // Volatile state, which is lost in a crash.
    std::vector<std::deque<StreamElement>> channels = {};
    std::unique_ptr<AnyTask> task = {};
    std::deque<Step> steps = {};  // not performed yet
    /// Occurrences of each letter in a counter, or the number of records processed in a source.
    std::map<std::string, std::uint64_t> counts = {};
    std::size_t fetched = 0;  // read position in `log`
  };

  void crash();
  void start();
  void restore(Worker& worker, const Snapshot& saved);
  void begin_checkpoint();
  void deliver_confirmation();
  void check_latest();
  void notify_sink();

  bool work();
  bool work(Worker& worker);
  bool read(Worker& worker);
  bool has_room(const Worker& worker) const;
  void send(const std::pair<std::size_t, std::size_t>& output, const StreamElement& what);
  void perform(Worker& worker, const Process& step);
  void perform(Worker& worker, const SaveState& step);
  void perform(Worker& worker, const SaveItem& step);
  void perform(Worker& worker, const SendBarrier& step);
  void perform(Worker& worker, const Confirm& step);

  void expect_drained() const;
  void expect_each_letter_once() const;

  grading::Random random_;
  std::vector<Worker> workers_;
  std::unique_ptr<AnySink> sink_;
  std::unique_ptr<AnyCheckpointCoordinator> checkpoints_;
  ExternalSystem external_;
  std::map<std::pair<std::uint64_t, std::string>, Snapshot> snapshots_;  // by checkpoint and worker
  std::vector<std::pair<std::string, std::uint64_t>> confirmations_;     // in flight

  std::uint64_t last_triggered_ = 0;  // newest checkpoint started
  std::uint64_t latest_ = 0;          // newest checkpoint completed
  std::set<std::uint64_t> pending_;   // later checkpoints that can still complete
};

}  // namespace octet::streams::grader
