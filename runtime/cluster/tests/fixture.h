#pragma once

#include <asio/io_context.hpp>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/cluster/cluster.h"
#include "runtime/temporary_folder.h"

namespace octet::cluster {

/// Runs a cluster for a test, which types commands and reads the output. The cluster has its own
/// folder for records, and free ports.
class Fixture {
 public:
  /// `setup` has no folder and no ports yet. If it has a port for Redis clients, the port is
  /// replaced.
  explicit Fixture(Setup setup, hosts::Network* network = nullptr);

  bool type(std::string_view line) { return cluster_->execute(line); }

  /// wait_for_line() waits for this line, and wait_for_text() for a line that contains these words.
  /// Earlier lines are dropped. False after a minute, which means that something is wrong.
  bool wait_for_line(const std::string& line);
  bool wait_for_text(const std::string& words);

  /// Waits until the node is ready.
  void restart(const std::string& who);

  bool has_failed() const { return cluster_->has_failed(); }
  const Setup& setup() const { return setup_; }

 private:
  bool wait_for(const std::function<bool(const std::string&)>& matches);

  TemporaryFolder folder_;
  asio::io_context io_{1};
  Setup setup_;
  std::vector<std::string> lines_;
  std::unique_ptr<Cluster> cluster_;
};

}  // namespace octet::cluster
