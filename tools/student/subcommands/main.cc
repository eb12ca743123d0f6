#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <string>
#include <vector>

#include "runtime/read_file.h"
#include "runtime/support/run_main.h"
#include "tools/shared/files/files.h"
#include "tools/student/subcommands/janitor.h"
#include "tools/student/subcommands/subcommand.h"

namespace octet::lab {
namespace {

/// Prints tools/help/NAME.txt, as the launcher does without a build. Throws Failure if the file
/// does not describe exactly these options.
int show_help(const std::string& name, const CLI::App& options) {
  const std::string file = "tools/help/" + name + ".txt";
  const std::string text = read_file(find_project().root() / file);

  for (const CLI::Option* const option : options.get_options()) {
    if (text.contains(option->get_name())) continue;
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
  check_unsigned_options(options);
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

/// Throws NoResult if some of our output was lost, as happens when it goes to a full disk.
void check_output() {
  if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0) return;
  throw NoResult("cannot write the output; is the disk full?");
}

/// Prints the error and returns the exit status. This allocates no memory, and works even if stderr
/// is on a full disk.
int report(const std::exception& error) {
  if (dynamic_cast<const NoResult*>(&error) != nullptr || exit_status::is_machine_fault(error)) {
    std::fprintf(stderr, "lab: no result: %s (./lab doctor)\n", exit_status::cause_of(error));
    return exit_status::no_result;
  }

  std::fprintf(stderr, "lab: %s\n", error.what());
  const bool is_usage_error = dynamic_cast<const UsageError*>(&error) != nullptr;
  return is_usage_error ? exit_status::invalid_input : exit_status::failure;
}

/// Reports a machine fault that never reaches main() because it struck in a thread or a destructor.
/// The destructor of a JSON value, for example, allocates memory.
void report_fatal_machine_faults() {
  static std::terminate_handler usual_handler = nullptr;
  usual_handler = std::set_terminate([] {
    try {
      if (const std::exception_ptr error = std::current_exception()) std::rethrow_exception(error);
    } catch (const std::exception& error) {
      if (exit_status::is_machine_fault(error)) std::_Exit(report(error));
    }
    usual_handler();
  });
}

}  // namespace
}  // namespace octet::lab

int main(int argc, char** argv) {
  octet::lab::start_janitor();
  octet::lab::report_fatal_machine_faults();
  try {
    const int status = octet::lab::run_command_line({argv + 1, argv + argc});
    octet::lab::check_output();
    return status;
  } catch (const std::exception& error) {
    return octet::lab::report(error);
  }
}
