#include "graders/stage6-mapreduce/lineage/executors.h"

#include <fmt/format.h>

#include <algorithm>

#include "graders/harness/coverage.h"
#include "graders/harness/graded_test.h"
#include "graders/harness/world/audit.h"
#include "runtime/codec/json.h"
#include "testing/random.h"

namespace octet::lineage::grader {
namespace {

std::string to_string(const Partition& partition) {
  return fmt::format("partition {} of dataset {}", partition.number, partition.dataset);
}

}  // namespace

Executors::Executors(sim::World& world, std::size_t count, FirstIds first)
    : world_(world), first_dataset_(first.dataset) {
  world.add(driver, [] { return grading::audited<make_driver>(); });
  world.listen<Output>(driver, [this](const Output& output) {
    if (const auto* request = std::get_if<Compute>(&output)) {
      on_compute(*request);
    } else {
      on_collected(std::get<Collected>(output).dataset);
    }
  });

  for (std::size_t i = 0; i < count; ++i) {
    // The ids are distinct, but neither contiguous nor sorted.
    ids_.push_back(first.executor + static_cast<ExecutorId>(37 * i % 101));
    join(ids_.back());
  }
}

DatasetId Executors::declare(Declare dataset) {
  // We leave gaps, so that a driver can't assume consecutive ids.
  const DatasetId id = datasets_.empty() ? first_dataset_ : datasets_.rbegin()->first + 3;
  dataset.dataset = id;
  datasets_[id] = dataset;
  has_nondeterminism_ = has_nondeterminism_ || dataset.is_nondeterministic;
  world_.input(driver, Input(dataset));
  return id;
}

void Executors::collect(DatasetId dataset) {
  if (!requested_.insert(dataset).second) return;  // already outstanding
  dependencies_[dataset].clear();
  add_dependencies(dataset);
  world_.input(driver, Input(Collect{dataset}));
}

/// Records the partitions that this dataset might need now, by following the lineage back to
/// partitions that the driver knows to be available.
void Executors::add_dependencies(DatasetId dataset) {
  std::set<Partition> seen;
  for (std::vector<Partition> frontier = partitions_of(dataset); !frontier.empty();) {
    const Partition next = frontier.back();
    frontier.pop_back();
    if (!seen.insert(next).second) continue;
    dependencies_[dataset].insert(next);
    if (is_known(next)) continue;
    for (const Partition& input : inputs_of(next)) frontier.push_back(input);
  }
}

/// Our time limit allows for the worst case, in which the datasets are computed one at a time.
void Executors::expect_collected() {
  Duration rounds{};
  const auto up = static_cast<std::size_t>(
      std::ranges::count_if(executors_, [](const auto& entry) { return entry.second.is_up; }));
  for (const auto& [id, dataset] : datasets_) {
    rounds += (1s + result_delay_) * (1 + dataset.partitions / std::max<std::size_t>(up, 1));
  }

  // Doubling covers slow attempts, and the extra time covers a loss that is reported late (6c.2).
  const Duration within = 2 * rounds + 10s;
  if (world_.run_until([this] { return requested_.empty(); }, within)) return;

  const DatasetId dataset = *requested_.begin();
  const auto all = partitions_of(dataset);
  const auto missing = std::ranges::find_if_not(
      all, [this](const Partition& partition) { return exists(partition); });
  fail(fmt::format("dataset {} must be collected within {}, but {}", dataset,
                   codec::duration_text(within),
                   missing == all.end() ? "the driver does not report it"
                                        : to_string(*missing) + " is not there") +
       cite("6c.2"));
}

void Executors::expect_all_used() const {
  for (const auto& [partition, copy] : copies_) {
    if (copy.is_used) continue;
    fail(fmt::format("the driver has computed {} in attempt {}, but no collected dataset needed it",
                     to_string(partition), copy.attempt) +
         cite("6c.1", "6c.4"));
  }
}

void Executors::lose(ExecutorId id, Duration report_delay) {
  executors_[id].is_up = false;
  for (const DatasetId dataset : requested_) add_dependencies(dataset);
  world_.at(world_.now() + report_delay, [this, id] {
    executors_[id].reported_lost = executors_[id].incarnation;
    world_.input(driver, Input(Lost{id}));
  });
}

void Executors::join(ExecutorId id) {
  Executor& executor = executors_[id];
  executor.is_up = true;
  ++executor.incarnation;
  executor.busy_until = world_.now();
  world_.input(driver, Input(Joined{id}));
}

void Executors::on_compute(const Compute& request) {
  const Violation problem = check_compute(request);
  if (!problem.empty()) {
    world_.fail("the driver computes what is needed and possible", problem);
    return;
  }

  Executor& executor = executors_.at(request.executor);
  attempts_[request.attempt] = {request.what, request.executor, executor.incarnation,
                                attempts_.size()};
  latest_attempts_[request.what] = request.attempt;

  if (!executor.is_up) return;  // the driver will soon receive Lost for this executor
  grading::Random random(world_.seed() + attempts_.size(), "time");
  const Duration time = 800ms + 10ms * random.below(41);  // up to 1.2 s
  const Duration begins = std::max(world_.now(), executor.busy_until);
  executor.busy_until = begins + time;
  world_.at(begins, [=, this] { read_inputs(request.attempt, time); });
}

Violation Executors::check_compute(const Compute& request) const {
  const std::string what = to_string(request.what);
  const auto dataset = datasets_.find(request.what.dataset);
  if (dataset == datasets_.end() || request.what.number >= dataset->second.partitions) {
    return fmt::format("the driver computes {}, which does not exist", what) + cite("6c.1");
  }

  if (attempts_.contains(request.attempt)) {
    return fmt::format("two attempts have the number {}", request.attempt) + cite("6c.2");
  }

  const auto executor = executors_.find(request.executor);
  if (executor == executors_.end() ||
      executor->second.incarnation == executor->second.reported_lost) {
    return fmt::format("the driver computes {} at executor {}, which is not up", what,
                       request.executor) +
           cite("6c.3");
  }

  for (const Partition& input : inputs_of(request.what)) {
    if (can_use(input)) continue;
    return fmt::format("the driver computes {} although its input, {}, ", what, to_string(input)) +
           why_unavailable(input);
  }

  if (allows_waste_) return "";
  const auto needs_it = [&](DatasetId id) { return dependencies_.at(id).contains(request.what); };
  if (std::ranges::none_of(requested_, needs_it)) {
    return fmt::format("the driver computes {}, which no requested dataset needs", what) +
           cite("6c.1", "6c.4");
  }

  const auto latest = latest_attempts_.find(request.what);
  if (latest == latest_attempts_.end()) return "";
  const Attempt& before = attempts_.at(latest->second);
  if (before.has_fetch_failed || (!is_alive(before) && !before.is_durable)) return "";
  return fmt::format(
             "the driver computes {} again, although attempt {} has neither failed nor been lost",
             what, latest->second) +
         cite("6c.4");
}

std::vector<Partition> Executors::partitions_of(DatasetId dataset) const {
  std::vector<Partition> partitions;
  for (std::uint32_t number = 0; number < datasets_.at(dataset).partitions; ++number) {
    partitions.push_back({dataset, number});
  }
  return partitions;
}

std::vector<Partition> Executors::inputs_of(const Partition& partition) const {
  std::vector<Partition> inputs;
  for (const Dependency& dependency : datasets_.at(partition.dataset).parents) {
    for (const Partition& input : partitions_of(dependency.parent)) {
      const bool is_same = input.number + dependency.first == partition.number;
      if (dependency.is_wide || is_same) inputs.push_back(input);
    }
  }
  return inputs;
}

bool Executors::is_alive(const Attempt& attempt) const {
  const Executor& executor = executors_.at(attempt.executor);
  return executor.is_up && executor.incarnation == attempt.incarnation;
}

bool Executors::is_loss_reported(const Attempt& attempt) const {
  return attempt.incarnation <= executors_.at(attempt.executor).reported_lost;
}

bool Executors::exists(const Partition& partition) const {
  const auto copy = copies_.find(partition);
  return copy != copies_.end() && (datasets_.at(partition.dataset).is_checkpointed ||
                                   is_alive(attempts_.at(copy->second.attempt)));
}

/// Returns whether the driver knows that the partition exists, meaning that it received Computed
/// while the executor was still up and the copy hasn't been lost since.
bool Executors::is_known(const Partition& partition) const {
  if (!exists(partition)) return false;
  const Attempt& attempt = attempts_.at(copies_.at(partition).attempt);
  return attempt.is_durable || (attempt.is_delivered && is_alive(attempt));
}

/// Returns whether the partition exists or was lost without the driver's knowledge.
bool Executors::can_use(const Partition& partition) const {
  const auto copy = copies_.find(partition);
  return exists(partition) ||
         (copy != copies_.end() && !is_loss_reported(attempts_.at(copy->second.attempt)));
}

Violation Executors::why_unavailable(const Partition& partition) const {
  if (copies_.contains(partition)) return "was lost with its executor" + cite("6c.2", "6c.6");
  const auto latest = latest_attempts_.find(partition);
  const bool was_computed =
      latest != latest_attempts_.end() && attempts_.at(latest->second).is_delivered;
  return was_computed ? "was reported as missing" + cite("6c.2", "6c.5")
                      : "is not available" + cite("6c.2");
}

void Executors::read_inputs(std::uint64_t number, Duration time) {
  const Attempt& attempt = attempts_.at(number);
  if (!is_alive(attempt)) return;

  Versions versions;
  if (datasets_.at(attempt.what.dataset).is_nondeterministic) versions[attempt.what] = {number};
  for (const Partition& input : inputs_of(attempt.what)) {
    if (!exists(input)) {
      world_.at(world_.now() + result_delay_, [=, this] { report_missing(number, input); });
      return;
    }
    copies_.at(input).is_used = true;
    for (const auto& [source, attempt_ids] : copies_.at(input).versions) {
      versions[source].insert(attempt_ids.begin(), attempt_ids.end());
    }
  }

  world_.at(world_.now() + time, [=, this] { finish(number, versions); });
}

void Executors::finish(std::uint64_t number, const Versions& versions) {
  const Attempt& attempt = attempts_.at(number);
  if (!is_alive(attempt)) return;
  const auto copy = copies_.find(attempt.what);
  const bool is_replaced =
      copy != copies_.end() && attempt.order < attempts_.at(copy->second.attempt).order;
  if (!is_replaced) copies_[attempt.what] = {number, versions};
  world_.at(world_.now() + result_delay_, [=, this] { report_computed(number); });
}

void Executors::report_computed(std::uint64_t number) {
  Attempt& attempt = attempts_.at(number);
  if (is_loss_reported(attempt)) grading::mark("a result arrives after Lost");
  attempt.is_delivered = true;
  attempt.is_durable = datasets_.at(attempt.what.dataset).is_checkpointed && is_alive(attempt);
  world_.input(driver, Input(Computed{number}));
}

void Executors::report_missing(std::uint64_t number, const Partition& input) {
  attempts_.at(number).has_fetch_failed = true;
  const auto copy = copies_.find(input);

  // The report applies only to a copy that this attempt could have read, so the driver can't infer
  // that a newer copy is also lost.
  const bool is_older_copy = copy != copies_.end() &&
                             attempts_.at(copy->second.attempt).order < attempts_.at(number).order;
  if (exists(input)) grading::mark("Missing arrives when the input is back");

  // We allow the driver to ignore reports from abandoned attempts.
  const bool must_handle = is_alive(attempts_.at(number)) && !has_nondeterminism_;
  if (must_handle && is_older_copy && !exists(input)) copies_.erase(copy);
  world_.input(driver, Input(Missing{number, input}));
}

void Executors::on_collected(DatasetId dataset) {
  const Violation problem = check_collected(dataset);
  if (!problem.empty()) world_.fail("a collected dataset is there", problem);
  requested_.erase(dataset);
}

Violation Executors::check_collected(DatasetId dataset) {
  if (!requested_.contains(dataset)) {
    return fmt::format("the driver reports dataset {}, which has not been requested", dataset) +
           cite("6c.2");
  }

  Versions versions;
  for (const Partition& partition : partitions_of(dataset)) {
    if (!can_use(partition)) {
      return fmt::format("the driver reports dataset {}, but {} ", dataset, to_string(partition)) +
             why_unavailable(partition);
    }
    copies_.at(partition).is_used = true;
    for (const auto& [source, attempt_ids] : copies_.at(partition).versions) {
      versions[source].insert(attempt_ids.begin(), attempt_ids.end());
      if (versions[source].size() == 1) continue;
      return fmt::format("dataset {} was computed from two versions of {}", dataset,
                         to_string(source)) +
             cite("6c.7");
    }
  }
  return "";
}

std::size_t Executors::attempts_at(ExecutorId id) const {
  return static_cast<std::size_t>(std::ranges::count_if(
      attempts_, [&](const auto& entry) { return entry.second.executor == id; }));
}

}  // namespace octet::lineage::grader
