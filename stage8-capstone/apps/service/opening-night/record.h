#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "stage8-capstone/apps/service/opening-night/plan.h"
#include "stage8-capstone/apps/service/stages/6-mapreduce/report.h"
#include "stage8-capstone/apps/service/stages/jobs.h"

namespace octet::service::app::night {

/// Everything that we have observed during one night, from which its verdict and receipt follow.
struct Record {
  struct Incident {
    Millis begin{};
    Millis end{};
    std::string description;  // "paused server-2"
    bool is_in_store = false;
    bool is_whole_tier = false;
  };

  /// The crowd's experience during one second.
  struct Sample {
    Millis time{};
    double offered = 0;  // requests per second
    double goodput = 0;
    std::size_t confirmed = 0;  // orders so far
  };

  std::string command;  // see NightOptions
  std::uint64_t seed = 0;
  Millis length{};
  std::int64_t opened_us = 0;  // by the wall clock, in microseconds since 1970
  std::vector<StageJob> stages;

  std::vector<Incident> incidents;
  std::vector<Sample> samples;

  std::size_t visitors_due = 0;
  std::size_t visitors_missed = 0;  // whom the machine was too slow to send
  std::size_t orders = 0;
  std::size_t answered_during_faults = 0;
  std::size_t unanswered = 0;  // even after the faults had healed

  std::set<std::string> mistakes;   // failures for which the solution is certainly to blame
  std::set<std::string> obstacles;  // failures that the machine might have caused

  std::optional<books::Report> report;
  std::string logs;  // the input of that report
};

}  // namespace octet::service::app::night
