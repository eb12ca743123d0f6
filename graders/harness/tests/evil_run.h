#pragma once

#include <sys/types.h>

#include <filesystem>
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "runtime/process/child_process.h"
#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"

namespace octet::grading {

struct TemporaryFolder : octet::TemporaryFolder {
  std::string file(const std::string& name) const { return (path() / name).string(); }
};

/// The tests in a file of --json, by name.
std::map<std::string, nlohmann::json> tests_in(const std::string& file);

/// Waits until the condition holds, for as long as a busy machine may need. False if it does not.
bool eventually(const std::function<bool()>& condition);

/// Runs the tested grader as a program. A mark in the environment identifies all processes that it
/// starts.
class EvilRun {
 public:
  explicit EvilRun(const std::vector<std::string>& arguments,
                   const std::string& grader = GRADER_UNDER_TEST);
  ~EvilRun();  // kills all its remaining processes

  pid_t process() const { return process_.pid(); }
  /// The exit status, or the negative number of the signal that killed it.
  int wait();
  std::string out() const { return try_read_file(folder_.file("out")).value_or(""); }
  std::string err() const { return try_read_file(folder_.file("err")).value_or(""); }

  /// Whether temporary files of this run exist.
  bool left_files() const;

  /// All living processes of this run, even those that left its process tree.
  std::vector<pid_t> processes() const;
  /// Returns when a test process is running, or when no more will start.
  void wait_for_test_process() const;
  /// Waits until all processes of this run have ended. False if they do not.
  bool wait_until_gone() const;

 private:
  TemporaryFolder folder_;
  std::string mark_;
  ChildProcess process_;
};

}  // namespace octet::grading
