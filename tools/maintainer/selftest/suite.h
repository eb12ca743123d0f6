#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/maintainer/selftest/check.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/lessons/runs.h"
#include "tools/shared/project/project.h"

/// The self-test suites run by ./lab test.
namespace octet::selftest {

/// The options of ./lab test that suites read.
struct Settings {
  int seeds = 0;  // how many seeds each test gets; 0 leaves that to the suite
  std::uint64_t first_seed = 1;
  std::string only;         // a regular expression that selects solutions, variants or files
  std::string json;         // file for the results of the mutants
  std::string sanitizer;    // sanitizer to build the reference with
  bool sealed = false;      // use sealed grading, as ./lab grade-class does
  bool gcc = false;         // compile the reference and its tests with GCC
  bool every_test = false;  // grade variants with all tests of the stage
  bool whole_part = false;  // grade mutants with all tests of their part
  bool general = false;     // report the share of mutants that general tests catch
  bool show = false;        // print what a student sees when a checkpoint or mutant fails
  bool rewrite = false;     // write generated files instead of comparing them

  bool operator==(const Settings&) const = default;
  bool is_ordinary() const { return sanitizer.empty() && !sealed && !gcc; }

  /// True if --only selects `name`.
  bool has_name(const std::string& name) const;
};

struct Request : Settings {
  const lab::Project& project;
  std::vector<lab::StageFolder> stages;
  std::vector<std::string> parts = {};  // selected parts; empty means all

  bool has_part(const std::string& id) const {
    return parts.empty() || std::ranges::contains(parts, id);
  }

  /// The selected parts of a stage, each with the runs that its lesson shows.
  std::vector<std::pair<lab::Part, lab::Runs>> runs_of(const lab::StageFolder& stage) const;

  /// Writes a generated file if --rewrite was given. Otherwise returns a problem if the file is
  /// stale, which recommends `./lab test WORDS --rewrite`.
  std::string update(const std::filesystem::path& file, const std::string& text,
                     const std::string& words) const;
};

/// A named group of checks. run() prints progress to stderr and additional reports to stdout, and
/// throws lab::Failure if the suite can't be run.
struct Suite {
  std::string_view name;
  std::string_view summary;
  /// Whether only one instance can run at a time, because it uses fixed files.
  bool is_exclusive = false;
  Checks (*run)(const Request& request) = nullptr;  // null if the name is only a CTest label
};

std::span<const Suite> suites();

/// A named, deferred check. The function reports failure by returning a message or throwing.
using Job = std::pair<std::string, std::function<std::string()>>;
Checks run_in_parallel(const std::vector<Job>& jobs);

Checks check_digests(const Request& request);
Checks check_grades(const Request& request);
Checks check_tours(const Request& request);
Checks check_figures(const Request& request);
Checks check_plots(const Request& request);
Checks check_puzzles(const Request& request);
Checks check_mutants(const Request& request);
Checks check_checkpoints(const Request& request);
Checks check_drills(const Request& request);
Checks check_template(const Request& request);
Checks check_designs(const Request& request);
Checks check_survivors(const Request& request);
Checks check_causes(const Request& request);
Checks check_class(const Request& request);
Checks check_attacks(const Request& request);
Checks check_format(const Request& request);
Checks check_docs(const Request& request);
Checks check_commands(const Request& request);
Checks check_lint(const Request& request);
Checks check_view(const Request& request);
Checks check_debian(const Request& request);

}  // namespace octet::selftest
