#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <memory>
#include <span>
#include <string_view>

#include "tools/project/errors.h"
#include "tools/project/project.h"
#include "tools/project/subprocess.h"

/// The subcommands of ./lab, one file each in tools/subcommands/. To add one:
///
///   1. tools/subcommands/NAME.cc defines NAME_subcommand(). It declares its options and returns
///      the action to run after they are read. The action returns the exit status, or throws
///      UsageError (status 2) or Failure (status 1) with one line of text.
///   2. Declare it below and add it to the table in subcommands.cc.
///   3. Describe it and its options in tools/help/NAME.txt, and list it in tools/help/lab.txt.
///   4. Add the file to tools/CMakeLists.txt: to lab_subcommands, or to lab_staff and staff.cc if
///      students do not need the subcommand. List packages that only this subcommand needs in
///      tools/packages/NAME.txt; the launcher installs them.
namespace octet::lab {

using Action = std::function<int()>;

struct Subcommand {
  std::string_view name;
  Action (*define)(CLI::App& options, const Project& project);
};

std::span<const Subcommand> subcommands();

Action bench_subcommand(CLI::App& options, const Project& project);
Action certificates_subcommand(CLI::App& options, const Project& project);
Action chaos_subcommand(CLI::App& options, const Project& project);
Action check_history_subcommand(CLI::App& options, const Project& project);
Action cluster_subcommand(CLI::App& options, const Project& project);
Action compare_subcommand(CLI::App& options, const Project& project);
Action grade_class_subcommand(CLI::App& options, const Project& project);
Action grade_subcommand(CLI::App& options, const Project& project);
Action hint_subcommand(CLI::App& options, const Project& project);
Action hosts_subcommand(CLI::App& options, const Project& project);
Action plan_subcommand(CLI::App& options, const Project& project);
Action release_subcommand(CLI::App& options, const Project& project);
Action replay_subcommand(CLI::App& options, const Project& project);
Action run_subcommand(CLI::App& options, const Project& project);
Action test_subcommand(CLI::App& options, const Project& project);
Action up_subcommand(CLI::App& options, const Project& project);
Action view_subcommand(CLI::App& options, const Project& project);

/// Declares an option that the subcommand only passes on to another program. Adds it to `words`.
inline CLI::Option* add_forwarded_option(CLI::App& options, const char* name, Command& words) {
  const auto add = [name, &words](const std::vector<std::string>& values) {
    for (const std::string& value : values) words.insert(words.end(), {name, value});
  };
  return options.add_option_function<std::vector<std::string>>(name, add)->allow_extra_args(false);
}

/// `./lab` without a subcommand: prints the stages with their points, and the next step.
int show_status(const Project& project);

}  // namespace octet::lab
