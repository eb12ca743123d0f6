#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/project.h"

namespace octet::selftest {

/// The unit of work of ./lab test: usually one check of one part.
struct Task {
  std::string name;                      // "mutants.4a"
  lab::Command command = {};             // the exit status determines the verdict
  std::set<std::string> labels = {};     // cmake/tests.cmake lists them
  std::vector<std::string> builds = {};  // targets to build first
  std::vector<std::string> reads = {};   // what can affect its verdict; see InputGraph::closure()
  double cost = 5;                       // in seconds, very roughly
  bool is_serial = false;
  bool has_fixed_ports = false;  // needs a network namespace, or else has to run alone
  bool is_background = false;    // builds nothing and runs at low priority, alongside any task

  /// Returns true if `word` is a label of this task or a glob matching the name, such as "asan.4*".
  bool matches(const std::string& word) const;
};

/// The exit status of a task that could not check everything on this machine.
constexpr int skipped_status = 77;

/// Returns the folder whose task lints `file`. Both paths are relative to `root`. Files that may be
/// in the same unity group get the same task, so that we parse their headers only once.
std::filesystem::path lint_folder_of(const std::filesystem::path& root,
                                     const std::filesystem::path& file);

/// The tests that CMake has registered, plus a task for each page that shows commands and for each
/// folder to lint. Throws lab::Failure if the tree isn't configured.
std::vector<Task> list_tasks(const lab::Project& project);

}  // namespace octet::selftest
