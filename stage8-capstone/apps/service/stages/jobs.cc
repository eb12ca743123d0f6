#include "stage8-capstone/apps/service/stages/jobs.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "stage8-capstone/apps/service/stages/probes.h"

namespace octet::service::app {
namespace {

constexpr int store_stage = 4;
constexpr int last_stage = 8;

/// The stages whose code is linked into this program. For the others, only ./lab up 8 tells us
/// whether the student has begun them.
constexpr std::array probed_stages = {2, 3, 8};

constexpr std::array<StageJob, last_stage> all_jobs = {{
    {1, "Sockets", "1a", "collect the logs", "servers keep no logs"},
    {2, "Clocks", "2a", "order the records", "log records have only wall-clock times"},
    {3, "Hash ring", "3a, 8a", "keeps visitors in place", "frontends take turns"},
    {4, "Raft", "4a to 4d", "stores the seats", "no seat can be sold"},
    {5, "SWIM", "5b", "finds the frontends", "balancers ask the dashboard for frontends"},
    {6, "MapReduce", "6a, 6b", "closes the books", "the books can't be closed"},
    {7, "CRDTs", "7a, 7b", "count the audience", "nobody counts the audience"},
    {8, "Box office", "8k", "sells the seats", "pages have no seat map"},
}};

/// Whether the service has something to run for each stage, even if that code crashes.
std::map<int, bool> available_stages(const FleetConfig& config) {
  const Pieces& pieces = config.pieces;
  return {{1, !pieces.collector.empty()},
          {2, !is_unwritten(clock_part.failure())},
          {3, !is_unwritten(failure_of(Algorithm::bounded_hash))},
          {4, true},
          {5, !pieces.membership.empty()},
          {6, !pieces.books.empty()},
          {7, !pieces.audience.empty()},
          {8, !is_unwritten(box_office_part.failure())}};
}

}  // namespace

std::vector<StageJob> stage_jobs(const FleetConfig& config) {
  const std::map<int, bool> is_available = available_stages(config);

  std::vector<StageJob> jobs(all_jobs.begin(), all_jobs.end());
  for (StageJob& job : jobs) {
    if (job.stage == store_stage && config.database != "store") {
      job.origin = Origin::unused;
    } else if (!is_available.at(job.stage) || config.missing_stages.contains(job.stage)) {
      job.origin = Origin::missing;
    } else if (config.borrowed_stages.contains(job.stage)) {
      job.origin = Origin::borrowed;
    } else if (!config.starts_servers && !std::ranges::contains(probed_stages, job.stage)) {
      job.origin = Origin::unknown;
    }
  }
  return jobs;
}

std::string_view name_of(Origin origin) {
  constexpr std::array<std::string_view, 5> names = {"yours", "borrowed", "missing", "unknown",
                                                     "unused"};
  return names.at(static_cast<std::size_t>(origin));
}

void print_stages(const FleetConfig& config) {
  const std::vector<StageJob> jobs = stage_jobs(config);
  const auto is_own = [](const StageJob& job) { return job.origin == Origin::yours; };
  if (std::ranges::all_of(jobs, is_own)) fmt::print("All eight stages are yours.\n");

  for (const StageJob& job : jobs) {
    if (job.origin != Origin::missing || job.stage == last_stage) continue;
    fmt::print("without stage {} ({}), {}\n", job.stage, job.parts, job.degradation);
  }
}

}  // namespace octet::service::app
