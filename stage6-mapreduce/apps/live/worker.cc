#include <fmt/format.h>

#include <algorithm>
#include <asio/co_spawn.hpp>
#include <asio/io_context.hpp>
#include <asio/use_future.hpp>
#include <chrono>
#include <deque>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <thread>
#include <utility>

#include "runtime/codec/bytes.h"
#include "runtime/http/client.h"
#include "runtime/read_file.h"
#include "stage6-mapreduce/apps/live/counter.h"
#include "stage6-mapreduce/apps/live/live.h"
#include "stage6-mapreduce/apps/live/scaler.h"
#include "stage6-mapreduce/apps/live/topic.h"

namespace octet::live {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds report_interval(100);
constexpr std::chrono::microseconds time_per_record(static_cast<int>(1e6 / worker_capacity));

Instructions post_reports(std::uint16_t port, const std::vector<Report>& reports) {
  asio::io_context io(1);
  http::Client client(io, {asio::ip::address_v4::loopback(), port});
  const http::Request request{.method = "POST", .target = "/report", .body = encode(reports)};
  auto answer = asio::co_spawn(io, client.ask(request, std::chrono::minutes(1)), asio::use_future);
  io.run();
  const auto response = answer.get();
  if (!response) throw std::runtime_error("the job did not respond to a worker's report");

  if (response->status != 200) {
    throw std::runtime_error("the job rejected a worker's report: " + response->body);
  }

  Instructions instructions;
  decode(response->body, instructions);
  return instructions;
}

/// Runs your Task (part 6f) for one epoch, using the worker's partitions as the inputs and their
/// Counters as the operator.
class Worker {
 public:
  Worker(const Options& options, std::uint32_t number, const Instructions& instructions)
      : options_(options), epoch_(instructions.epoch) {
    std::map<std::uint32_t, std::uint64_t> offsets;
    for (std::uint32_t partition = 0; partition < partition_count; ++partition) {
      if (worker_of(partition, instructions.workers) != number) continue;
      Input& input = inputs_.emplace_back();
      input.report = {.partition = partition, .epoch = epoch_};
      if (instructions.checkpoint > 0) restore(input, instructions.checkpoint);
      offsets[partition] = input.counter.progress().offset;
    }

    task_ = streams::make_task(inputs_.size());
    topic_ = std::make_unique<TopicReader>(servers_of(options), offsets);
  }

  /// Runs until the job restarts and returns the instructions for the next epoch. When a checkpoint
  /// completes, we deliver the batches to the external system before doing anything else.
  Instructions run() {
    while (true) {
      const Instructions instructions = send_report();
      if (instructions.epoch != epoch_) return instructions;
      if (instructions.checkpoint == inputs_.front().report.written) {
        work();
      } else {
        for (Input& input : inputs_) complete(input, instructions.checkpoint);
      }
    }
  }

 private:
  /// Checkpointed state of one partition, from which any worker can resume.
  struct Snapshot {
    std::string state;               // serialized Counter
    std::uint64_t offset = 0;        // first record after the barrier
    std::vector<std::string> items;  // saved by SaveItem steps
  };

  struct Input {
    Report report;
    Counter counter;
    std::deque<std::string> items;            // restored from the checkpoint, to be replayed first
    std::map<std::uint64_t, Snapshot> saved;  // snapshots not yet confirmed, by checkpoint
  };

  void restore(Input& input, std::uint64_t checkpoint) const {
    Snapshot saved;
    decode(read_file(file_of(input, checkpoint)), saved);
    input.counter.restore(saved.state);
    input.counter.progress().offset = saved.offset;
    input.items.assign(saved.items.begin(), saved.items.end());
    complete(input, checkpoint);
  }

  static void complete(Input& input, std::uint64_t checkpoint) {
    input.report.written = checkpoint;
    input.report.batches = input.counter.completed(checkpoint);
  }

  Instructions send_report() {
    std::vector<Report> reports;
    for (Input& input : inputs_) {
      input.report.progress = input.counter.progress();
      reports.push_back(input.report);
      input.report.batches.clear();
      input.report.confirmed.clear();
    }
    return post_reports(options_.port, reports);
  }

  /// Reads the inputs in turn, limited to `worker_capacity`, until the next report is due.
  void work() {
    const auto end = steady_clock::now() + report_interval;
    // Limit the burst that can follow an idle period.
    busy_until_ = std::max(busy_until_, steady_clock::now() - report_interval);

    while (steady_clock::now() < end) {
      const auto before = busy_until_;
      for (std::size_t i = 0; i < inputs_.size() && before < steady_clock::now(); ++i) {
        if (read(i)) busy_until_ += time_per_record;
      }
      if (busy_until_ == before) std::this_thread::sleep_for(milliseconds(5));
    }
  }

  /// Processes one item or barrier, or returns false if the input is blocked or empty.
  bool read(std::size_t index) {
    if (!task_->reads(index)) return false;
    Input& input = inputs_[index];

    if (!input.items.empty()) {
      const std::string item = std::move(input.items.front());
      input.items.pop_front();
      perform(task_->receive(index, item));
      return true;
    }

    const auto record = topic_->next(input.report.partition);
    if (!record) return false;
    input.counter.progress().offset = record->offset + 1;
    if (const auto barrier = barrier_of(record->text)) {
      input.saved[barrier->checkpoint].offset = record->offset + 1;
      perform(task_->barrier(index, barrier->checkpoint));
    } else {
      perform(task_->receive(index, record->text));
    }
    return true;
  }

  void perform(const std::vector<streams::Step>& steps) {
    for (const streams::Step& step : steps) {
      std::visit([this](const auto& what) { perform(what); }, step);
    }
  }

  void perform(const streams::Process& step) { inputs_.at(step.input).counter.process(step.item); }

  void perform(const streams::SaveState& step) {
    for (Input& input : inputs_) {
      input.saved[step.checkpoint].state = input.counter.save(step.checkpoint);
    }
  }

  void perform(const streams::SaveItem& step) {
    inputs_.at(step.input).saved[step.checkpoint].items.push_back(step.item);
  }

  void perform(const streams::SendBarrier&) {}  // there is no downstream task

  /// We don't need an atomic write, because the file is read only after the checkpoint has been
  /// confirmed.
  void perform(const streams::Confirm& step) {
    for (Input& input : inputs_) {
      const std::filesystem::path path = file_of(input, step.checkpoint);
      std::ofstream file(path, std::ios::binary);
      file << encode(input.saved[step.checkpoint]);
      if (!file.flush()) throw std::runtime_error("cannot write " + path.string());
      input.saved.erase(step.checkpoint);
      input.report.confirmed.push_back(step.checkpoint);
    }
  }

  std::filesystem::path file_of(const Input& input, std::uint64_t checkpoint) const {
    return std::filesystem::path(options_.folder) /
           fmt::format("checkpoint-{}-partition-{}", checkpoint, input.report.partition);
  }

  Options options_;
  std::uint64_t epoch_;
  std::deque<Input> inputs_;
  steady_clock::time_point busy_until_;  // rate limiter: no reads before this time
  std::unique_ptr<streams::AnyTask> task_;
  std::unique_ptr<TopicReader> topic_;
};

}  // namespace

void run_worker(const Options& options, std::uint32_t number) {
  Instructions instructions = post_reports(options.port, {});
  while (true) instructions = Worker(options, number, instructions).run();
}

}  // namespace octet::live
