#include "tools/shared/jail/permissions.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <string>
#include <system_error>
#include <vector>

namespace octet::jail {
namespace {

namespace fs = std::filesystem;
using fs::perms;

/// Whether `user` can traverse every ancestor of `path`.
bool is_reachable(const fs::path& path, unsigned user) {
  const fs::path parent = path.parent_path();
  if (parent == path) return true;
  struct stat info{};
  if (stat(parent.c_str(), &info) != 0) return false;
  const bool is_open =
      (info.st_mode & S_IXOTH) != 0 || ((info.st_mode & S_IXGRP) != 0 && info.st_gid == user);
  return is_open && is_reachable(parent, user);
}

/// Allows `user` to traverse a private temporary folder without opening it to anyone else.
void allow_traversal(unsigned user, const fs::path& folder) {
  if (!is_reachable(folder, user) || is_reachable(folder / ".", user)) return;
  if (chown(folder.c_str(), static_cast<uid_t>(-1), user) == 0) {
    fs::permissions(folder, perms::group_exec, fs::perm_options::add);
  }
}

template <class Action>
void for_each_file(const fs::path& path, const Action& action) {
  if (!fs::exists(path)) return;
  action(path);
  if (!fs::is_directory(path)) return;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(path)) {
    if (!entry.is_symlink()) action(entry.path());
  }
}

void make_world_readable(const fs::path& path) {
  const perms owners = fs::status(path).permissions();
  const bool can_run = (owners & perms::owner_exec) != perms::none;
  fs::permissions(path, perms::others_read | (can_run ? perms::others_exec : perms::none),
                  fs::perm_options::add);
}

}  // namespace

bool grant_access(unsigned user, const Jail& jail) {
  std::vector<std::string> all = jail.readable;
  all.insert(all.end(), jail.writable.begin(), jail.writable.end());
  all.push_back(jail.folder + "/.");
  for (const fs::path path : jail.writable) allow_traversal(user, path.parent_path());

  const bool is_open =
      std::ranges::all_of(all, [=](const fs::path& path) { return is_reachable(path, user); });
  if (!is_open && !jail.writable.empty()) return false;

  for (const std::string& path : jail.readable) for_each_file(path, make_world_readable);
  for (const std::string& path : jail.writable) {
    for_each_file(path, [&](const fs::path& file) {
      const bool is_done = lchown(file.c_str(), user, user) == 0;
      if (is_done || errno == ENOENT) return;  // deleted by a concurrent compiler
      throw std::system_error(errno, std::generic_category(), "chown " + file.string());
    });
  }
  return is_open;
}

}  // namespace octet::jail
