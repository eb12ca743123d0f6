#include "graders/harness/kernel/process_tree.h"

#include <dirent.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <fstream>
#include <memory>
#include <string>

#include "graders/harness/kernel/proc.h"

namespace octet::grading {
namespace {

struct Status {
  pid_t parent = 0;
  char state = 'X';
};

/// Reads the state and parent from /proc/PID/stat. We search for the last ')' because these fields
/// follow the program's name, which is in parentheses and can contain any character.
Status status_of(const std::string& process) {
  std::ifstream file("/proc/" + process + "/stat");
  std::string text;
  std::getline(file, text, '\0');

  // The name is followed by ") S 123", where S is the state and 123 is the parent.
  const std::size_t end_of_name = text.rfind(')');
  const std::size_t state_at = end_of_name + 2;
  const std::size_t parent_at = end_of_name + 4;
  if (end_of_name == std::string::npos || parent_at > text.size()) return {};
  return {.parent = static_cast<pid_t>(std::strtol(text.c_str() + parent_at, nullptr, 10)),
          .state = text[state_at]};
}

/// Whether a SIGKILL is pending, for example because the parent has exited.
bool is_killed(const std::string& process) {
  std::ifstream file("/proc/" + process + "/status");
  std::string name;
  std::uint64_t signals = 0;
  while (file >> name) {
    if (name == "SigPnd:" && file >> std::hex >> signals) break;
  }
  return (signals >> (SIGKILL - 1) & 1) != 0;
}

std::string children_file(const std::string& process, const std::string& thread) {
  return "/proc/" + process + "/task/" + thread + "/children";
}

/// Returns false when in doubt, since some kernels don't list children.
bool has_no_children(pid_t parent) {
  const std::string process = std::to_string(parent);
  const std::unique_ptr<DIR, int (*)(DIR*)> threads(opendir(("/proc/" + process + "/task").c_str()),
                                                    &closedir);
  while (const dirent* const thread = threads ? readdir(threads.get()) : nullptr) {
    if (thread->d_name[0] == '.') continue;
    std::ifstream file(children_file(process, thread->d_name));
    if (!file || file.peek() != std::ifstream::traits_type::eof()) return false;
  }
  return threads != nullptr;
}

}  // namespace

std::vector<pid_t> living_children(pid_t parent) {
  std::vector<pid_t> children;
  if (has_no_children(parent)) return children;  // avoids a slow scan of all processes

  const std::unique_ptr<DIR, int (*)(DIR*)> proc(opendir("/proc"), &closedir);
  while (const dirent* const entry = proc ? readdir(proc.get()) : nullptr) {
    const pid_t process = static_cast<pid_t>(std::strtol(entry->d_name, nullptr, 10));
    if (process <= 0) continue;

    const Status status = status_of(entry->d_name);
    const bool dead = status.state == 'Z' || status.state == 'X';
    // Check in this order, because a killed process dequeues the signal before starting to exit.
    if (status.parent != parent || dead || is_killed(entry->d_name) || is_exiting(process))
      continue;
    children.push_back(process);
  }
  return children;
}

pid_t first_child(pid_t parent) {
  const std::string process = std::to_string(parent);
  std::ifstream file(children_file(process, process));
  if (!file) {  // not available on all kernels
    const std::vector<pid_t> children = living_children(parent);
    return children.empty() ? 0 : children.front();
  }

  for (pid_t child = 0; file >> child;) {
    if (status_of(std::to_string(child)).state != 'Z') return child;
  }
  return 0;
}

std::chrono::nanoseconds waited_for_cpu(pid_t process) {
  std::ifstream file("/proc/" + std::to_string(process) + "/schedstat");
  std::uint64_t ran = 0;
  std::int64_t waited = 0;
  file >> ran >> waited;

  std::chrono::nanoseconds sum(waited);
  for (const pid_t child : living_children(process)) sum += waited_for_cpu(child);
  return sum;
}

bool is_asleep(pid_t process) {
  return status_of(std::to_string(process)).state == 'S';
}

bool is_paused(pid_t process) {
  return status_of(std::to_string(process)).state == 'T';
}

void kill_descendants() {
  // Orphans are reparented to us, so waitpid() won't fail until every descendant is dead.
  for (;;) {
    for (const pid_t child : living_children(getpid())) kill(child, SIGKILL);
    if (waitpid(-1, nullptr, 0) < 0) return;
  }
}

}  // namespace octet::grading
