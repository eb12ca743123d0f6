#include "graders/stage6-mapreduce/checkpoints/checkpoints_job.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "runtime/codec/bytes.h"

namespace octet::streams::grader {
namespace {

constexpr std::size_t channel_capacity = 3;

}  // namespace

Job::Job(std::uint64_t seed) : random_(seed, "job") {
  const std::size_t sources = 1 + random_.below(3);
  const std::size_t counters = 1 + random_.below(3);
  std::set<std::string> names = {"sink"};

  for (std::size_t source = 0; source < sources; ++source) {
    Worker worker{.name = fmt::format("source {}", source + 1)};
    for (std::size_t i = 0; i < counters; ++i) worker.outputs.emplace_back(sources + i, source);
    for (int i = 0; i < 100; ++i) worker.log += static_cast<char>('a' + random_.below(5));
    workers_.push_back(std::move(worker));
  }

  for (std::size_t counter = 0; counter < counters; ++counter) {
    workers_.push_back({.name = fmt::format("counter {}", counter + 1),
                        .inputs = sources,
                        .outputs = {{sources + counters, counter}}});
  }
  workers_.push_back({.name = "sink", .inputs = counters});

  for (const Worker& worker : workers_) names.insert(worker.name);
  grading::log_step(fmt::format("--- a new job: {}", fmt::join(names, ", ")));
  checkpoints_ = make_checkpoint_coordinator(names);
  start();
}

void Job::run_with_crashes(int events) {
  for (; events > 0; --events) {
    // Most events are work, so that several checkpoints usually complete between two crashes.
    const std::uint64_t what = random_.below(300);
    if (what == 0) {
      crash();
    } else if (what < 5) {
      if (pending_.size() < 4) begin_checkpoint();
    } else if (what < 35) {
      deliver_confirmation();
    } else if (what < 40) {
      notify_sink();
    } else {
      work();
    }
  }
}

void Job::finish() {
  while (work()) continue;
  expect_drained();

  begin_checkpoint();
  while (work()) continue;
  expect_drained();

  while (latest_ < last_triggered_ && !confirmations_.empty()) deliver_confirmation();
  if (latest_ < last_triggered_) {
    grading::fail(
        fmt::format("all confirmations have arrived, so latest() must be {}, but it is {}",
                    last_triggered_, latest_) +
        cite("6f.4", "6f.5"));
  }

  external_.write(sink_->completed(latest_));
  expect_each_letter_once();
}

void Job::crash() {
  if (latest_ > 0 && !pending_.empty()) grading::mark("a crash ends a later checkpoint");
  pending_.clear();
  checkpoints_->restarted();
  start();
}

/// Restarts all tasks from the latest complete checkpoint.
void Job::start() {
  grading::log_step(fmt::format("all tasks start from checkpoint {}", latest_));
  sink_ = make_sink();
  for (Worker& worker : workers_) {
    worker.channels.assign(worker.inputs, {});
    worker.task = make_task(worker.inputs);
    worker.steps.clear();
    worker.counts.clear();
    worker.fetched = 0;
    if (latest_ > 0) restore(worker, snapshots_.at({latest_, worker.name}));
  }
  if (latest_ > 0) external_.write(sink_->completed(latest_));
}

void Job::restore(Worker& worker, const Snapshot& saved) {
  if (worker.outputs.empty()) {
    sink_->restore(saved.state);
  } else {
    decode(saved.state, worker.counts);
  }
  for (const auto& [input, items] : saved.items) {
    worker.channels.at(input).assign(items.begin(), items.end());
  }
  if (!worker.log.empty()) worker.fetched = worker.counts["records"] + worker.channels[0].size();
}

void Job::begin_checkpoint() {
  last_triggered_ = checkpoints_->begin();
  pending_.insert(last_triggered_);
  grading::log_step(fmt::format("checkpoint {} begins", last_triggered_));
  for (Worker& worker : workers_) {
    if (!worker.log.empty()) worker.channels[0].emplace_back(last_triggered_);
  }
}

/// Delivers a random confirmation, which can be a duplicate or predate a crash.
void Job::deliver_confirmation() {
  if (confirmations_.empty()) return;
  const auto next =
      confirmations_.begin() + static_cast<std::ptrdiff_t>(random_.below(confirmations_.size()));
  const auto [task, checkpoint] = *next;
  if (random_.below(4) > 0) confirmations_.erase(next);
  checkpoints_->confirmed(task, checkpoint);
  check_latest();
}

/// If latest() has changed, checks that the checkpoint was pending and that every worker saved it.
void Job::check_latest() {
  const std::uint64_t latest = checkpoints_->latest();
  if (latest == latest_) return;
  if (!pending_.contains(latest)) {
    grading::fail(fmt::format("latest() goes from {0} to {1}, but checkpoint {1} is not in flight: "
                              "it is old, was canceled by a crash, or was never started",
                              latest_, latest) +
                  cite("6f.5"));
  }

  for (const Worker& worker : workers_) {
    if (snapshots_.contains({latest, worker.name})) continue;
    grading::fail(
        fmt::format("latest() is {}, but {} has not saved its state for it", latest, worker.name) +
        cite("6f.5"));
  }

  latest_ = latest;
  pending_.erase(pending_.begin(), pending_.upper_bound(latest));
  grading::log_step(fmt::format("checkpoint {} is complete", latest));
}

/// Writes the sink's batches to the external system, sometimes crashing partway through.
void Job::notify_sink() {
  const std::vector<Batch> batches = sink_->completed(latest_);

  // In over half of the cases, this covers all batches and there is no crash.
  const std::size_t written = random_.below(2 * batches.size() + 2);
  for (std::size_t i = 0; i < std::min(written, batches.size()); ++i) external_.write(batches[i]);
  if (written < batches.size()) crash();
}

/// Advances a random worker, or returns false if none can make progress.
bool Job::work() {
  const std::size_t first = random_.below(workers_.size());
  for (std::size_t i = 0; i < workers_.size(); ++i) {
    if (work(workers_[(first + i) % workers_.size()])) return true;
  }
  return false;
}

bool Job::work(Worker& worker) {
  if (worker.steps.empty()) return read(worker);
  if (!has_room(worker)) return false;
  const Step step = worker.steps.front();
  worker.steps.pop_front();
  std::visit([&](const auto& what) { perform(worker, what); }, step);
  return true;
}

bool Job::read(Worker& worker) {
  if (worker.channels[0].empty() && worker.fetched < worker.log.size()) {
    worker.channels[0].emplace_back(std::string(1, worker.log[worker.fetched++]));
  }

  const std::size_t first = random_.below(worker.inputs);
  for (std::size_t i = 0; i < worker.inputs; ++i) {
    const std::size_t input = (first + i) % worker.inputs;
    if (worker.channels[input].empty() || !worker.task->reads(input)) continue;

    const StreamElement next = worker.channels[input].front();
    worker.channels[input].pop_front();
    const auto* const item = std::get_if<std::string>(&next);
    const std::vector<Step> steps = item != nullptr
                                        ? worker.task->receive(input, *item)
                                        : worker.task->barrier(input, std::get<1>(next));
    worker.steps.assign(steps.begin(), steps.end());
    return true;
  }
  return false;
}

bool Job::has_room(const Worker& worker) const {
  return std::ranges::all_of(worker.outputs, [this](const auto& output) {
    return workers_[output.first].channels[output.second].size() < channel_capacity;
  });
}

void Job::send(const std::pair<std::size_t, std::size_t>& output, const StreamElement& what) {
  workers_[output.first].channels[output.second].push_back(what);
}

void Job::perform(Worker& worker, const Process& step) {
  const bool is_sink = worker.outputs.empty();
  const bool is_counter = worker.log.empty();
  if (is_sink) {
    sink_->write(step.item);
  } else if (is_counter) {
    const std::uint64_t number = ++worker.counts[step.item];
    send(worker.outputs[0], fmt::format("{} {}", step.item, number));
  } else {
    ++worker.counts["records"];
    const auto letter = static_cast<unsigned char>(step.item.at(0));
    send(worker.outputs[letter % worker.outputs.size()], step.item);
  }
}

void Job::perform(Worker& worker, const SaveState& step) {
  grading::log_step(
      fmt::format("{} saves its state for checkpoint {}", worker.name, step.checkpoint));
  const bool is_sink = worker.outputs.empty();
  if (is_sink) sink_->barrier(step.checkpoint);
  snapshots_[{step.checkpoint, worker.name}].state =
      is_sink ? sink_->save() : encode(worker.counts);
}

void Job::perform(Worker& worker, const SaveItem& step) {
  snapshots_[{step.checkpoint, worker.name}].items[step.input].push_back(step.item);
}

void Job::perform(Worker& worker, const SendBarrier& step) {
  for (const auto& output : worker.outputs) send(output, step.checkpoint);
}

void Job::perform(Worker& worker, const Confirm& step) {
  if (!snapshots_.contains({step.checkpoint, worker.name})) {
    grading::fail(fmt::format("{} must save its state before it confirms checkpoint {}",
                              worker.name, step.checkpoint) +
                  cite("6f.1"));
  }
  confirmations_.emplace_back(worker.name, step.checkpoint);
}

void Job::expect_drained() const {
  for (const Worker& worker : workers_) {
    for (std::size_t input = 0; input < worker.inputs; ++input) {
      if (worker.channels[input].empty()) continue;
      grading::fail(
          fmt::format("the job must make progress, but it is stuck: {} does not read its input {}",
                      worker.name, input) +
          cite("6f.4"));
    }
  }
}

void Job::expect_each_letter_once() const {
  std::map<std::string, int> lines;
  std::map<char, int> letters;
  for (const std::string& line : external_.lines()) ++lines[line];
  for (const Worker& worker : workers_) {
    for (const char letter : worker.log) {
      const std::string line = fmt::format("{} {}", letter, ++letters[letter]);
      if (lines[line] == 1) continue;
      grading::fail(
          fmt::format(
              "the line \"{}\" must be in the external system once, but it appears {} times", line,
              lines[line]) +
          cite("6f.1", "6f.2", "6f.3", "6f.4", "6f.5", "6f.6"));
    }
  }

  std::size_t records = 0;
  for (const Worker& worker : workers_) records += worker.log.size();
  if (external_.lines().size() == records) return;
  grading::fail(fmt::format("the logs have {} records, but the external system has {} lines",
                            records, external_.lines().size()) +
                cite("6f.1", "6f.2", "6f.3", "6f.4", "6f.5", "6f.6"));
}

}  // namespace octet::streams::grader
