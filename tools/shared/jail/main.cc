#include <CLI/CLI.hpp>
#include <exception>
#include <print>
#include <type_traits>

#include "tools/shared/jail/entrance.h"
#include "tools/shared/jail/guard.h"
#include "tools/shared/jail/options.h"

// octet_jail OPTIONS -- COMMAND runs a command in a jail, by re-executing itself inside the jail
// with --guard.

int main(int argc, char** argv) {
  using namespace octet::jail;
  CLI::App app("Runs a command in a jail.", "octet_jail");
  Jail jail;
  ChildOptions child;
  Command command;

  for_each_option(jail, [&](const char* name, auto& field, const char* help) {
    if constexpr (std::is_same_v<decltype(field), bool&>) {
      app.add_flag(name, field, help);
    } else {
      app.add_option(name, field, help)->allow_extra_args(false);
    }
  });

  app.add_option("--guard", child.supervisor_socket)->group("");
  app.add_option("--user", child.user)->group("");
  app.add_flag("--landlock", child.uses_landlock)->group("");
  app.add_option("COMMAND", command, "The command, after --")->required();
  CLI11_PARSE(app, argc, argv);

  try {
    if (child.supervisor_socket >= 0) exec_jailed(child, jail, command);
    return supervise(command, jail);
  } catch (const std::exception& problem) {
    std::print(stderr, "jail: {}\n", problem.what());
    return 125;
  }
}
