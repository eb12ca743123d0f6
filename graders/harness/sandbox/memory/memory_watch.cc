#include "graders/harness/sandbox/memory/memory_watch.h"

#include <fmt/format.h>

#include <fstream>

#include "graders/harness/kernel/proc.h"

namespace octet::grading {

bool has_used_more_memory(pid_t process, std::size_t max_bytes) {
  if (bytes_of(process, "status", "VmHWM") > max_bytes) return true;

  // Tests start workers and servers from their main thread. living_children() would be too slow,
  // since it scans every process of the machine.
  std::ifstream children(fmt::format("/proc/{0}/task/{0}/children", process));
  for (pid_t child = 0; children >> child;) {
    if (has_used_more_memory(child, max_bytes)) return true;
  }
  return false;
}

}  // namespace octet::grading
