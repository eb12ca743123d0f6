#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/project/project.h"
#include "tools/testing/check.h"

/// The project's own tests, in suites: what ./lab test runs.
namespace octet::selftest {

struct Request {
  const lab::Project& project;
  std::vector<lab::StageFolder> stages;
  std::vector<std::string> parts = {};  // that the command line selects; empty: all
  std::vector<std::string> verbs;       // that ./lab has
  int seeds = 0;                        // how many; 0 leaves it to the suite
  std::uint64_t first_seed = 1;
  std::string only;         // variants or pages whose names contain this
  std::string json;         // file for the results of the mutants
  bool every_test = false;  // grade variants with all tests of the stage
  bool quick = false;       // leave out what only who asks for a suite waits for

  bool has_part(const std::string& id) const {
    return parts.empty() || std::ranges::count(parts, id) > 0;
  }
};

/// Tells how far it is on stderr and what it found, beyond its checks, on stdout.
/// Throws lab::Failure when it cannot be run at all.
struct Suite {
  enum class Runs { always, with_all, on_request };

  std::string_view name;
  std::string_view summary;
  Runs runs = Runs::always;
  bool needs_reference = false;  // of a stage; a released tree has none
  Checks (*run)(const Request& request) = nullptr;
};

/// In the order in which they run.
std::span<const Suite> suites();

Checks check_units(const Request& request);
Checks check_grades(const Request& request);
Checks check_repeats(const Request& request);
Checks check_tours(const Request& request);
Checks check_mutants(const Request& request);
Checks check_designs(const Request& request);
Checks check_holes(const Request& request);
Checks check_class(const Request& request);
Checks check_attacks(const Request& request);
Checks check_fuzz(const Request& request);
Checks check_format(const Request& request);
Checks check_docs(const Request& request);
Checks check_commands(const Request& request);
Checks check_asan(const Request& request);
Checks check_tsan(const Request& request);
Checks check_lint(const Request& request);
Checks check_view(const Request& request);
Checks check_service(const Request& request);
Checks check_editor(const Request& request);
Checks check_release(const Request& request);
Checks check_debian(const Request& request);

}  // namespace octet::selftest
