#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "runtime/operators.h"

/// Part 6f: a streaming job that survives crashes (Chandy and Lamport 1985; Carbone et al. 2015).
/// The numbers in parentheses refer to the rules of lesson 6f.
///
/// A job consists of tasks that send items to each other over ordered channels with small buffers.
/// Each task is run by a provided worker, which owns the channels and an operator that processes
/// the items. The sources send a barrier for each checkpoint. When one task crashes, all tasks
/// restart from the latest complete checkpoint. You write three small classes.
///
/// Task tells its worker what to do, which determines where a checkpoint cuts the streams:
///
///     explicit Task(std::size_t inputs);
///     // Whether the worker should take the next item or barrier from this input's channel.
///     bool reads(std::size_t input) const;
///     std::vector<Step> receive(std::size_t input, const std::string& item);
///     std::vector<Step> barrier(std::size_t input, std::uint64_t checkpoint);
///
/// CheckpointCoordinator serves the whole job. It does not crash, because it is a state machine on
/// a replicated log, like the lock table of part 5f:
///
///     explicit CheckpointCoordinator(const std::set<std::string>& tasks);
///     // Begins a checkpoint. Returns its number, which is greater than all earlier ones.
///     std::uint64_t begin();
///     // A task confirms a checkpoint. Confirmations can be duplicated, delayed and reordered.
///     void confirmed(const std::string& task, std::uint64_t checkpoint);
///     // The newest complete checkpoint, and 0 before the first.
///     std::uint64_t latest() const;
///     // All tasks have crashed, and restart from latest().
///     void restarted();
///
/// Sink is the operator of the last task. It writes to an external system, such as a database:
///
///     void write(const std::string& line);
///     // The worker saves the state of the sink for this checkpoint, right after this call.
///     void barrier(std::uint64_t checkpoint);
///     // This checkpoint is complete, or the job has just restarted from it. The worker writes
///     // the batches before it does anything else. It may call this again for the same one, and
///     // with 0 before there is one.
///     std::vector<Batch> completed(std::uint64_t checkpoint);
///     // Lists the members that can change, like a node's serialize().
///     template <class Archive> void serialize(Archive& archive);
namespace octet::streams {

using operators::operator==, operators::operator<<;

/// The worker performs a task's steps in order and can crash between any two.

/// Passes the item to the operator, whose results are sent downstream.
struct Process {
  std::size_t input = 0;
  std::string item;
};
/// Durably saves the operator's state before the next step runs.
struct SaveState {
  std::uint64_t checkpoint = 0;
};
/// Saves an item in the checkpoint. After a restart from this checkpoint, each input will replay
/// its saved items in order before delivering new ones.
struct SaveItem {
  std::uint64_t checkpoint = 0;
  std::size_t input = 0;
  std::string item;
};
/// Sends the barrier to all downstream tasks, after the results that have been sent so far.
struct SendBarrier {
  std::uint64_t checkpoint = 0;
};
/// Tells CheckpointCoordinator that this task has saved everything.
struct Confirm {
  std::uint64_t checkpoint = 0;
};
using Step = std::variant<Process, SaveState, SaveItem, SendBarrier, Confirm>;

/// Lines for the external system, which ignores a batch whose number it has already seen.
struct Batch {
  std::uint64_t number = 0;
  std::vector<std::string> lines;
};

}  // namespace octet::streams
