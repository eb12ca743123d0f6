#include "graders/harness/kernel/proc.h"

#include <fmt/format.h>
#include <sys/fsuid.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <filesystem>
#include <string_view>

#include "runtime/read_file.h"

namespace octet::grading {
namespace {

/// Returns the rest of the line that starts with "field:".
std::string_view value(std::string_view text, std::string_view field) {
  std::size_t at = 0;
  while (at < text.size()) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    std::string_view line = text.substr(at, end - at);
    at = end + 1;
    if (!line.starts_with(field) || line.substr(field.size(), 1) != ":") continue;

    line.remove_prefix(field.size() + 1);
    line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
    return line;
  }
  return {};
}

std::uint64_t number(std::string_view text) {
  std::uint64_t result = 0;
  std::from_chars(text.data(), text.data() + text.size(), result);
  return result;
}

/// Lists the numeric entries of a /proc directory in ascending order.
std::vector<int> numbers_in(const std::string& folder) {
  std::vector<int> found;
  std::error_code gone;
  std::filesystem::directory_iterator entry(folder, gone);
  for (; !gone && entry != std::filesystem::directory_iterator(); entry.increment(gone)) {
    found.push_back(std::atoi(entry->path().filename().c_str()));
  }
  std::sort(found.begin(), found.end());
  return found;
}

/// Parses "(seconds, nanoseconds)", which is zero for a disarmed timer.
std::chrono::nanoseconds time_left(std::string_view text) {
  if (text.empty()) return {};
  const std::size_t comma = std::min(text.find(", "), text.size() - 1);
  return std::chrono::seconds(number(text.substr(1))) +
         std::chrono::nanoseconds(number(text.substr(comma + 2)));
}

constexpr std::uint64_t exiting = 0x4;  // PF_EXITING of the kernel

/// Extracts a thread's flags from "id (name) state parent group session terminal group flags ...".
std::uint64_t flags(std::string_view stat) {
  constexpr int spaces_before = 7;  // counted after the name, which can contain spaces
  std::size_t at = stat.rfind(')');
  for (int space = 0; space < spaces_before && at != std::string_view::npos; ++space) {
    at = stat.find(' ', at + 1);
  }
  return at == std::string_view::npos ? 0 : number(stat.substr(at + 1));
}

/// Temporarily switches this thread's filesystem user to the owner of a process, because most
/// containers don't allow even root to inspect other users' processes.
class ActAsOwner {
 public:
  explicit ActAsOwner(pid_t pid) {
    prctl(PR_GET_PDEATHSIG, &parent_death_signal_);
    struct stat owned{};
    if (geteuid() != 0 || stat(fmt::format("/proc/{}", pid).c_str(), &owned) != 0) return;
    setfsgid(owned.st_gid);
    setfsuid(owned.st_uid);
  }
  ~ActAsOwner() {
    setfsuid(geteuid());
    setfsgid(getegid());
    prctl(PR_SET_PDEATHSIG, parent_death_signal_);  // cleared by changing the user
  }
  ActAsOwner(const ActAsOwner&) = delete;
  ActAsOwner& operator=(const ActAsOwner&) = delete;

 private:
  int parent_death_signal_ = 0;
};

std::string descriptors(pid_t pid) {
  return fmt::format("/proc/{}/fd", pid);
}

/// Returns the process's descriptors that refer to `file`.
std::vector<int> descriptors_to(pid_t pid, const std::string& file) {
  const ActAsOwner as_owner(pid);
  std::vector<int> found = numbers_in(descriptors(pid));
  std::erase_if(found, [&](int descriptor) {
    std::error_code gone;
    const std::string link = fmt::format("{}/{}", descriptors(pid), descriptor);
    return std::filesystem::read_symlink(link, gone) != file;
  });
  return found;
}

}  // namespace

std::vector<ThreadState> threads_of(pid_t pid) {
  std::vector<ThreadState> threads;
  for (const int id : numbers_in(fmt::format("/proc/{}/task", pid))) {
    const std::string status =
        try_read_file(fmt::format("/proc/{}/task/{}/status", pid, id)).value_or("");
    const std::string_view state = value(status, "State");
    threads.push_back({.id = id,
                       .state = state.empty() ? '?' : state.front(),
                       .switches = number(value(status, "voluntary_ctxt_switches")) +
                                   number(value(status, "nonvoluntary_ctxt_switches"))});
  }
  return threads;
}

bool is_exiting(pid_t pid) {
  return std::ranges::all_of(numbers_in(fmt::format("/proc/{}/task", pid)), [&](int id) {
    const std::string stat =
        try_read_file(fmt::format("/proc/{}/task/{}/stat", pid, id)).value_or("");
    return (flags(stat) & exiting) != 0;
  });
}

std::chrono::nanoseconds cpu_time_of(pid_t pid) {
  clockid_t clock = {};
  timespec used = {};
  if (clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &used) != 0) return {};
  return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

std::vector<int> timerfds_of(pid_t pid) {
  return descriptors_to(pid, "anon_inode:[timerfd]");
}

bool timer_due(pid_t pid, std::chrono::nanoseconds within) {
  const std::vector<int> timers = timerfds_of(pid);
  const ActAsOwner as_owner(pid);
  for (const int descriptor : timers) {
    const std::string info =
        try_read_file(fmt::format("/proc/{}/fdinfo/{}", pid, descriptor)).value_or("");
    const auto left = time_left(value(info, "it_value"));
    if (left > std::chrono::nanoseconds(0) && left < within) return true;
  }
  return false;
}

std::vector<int> descriptors_of(pid_t pid) {
  const ActAsOwner as_owner(pid);
  return numbers_in(descriptors(pid));
}

void close_from(int first) {
  for (const int descriptor : numbers_in("/proc/self/fd")) {
    if (descriptor >= first) close(descriptor);
  }
}

bool has_socket(pid_t pid, std::uint32_t inode) {
  return !descriptors_to(pid, fmt::format("socket:[{}]", inode)).empty();
}

std::size_t bytes_of(pid_t pid, const char* file, const char* field) {
  const std::string text = try_read_file(fmt::format("/proc/{}/{}", pid, file)).value_or("");
  return number(value(text, field)) * 1024;
}

}  // namespace octet::grading
