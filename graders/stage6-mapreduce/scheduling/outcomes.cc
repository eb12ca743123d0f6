// Checks what the coordinator reports at the end of a job.
#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "graders/harness/coverage.h"
#include "graders/harness/world/about.h"
#include "graders/harness/world/witnesses.h"
#include "graders/stage6-mapreduce/scheduling/cluster.h"
#include "runtime/describe.h"
#include "runtime/text/count_of.h"

namespace octet::mapreduce::grader {

using grading::about_value;
using grading::witnessed_by;

std::uint64_t Cluster::records_of(const Task& task) const {
  return (task.phase == Phase::map ? load_.map_records : 10) + task.number;
}

void Cluster::on_job_end(const CoordinatorOutput& output) {
  Violation problem = std::visit([this](const auto& any) { return check_outcome(any); }, output);
  if (outcome_) {
    problem = "the coordinator reports the end of the job twice" + cite("6b.2", "6b.7") +
              witnessed_by({outcome_step_, world_.latest_step()});
  }
  if (!problem.empty()) {
    world_.fail("the coordinator reports the truth", grading::about({coordinator}) + problem);
  }

  outcome_ = output;
  outcome_step_ = world_.latest_step();
}

Violation Cluster::check_outcome(const JobDone& done) const {
  std::uint64_t records = 0;
  for (const Task& task : tasks_of(load_)) records += records_of(task);

  if (reduced_.size() < load_.reduces) {
    return "the coordinator reports that the job is done, but " + unfinished_work() + cite("6b.2");
  }
  if (done.records == records) return "";
  return fmt::format("counting each task once, the tasks have read {} records, but JobDone says {}",
                     records, done.records) +
         cite("6b.2") + explain_total(records, done.records);
}

/// Compares the error in a total with the tasks, each of which reads a different number of records.
Description Cluster::explain_total(std::uint64_t expected, std::uint64_t reported) const {
  const std::uint64_t error = std::max(expected, reported) - std::min(expected, reported);
  const char* const direction = reported < expected ? "low" : "high";

  for (const Task& task : tasks_of(load_)) {
    if (records_of(task) != error) continue;
    return about_value(task) +
           fmt::format("\n  that is too {} by as many as {} reads", direction, to_string(task));
  }

  // Whole map tasks leave only a small remainder, unlike an overflow.
  constexpr std::uint64_t max_remainder = 100'000;
  const std::uint64_t maps = error / load_.map_records;
  if (maps == 0 || error % load_.map_records > max_remainder) return "";
  return fmt::format("\n  that is too {} by about the records of {}", direction,
                     count_of(maps, "map task"));
}

Violation Cluster::check_outcome(const JobFailed& failed) const {
  grading::mark("a job fails");
  if (failures(failed.task) >= config_.max_failures) return "";

  constexpr std::size_t max_listed = 3;
  Description elsewhere;
  for (const auto& [task, count] : failures_ | std::views::take(max_listed)) {
    if (task == failed.task) continue;
    elsewhere += about_value(task) + fmt::format("\n  it has failed {} in {}",
                                                 count_of(count, "time"), to_string(task));
  }

  return describe(
             "the coordinator reports that {} has failed, but the user's function has failed {} in "
             "that task, and `max_failures` is {}",
             to_string(failed.task), count_of(failures(failed.task), "time"),
             config_.max_failures) +
         about_value(failed.task) + cite("6b.7").as(FailureKind::safety) + elsewhere;
}

}  // namespace octet::mapreduce::grader
