#pragma once

#include <CLI/CLI.hpp>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <functional>
#include <optional>
#include <string>

#include "runtime/support/exit_status.h"

namespace octet {

/// Makes every unsigned option of `app`, and its --seed, reject numbers that don't fit in 64 bits.
/// CLI11 would silently turn both -1 and 10^20 into 2^64 - 1. Call this after adding the options.
inline void check_unsigned_options(CLI::App& app) {
  const auto check = [](const std::string& text) -> std::string {
    errno = 0;
    static_cast<void>(std::strtoull(text.c_str(), nullptr, 0));
    if (errno != ERANGE && text.find('-') == std::string::npos) return "";
    return text + " is not a whole number from 0 to 2^64 - 1";
  };

  for (CLI::Option* const option : app.get_options()) {
    const bool is_unsigned = option->get_type_name().starts_with("UINT");
    if (is_unsigned || option->check_lname("seed")) option->check(check);
  }
}

/// Parses the command line into the options of `app`. If the program has to end instead of running,
/// prints the help or the error and returns the exit status.
inline std::optional<int> parse_command_line(CLI::App& app, int argc, char** argv) try {
  check_unsigned_options(app);
  app.parse(argc, argv);
  return std::nullopt;
} catch (const CLI::ParseError& error) {
  return app.exit(error) == 0 ? exit_status::success : exit_status::invalid_input;
}

/// Parses the command line, calls `work`, and returns the exit status for main(). Prints any error.
inline int run_main(CLI::App& app, int argc, char** argv, const std::function<void()>& work) try {
  if (const std::optional<int> status = parse_command_line(app, argc, argv)) return *status;
  work();
  return exit_status::success;
} catch (const std::exception& error) {
  std::fprintf(stderr, "%s\n", exit_status::cause_of(error));
  return exit_status::after(error);
}

}  // namespace octet
