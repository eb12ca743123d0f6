#include "tools/shared/jail/landlock.h"

#include <fcntl.h>
#include <linux/landlock.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <cstdint>
#include <cstdlib>
#include <system_error>

#include "runtime/descriptor.h"
#include "tools/shared/jail/isolation.h"

namespace octet::jail {
namespace {

void expect_success(bool has_succeeded) {
  if (!has_succeeded) throw std::system_error(errno, std::generic_category(), "landlock");
}

constexpr std::uint64_t to_read = LANDLOCK_ACCESS_FS_READ_FILE;
// Right to move or link files between folders, which every Landlock ruleset denies by default.
constexpr std::uint64_t to_move = LANDLOCK_ACCESS_FS_REFER;

std::vector<std::string> readable_paths(const Jail& jail, const Command& command) {
  std::vector<std::string> paths = system_paths();
  paths.insert(paths.end(), {"/dev/null", "/dev/urandom", "/dev/random", "/proc"});
  paths.insert(paths.end(), jail.readable.begin(), jail.readable.end());
  if (command.front().starts_with('/')) paths.push_back(command.front());
  return paths;
}

std::vector<std::string> writable_folders(const Jail& jail) {
  std::vector<std::string> folders = jail.writable;
  if (!jail.shares_files) return folders;
  folders.emplace_back("/tmp");
  if (const char* const shared = std::getenv("TMPDIR")) folders.emplace_back(shared);
  return folders;
}

void allow(const Descriptor& rules, std::uint64_t access, const std::string& path) {
  const Descriptor opened(open(path.c_str(), O_PATH | O_CLOEXEC));
  if (!opened.is_open()) return;
  const landlock_path_beneath_attr rule{access, opened.number()};
  expect_success(
      syscall(SYS_landlock_add_rule, rules.number(), LANDLOCK_RULE_PATH_BENEATH, &rule, 0) == 0);
}

}  // namespace

bool has_landlock() {
  return syscall(SYS_landlock_create_ruleset, nullptr, 0, LANDLOCK_CREATE_RULESET_VERSION) >= 2;
}

void hide_other_files(const Jail& jail, const Command& command) {
  landlock_ruleset_attr restricted{};
  restricted.handled_access_fs = to_read | to_move;
  const Descriptor rules(
      static_cast<int>(syscall(SYS_landlock_create_ruleset, &restricted, sizeof restricted, 0)));
  expect_success(rules.is_open());

  for (const std::string& path : readable_paths(jail, command)) allow(rules, to_read, path);
  for (const std::string& path : writable_folders(jail)) allow(rules, to_read | to_move, path);
  expect_success(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
                 syscall(SYS_landlock_restrict_self, rules.number(), 0) == 0);
}

}  // namespace octet::jail
