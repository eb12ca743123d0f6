#include <fmt/format.h>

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

#include "runtime/content_of.h"
#include "runtime/erase/bytes.h"
#include "runtime/http/client.h"
#include "stage6-mapreduce/demo/live/counter.h"
#include "stage6-mapreduce/demo/live/live.h"
#include "stage6-mapreduce/demo/live/topic.h"

namespace octet::live {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds report_interval(100);

std::vector<std::uint32_t> partitions_of(std::uint32_t worker, std::uint32_t workers) {
  std::vector<std::uint32_t> partitions;
  for (std::uint32_t partition = 0; partition < partition_count; ++partition) {
    if (worker_of(partition, workers) == worker) partitions.push_back(partition);
  }
  return partitions;
}

Orders ask(std::uint16_t port, const Report& report) {
  asio::io_context io(1);
  http::Client client(io, {asio::ip::address_v4::loopback(), port});
  const http::Request request{.method = "POST", .target = "/report", .body = encode(report)};
  auto answer = asio::co_spawn(io, client.ask(request, std::chrono::minutes(1)), asio::use_future);
  io.run();
  const auto response = answer.get();
  if (!response) throw std::runtime_error("the job does not answer its workers");
  if (response->status != 200) {
    throw std::runtime_error("the job refuses the results of a worker: " + response->body);
  }
  Orders orders;
  decode(response->body, orders);
  return orders;
}

/// Runs your Task (part 6f) from one start of the job to the next. Each partition of the worker is
/// an input, and the Counter is the operator.
class Worker {
 public:
  Worker(const Options& options, std::uint32_t number, const Orders& orders)
      : options_(options),
        report_{.worker = number, .start = orders.start},
        partitions_(partitions_of(number, options.workers)),
        task_(streams::make_task(partitions_.size())),
        counter_(partitions_),
        items_(partitions_.size()) {
    for (const std::uint32_t partition : partitions_) counter_.progress().offsets[partition] = 0;
    if (orders.checkpoint > 0) restore(orders.checkpoint);
    topic_ = std::make_unique<TopicReader>(servers_of(options), counter_.progress().offsets);
  }

  /// Works until a worker has crashed, and returns the orders for the next start. The outside gets
  /// the batches of a checkpoint before the worker does anything else.
  Orders run() {
    while (true) {
      const Orders orders = tell();
      if (orders.start != report_.start) return orders;
      if (orders.checkpoint == report_.written) {
        work();
      } else {
        report_.written = orders.checkpoint;
        report_.batches = counter_.completed(orders.checkpoint);
      }
    }
  }

 private:
  /// What a checkpoint has of this worker.
  struct Saved {
    std::string state;                                      // of the operator
    std::map<std::size_t, std::uint64_t> offsets;           // of each input, behind the barrier
    std::map<std::size_t, std::vector<std::string>> items;  // of each input, with SaveItem
  };

  void restore(std::uint64_t checkpoint) {
    Saved saved;
    decode(content_of(file_of(checkpoint)), saved);
    counter_.restore(saved.state);
    for (const auto& [input, offset] : saved.offsets) {
      counter_.progress().offsets[partitions_.at(input)] = offset;
    }
    for (const auto& [input, items] : saved.items)
      items_.at(input).assign(items.begin(), items.end());
    report_.written = checkpoint;
    report_.batches = counter_.completed(checkpoint);
  }

  Orders tell() {
    report_.progress = counter_.progress();
    const Orders orders = ask(options_.port, report_);
    report_.batches.clear();
    report_.confirmed.clear();
    return orders;
  }

  /// Reads from all inputs in turn until the next report is due.
  void work() {
    const auto end = steady_clock::now() + report_interval;
    while (steady_clock::now() < end) {
      bool has_read = false;
      for (std::size_t input = 0; input < partitions_.size(); ++input) {
        if (read(input)) has_read = true;
      }
      if (!has_read) std::this_thread::sleep_for(milliseconds(5));
    }
  }

  /// False if the task does not want this input now, or if there is nothing.
  bool read(std::size_t input) {
    if (!task_->reads(input)) return false;
    if (!items_[input].empty()) {
      const std::string item = std::move(items_[input].front());
      items_[input].pop_front();
      perform(task_->receive(input, item));
      return true;
    }
    const auto record = topic_->next(partitions_[input]);
    if (!record) return false;
    std::uint64_t& next = counter_.progress().offsets[partitions_[input]];
    next = record->offset + 1;
    if (const auto barrier = barrier_of(record->text)) {
      saved_[barrier->checkpoint].offsets[input] = next;
      perform(task_->barrier(input, barrier->checkpoint));
    } else {
      perform(task_->receive(input, record->text));
    }
    return true;
  }

  void perform(const std::vector<streams::Step>& steps) {
    for (const streams::Step& step : steps) {
      std::visit([this](const auto& what) { perform(what); }, step);
    }
  }

  void perform(const streams::Process& step) { counter_.process(step.input, step.item); }

  void perform(const streams::SaveState& step) {
    saved_[step.checkpoint].state = counter_.save(step.checkpoint);
  }

  void perform(const streams::SaveItem& step) {
    saved_[step.checkpoint].items[step.input].push_back(step.item);
  }

  void perform(const streams::SendBarrier&) {}  // there is no next task

  /// Nobody reads the file before the checkpoint is confirmed, so it may be incomplete after a
  /// crash.
  void perform(const streams::Confirm& step) {
    std::ofstream file(file_of(step.checkpoint), std::ios::binary);
    file << encode(saved_[step.checkpoint]);
    if (!file.flush())
      throw std::runtime_error("cannot write " + file_of(step.checkpoint).string());
    saved_.erase(step.checkpoint);
    report_.confirmed.push_back(step.checkpoint);
  }

  std::filesystem::path file_of(std::uint64_t checkpoint) const {
    return std::filesystem::path(options_.folder) /
           fmt::format("checkpoint-{}-worker-{}", checkpoint, report_.worker);
  }

  Options options_;
  Report report_;
  std::vector<std::uint32_t> partitions_;  // the inputs
  std::unique_ptr<streams::AnyTask> task_;
  Counter counter_;
  std::vector<std::deque<std::string>> items_;  // of each input, from the checkpoint
  std::map<std::uint64_t, Saved> saved_;        // checkpoints that are not confirmed
  std::unique_ptr<TopicReader> topic_;
};

}  // namespace

void run_worker(const Options& options, std::uint32_t number) {
  Orders orders = ask(options.port, {.worker = number});
  while (true) orders = Worker(options, number, orders).run();
}

}  // namespace octet::live
