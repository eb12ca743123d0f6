#pragma once

#include <cstdio>
#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/process/subprocess.h"
#include "tools/shared/project/project.h"

/// Advice for users whose browser runs on another machine. These functions print to stderr, and
/// only in an ssh session.
namespace octet::lab {

/// Prints the command that copies `page` to the user's computer.
inline void suggest_scp(const std::filesystem::path& page) {
  std::fflush(stdout);
  run({find_project().root() / "tools/ssh-advice", "--file", page});
}

/// Prints the command that forwards `ports` from the user's computer to this machine.
inline void suggest_ssh_tunnel(const std::vector<int>& ports) {
  Command command = {find_project().root() / "tools/ssh-advice", "--ports"};
  for (const int port : ports) command.push_back(std::to_string(port));
  run(command);
}

}  // namespace octet::lab
