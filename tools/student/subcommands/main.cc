#include <fmt/format.h>

#include <algorithm>
#include <exception>
#include <string>
#include <vector>

#include "runtime/read_file.h"
#include "tools/shared/system/files.h"
#include "tools/shared/system/janitor.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

/// Prints tools/help/NAME.txt, as the launcher does without a build. Throws Failure if the file
/// does not describe exactly these options.
int show_help(const std::string& name, const CLI::App& options) {
  const std::string file = "tools/help/" + name + ".txt";
  const std::string text = read_file(find_project().root() / file);

  for (const CLI::Option* const option : options.get_options()) {
    if (text.find(option->get_name()) != std::string::npos) continue;
    throw Failure(fmt::format("add {} to {}", option->get_name(), file));
  }

  for (const std::string& line : lines_of(text)) {
    if (!line.starts_with("  --")) continue;
    const std::string option = line.substr(2, line.find(' ', 2) - 2);
    if (options.get_option_no_throw(option) != nullptr) continue;
    throw Failure(fmt::format("remove {} from {}", option, file));
  }

  fmt::print("{}", text);
  return 0;
}

int run_one(const std::string& name, std::vector<std::string> arguments) {
  if (!subcommands().contains(name)) {
    throw UsageError(fmt::format("there is no subcommand \"{}\"; ./lab --help lists them", name));
  }

  CLI::App options;
  const Action action = subcommands().at(name)(options, find_project());
  std::ranges::reverse(arguments);  // CLI11 expects them in reverse order
  try {
    options.parse(std::move(arguments));
  } catch (const CLI::CallForHelp&) {
    return show_help(name, options);
  } catch (const CLI::ParseError& error) {
    throw UsageError(fmt::format("{} (./lab {} --help)", error.what(), name));
  }
  return action();
}

int run_command_line(const std::vector<std::string>& arguments) {
  if (arguments.empty()) return show_status(find_project());
  if (arguments[0] == "--help") return show_help("lab", CLI::App());
  return run_one(arguments[0], {arguments.begin() + 1, arguments.end()});
}

}  // namespace
}  // namespace octet::lab

int main(int argc, char** argv) {
  octet::lab::start_janitor();
  try {
    return octet::lab::run_command_line({argv + 1, argv + argc});
  } catch (const octet::lab::UsageError& error) {
    fmt::print(stderr, "lab: {}\n", error.what());
    return 2;
  } catch (const octet::lab::NoResult& fault) {
    fmt::print(stderr, "lab: no result: {} (./lab doctor)\n", fault.what());
    return octet::lab::NoResult::exit_status;
  } catch (const std::exception& error) {
    fmt::print(stderr, "lab: {}\n", error.what());
    return 1;
  }
}
