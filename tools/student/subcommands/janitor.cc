#include "tools/student/subcommands/janitor.h"

#include <fcntl.h>
#include <sys/socket.h>

#include <iostream>
#include <vector>

#include "runtime/temporary_folder.h"

namespace octet::lab {
namespace {

int janitor_socket = -1;

/// Reads folder paths from `input` until the lab program exits and closes it, and then removes
/// those folders. We retry the removal because compilers and graders might still be writing to
/// them.
[[noreturn]] void clean_up_at_end_of(int input) {
  dup2(input, STDIN_FILENO);
  closefrom(STDOUT_FILENO);  // don't delay EOF for readers of the lab program's output
  std::vector<std::string> folders;
  for (std::string folder; std::getline(std::cin, folder, '\0');) folders.push_back(folder);

  for (const std::string& folder : folders) {
    for (int attempt = 0; attempt < 10 && access(folder.c_str(), F_OK) == 0; ++attempt) {
      remove_by_force(folder);
    }
  }
  _exit(0);
}

}  // namespace

void start_janitor() {
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) return;

  // Double-fork into a new session, so that the janitor isn't our child and doesn't receive the
  // terminal's signals, such as Ctrl-C.
  const pid_t child = fork();
  if (child == 0 && setsid() >= 0 && fork() == 0) clean_up_at_end_of(ends[1]);
  if (child == 0) _exit(0);
  if (child > 0) waitpid(child, nullptr, 0);

  close(ends[1]);
  janitor_socket = ends[0];
  TemporaryFolder::on_made = [](const std::string& path) {
    send(janitor_socket, path.c_str(), path.size() + 1, MSG_NOSIGNAL);
  };
}

}  // namespace octet::lab
