#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "tools/shared/console/errors.h"
#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/project.h"

/// The subcommands of ./lab, one file each in tools/student/subcommands/. A program has those that
/// it links. To add one:
///
///   1. Define a Subcommand in tools/student/subcommands/NAME.cc. One function declares the
///      options, and another runs once they are parsed. The latter returns the exit status, or
///      throws UsageError (status 2) or Failure (status 1) with one line of text.
///   2. Declare its program and its libraries with add_subcommand() in this folder's
///   CMakeLists.txt.
///   3. Describe it and its options in tools/help/NAME.txt, and list it in tools/help/lab.txt.
///   4. List packages that only this subcommand needs in tools/packages/NAME.txt, and call
///      install_packages().
namespace octet::lab {

using Action = std::function<int()>;

using Define = std::function<Action(CLI::App& options, const Project& project)>;

/// Registry of the linked subcommands, keyed by name.
inline std::map<std::string, Define>& subcommands() {
  static std::map<std::string, Define> all;
  return all;
}

struct Subcommand {
  template <class Options, class Run>
  Subcommand(const char* name, void (*define)(CLI::App&, Options&), Run run) {
    subcommands()[name] = [define, run](CLI::App& app, const Project& project) -> Action {
      const auto options = std::make_shared<Options>();
      define(app, *options);
      return [run, project, options] { return run(project, *options); };
    };
  }
};

/// Declares --reference, which selects our solution.
inline void add_reference_flag(CLI::App& options, SolutionKind& kind) {
  options.add_flag_callback("--reference", [&kind] { kind = SolutionKind::reference; });
}

/// Declares --drill, which selects the stage's open drill. Call it after declaring the options that
/// it excludes.
inline CLI::Option* add_drill_flag(CLI::App& options, SolutionKind& kind) {
  return options.add_flag_callback("--drill", [&kind] { kind = SolutionKind::drill; })
      ->excludes("--reference", "--on-reference");
}

/// Declares a pass-through option, which is appended to `words` for another program to interpret.
inline CLI::Option* add_forwarded_option(CLI::App& options, const char* name, Command& words) {
  const auto add = [name, &words](const std::vector<std::string>& values) {
    for (const std::string& value : values) words.insert(words.end(), {name, value});
  };
  return options.add_option_function<std::vector<std::string>>(name, add)->allow_extra_args(false);
}

/// `./lab` without a subcommand: prints the stages with their points, and the next step.
int show_status(const Project& project);

}  // namespace octet::lab
