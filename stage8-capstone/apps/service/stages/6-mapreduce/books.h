#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "runtime/process/fleet.h"
#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/service/dashboard/scraper.h"

namespace octet::service::app {

/// Closes the books: gathers the collectors' logs and the provider's ledger into one file, and runs
/// the student's MapReduce on it (main.cc).
class Books {
 public:
  Books(asio::io_context& io, const Fleet& fleet, Scraper& scraper)
      : io_(io), fleet_(fleet), scraper_(scraper) {}

  /// Starts a job, or returns false if one is running or the service lacks the pieces for it.
  bool close();

  /// Kills one of the job's workers, or returns false if the job has none yet.
  bool kill_worker();

  /// Returns "isRunning", the job's "progress" so far, and eventually a "report" or a "problem".
  const nlohmann::json& state() const { return state_; }

  /// Returns an SVG picture of the finished job's attempts, if there is one.
  std::optional<std::string> timeline() const;

 private:
  asio::awaitable<void> run_job();
  asio::awaitable<std::string> gather_input();
  asio::awaitable<std::string> gather_logs();
  void on_line(const std::string& line);

  asio::io_context& io_;
  const Fleet& fleet_;
  Scraper& scraper_;

  std::optional<TemporaryFolder> folder_;  // of the latest job
  octet::Fleet process_;
  bool has_workers_ = false;
  bool has_ended_ = false;
  std::string error_;  // the most telling line that the job has printed, other than JSON
  nlohmann::json state_ = {{"isRunning", false}};
};

}  // namespace octet::service::app
