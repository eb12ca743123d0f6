#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <chrono>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/crash/crash.h"
#include "runtime/process/fleet.h"
#include "runtime/text/untrusted_text.h"

namespace octet::service::app {

/// A failure that only a bug in the solution can explain, as opposed to a slow or broken machine.
class SolutionError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// A crash in one of the solution's files.
struct SolutionCrash : SolutionError {
  SolutionCrash(const std::string& subject, const Crash& cause)
      : SolutionError(subject + " has failed: " + printable_line(to_string(cause))), crash(cause) {}

  Crash crash;
};

/// Runs a program to completion on behalf of the dashboard, which can thus survive whatever the
/// student's code does in it. The program reports by printing one JSON object per line.
class HelperProcess {
 public:
  using OnMessage = std::function<void(const nlohmann::json&)>;

  /// `title` is the subject of error messages, such as "the job (6a, 6b)".
  HelperProcess(asio::io_context& io, std::string title) : io_(io), title_(std::move(title)) {}

  /// Throws SolutionCrash if the program crashes in one of the solution's files, and
  /// std::runtime_error if it fails in any other way or exceeds `timeout`.
  asio::awaitable<void> run(std::vector<std::string> command, std::chrono::seconds timeout,
                            OnMessage on_message);

  /// Returns false if the program isn't running.
  bool signal(int number);

 private:
  asio::io_context& io_;
  std::string title_;
  octet::Fleet process_;
};

}  // namespace octet::service::app
