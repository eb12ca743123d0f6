#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <chrono>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/service/dashboard/crowd.h"
#include "stage8-capstone/apps/service/dashboard/scraper.h"
#include "stage8-capstone/apps/service/fleet/helper_process.h"

namespace octet::service::app {

namespace books {
struct Report;
}

/// Closes the books: gathers what the crowd was told, the provider's ledger, the store's seats and
/// the collectors' logs into one file, and runs the student's MapReduce on it (main.cc).
class Books {
 public:
  Books(asio::io_context& io, const Fleet& fleet, Scraper& scraper, const Crowd& crowd)
      : io_(io), fleet_(fleet), scraper_(scraper), crowd_(crowd) {}

  bool is_running() const { return state_.at("isRunning") == true; }

  /// Runs a job in which every task takes an extra `task_time`. Throws SolutionError if the
  /// student's code is at fault, and another std::runtime_error if a source can't be read or the
  /// job fails. No other job may be running.
  asio::awaitable<books::Report> reconcile(std::chrono::milliseconds task_time);

  /// Starts a job that is slow enough to watch, or returns false if one is running or the service
  /// lacks the pieces for it.
  bool close();

  /// Kills one of the job's workers, or returns false if the job has none yet.
  bool kill_worker();

  /// Discards the latest result. No job may be running.
  void clear();

  /// Returns "isRunning", the job's "progress" so far, and eventually a "report" or a "problem".
  const nlohmann::json& state() const { return state_; }

  /// Returns the stage whose crash is that "problem", if it is one.
  std::optional<int> crashed_stage() const { return crashed_stage_; }

  /// Returns an SVG picture of the finished job's attempts, if there is one.
  std::optional<std::string> timeline() const;

  /// The lines that the collectors have returned for the latest job, with duplicates.
  const std::string& logs() const { return logs_; }

 private:
  asio::awaitable<std::string> gather_input();
  asio::awaitable<nlohmann::json> fetch_ledger();
  asio::awaitable<std::string> gather_logs();
  asio::awaitable<void> run_job(const std::string& input, std::chrono::milliseconds task_time);
  void begin();

  asio::io_context& io_;
  const Fleet& fleet_;
  Scraper& scraper_;
  const Crowd& crowd_;

  std::optional<TemporaryFolder> folder_;  // of the latest job
  HelperProcess job_{io_, "the job (6a, 6b)"};
  bool has_workers_ = false;
  std::optional<int> crashed_stage_;
  std::string logs_;
  nlohmann::json state_ = {{"isRunning", false}};
};

}  // namespace octet::service::app
