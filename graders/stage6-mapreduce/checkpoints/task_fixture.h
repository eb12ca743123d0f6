#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "stage6-mapreduce/api/solution.h"

namespace octet::streams::grader {

/// One task with its inputs. It checks each step, and each checkpoint that the task confirms. The
/// items of the first input are a1, a2, a3 and so on, and those of the second one b1, b2, b3.
class TaskFixture {
 public:
  explicit TaskFixture(std::size_t inputs);

  /// Puts more items into the channel of an input.
  void send(std::size_t input, std::size_t items);
  void send_barrier(std::size_t input, std::uint64_t checkpoint);

  /// Lets the task read as long as it wants something that is there.
  void run();

  /// Expects in addition that it reads everything, and checks all checkpoints.
  void run_to_completion();

 private:
  using Counts = std::vector<std::size_t>;  // the number of items from each input
  struct Checkpoint {
    std::map<std::size_t, std::size_t> before_barrier;  // the number of items from each input
    std::optional<Counts> state;    // what the operator had processed when it was saved
    std::optional<Counts> emitted;  // what it had processed when the barrier left
    std::map<std::size_t, std::vector<std::string>> items;  // saved from each input
    bool is_confirmed = false;
  };

  bool read(std::size_t input);
  Checkpoint& pending_checkpoint(std::uint64_t number);
  void perform(const Process& step);
  void perform(const SaveState& step);
  void perform(const SaveItem& step);
  void perform(const SendBarrier& step);
  void perform(const Confirm& step);
  void check(std::uint64_t number, Checkpoint& checkpoint) const;

  std::unique_ptr<AnyTask> task_;
  std::vector<std::deque<std::variant<std::string, std::uint64_t>>> channels_;  // items, barriers
  Counts sent_;
  Counts processed_;
  std::vector<std::uint64_t> barriers_;  // the last one that the task has read from each input
  std::map<std::uint64_t, Checkpoint> checkpoints_;
};

}  // namespace octet::streams::grader
