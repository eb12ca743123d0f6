#include "stage8-capstone/apps/postgres/layout.h"

#include <grp.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <random>
#include <sstream>
#include <stdexcept>
#include <system_error>

#include "runtime/parse.h"
#include "runtime/read_file.h"
#include "runtime/storage/disk_error.h"
#include "runtime/storage/file_format.h"
#include "runtime/storage/replace_file.h"

namespace octet::service::app::postgres {
namespace {

namespace fs = std::filesystem;

const passwd& postgres_user() {
  const passwd* const user = getpwnam("postgres");
  if (user == nullptr) throw std::runtime_error("there is no user \"postgres\"");
  return *user;
}

void check(int result, const char* attempt) {
  if (result != 0) throw std::system_error(errno, std::generic_category(), attempt);
}

bool is_world_searchable(fs::path folder) {
  for (; folder.has_relative_path(); folder = folder.parent_path()) {
    if ((fs::status(folder).permissions() & fs::perms::others_exec) == fs::perms::none) {
      return false;
    }
  }
  return true;
}

/// Returns "" if the file doesn't exist.
std::string first_word(const fs::path& file) {
  std::string word;
  if (exists(file)) std::istringstream(read_file(file)) >> word;
  return word;
}

bool has_databases(const Layout& layout) {
  for (std::uint32_t id = 1; id <= Layout::servers; ++id) {
    if (exists(layout.folder / layout.name_of(id))) return true;
  }
  return false;
}

std::string random_password() {
  std::random_device random;
  std::string text;
  for (int i = 0; i < 4; ++i) text += std::to_string(random());
  return text;
}

}  // namespace

void Layout::prepare(const fs::path& data) {
  if (program("postgres").empty()) {
    throw std::runtime_error(
        "PostgreSQL is missing; install it: sudo tools/without-servers apt-get install postgresql");
  }

  const bool is_root = geteuid() == 0;
  create_folder(data);
  folder = fs::absolute(data) / "postgres";
  if (is_root && !is_world_searchable(fs::absolute(data))) {
    folder = fs::path(postgres_user().pw_dir) / "octet";
  }
  claim_folder(folder, {.name = "postgres", .version = 1});
  fs::permissions(folder, fs::perms::owner_all);

  // Once there are databases, we must not guess: every server but the primary discards its data.
  if (!has_databases(*this)) {
    if (password().empty())
      replace_file(folder / "password", random_password() + "\n", private_file);
    if (first_word(folder / "primary").empty()) set_primary(1);
  }
  if (password().empty()) throw DiskError((folder / "password").string() + " is missing or empty");
  primary();

  if (!is_root) return;
  const auto change_owner = [&](const fs::path& file) {
    check(lchown(file.c_str(), postgres_user().pw_uid, postgres_user().pw_gid),
          "cannot give a database file to the user postgres");
  };
  change_owner(folder);
  for (const auto& entry : fs::recursive_directory_iterator(folder)) change_owner(entry.path());
}

std::string Layout::password() const {
  return first_word(folder / "password");
}

NodeId Layout::primary() const {
  const fs::path file = folder / "primary";
  const std::uint32_t id = to_integer<std::uint32_t>(first_word(file)).value_or(0);
  if (id >= 1 && id <= servers) return id;

  throw DiskError(file.string() +
                  " doesn't name the primary; write the number of the server with "
                  "the latest data into it (1 to 3), or delete its folder to start over");
}

void Layout::set_primary(NodeId server) const {
  replace_file(folder / "primary", std::to_string(server.value) + "\n", private_file);
}

void drop_privileges() {
  if (geteuid() == 0) {
    const passwd& user = postgres_user();
    check(initgroups(user.pw_name, user.pw_gid), "cannot join the groups of the user postgres");
    check(setgid(user.pw_gid), "cannot switch to the group of the user postgres");
    check(setuid(user.pw_uid), "cannot switch to the user postgres");
  }
  prctl(PR_SET_PDEATHSIG, SIGINT);  // must come after setuid(), which clears this setting
}

fs::path program(const std::string& name, const fs::path& versions) {
  fs::path newest;
  int newest_version = 0;
  std::error_code missing;
  for (const fs::directory_entry& entry : fs::directory_iterator(versions, missing)) {
    const int version = std::atoi(entry.path().filename().c_str());
    const fs::path file = entry.path() / "bin" / name;
    if (version <= newest_version || !fs::exists(file)) continue;
    newest_version = version;
    newest = file;
  }
  return newest;
}

}  // namespace octet::service::app::postgres
