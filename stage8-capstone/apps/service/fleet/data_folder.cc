#include "stage8-capstone/apps/service/fleet/data_folder.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "runtime/parse.h"
#include "runtime/read_file.h"
#include "runtime/storage/file_format.h"
#include "runtime/storage/replace_file.h"

namespace octet::service::app {
namespace {

constexpr const char* hall_key_file = "hall";

/// Files that the old layout keeps at the top of the data folder, and that belong in a subfolder.
struct Relocation {
  std::vector<std::string> names;
  std::filesystem::path target;
  std::vector<std::filesystem::path> newer_data;  // any of these shows the current layout in use
};

void claim_data(const std::filesystem::path& data) {
  claim_folder(data, {.name = "service", .version = 1});
}

/// Gathers the files under a temporary name first, so that the target appears atomically and the
/// next start can finish a move that was interrupted.
void relocate(const std::filesystem::path& data, Relocation move) {
  const std::filesystem::path staging = data / "moving";
  std::erase_if(move.names, [&](const std::string& name) { return !exists(data / name); });
  if (move.names.empty() && !exists(staging)) return;

  std::erase_if(move.newer_data, [](const std::filesystem::path& path) { return !exists(path); });
  if (!move.newer_data.empty()) {
    const std::vector<std::string> newer(move.newer_data.begin(), move.newer_data.end());
    fmt::print(stderr,
               "{} also holds data of Octet 5.2, which isn't in use. To return to it, stop the "
               "service and delete the newer data: {}\n",
               data.string(), fmt::join(newer, ", "));
    return;
  }

  create_folder(staging);
  for (const std::string& name : move.names) {
    rename(data / name, staging / name);
    flush_folder_of(staging / name);
  }

  create_folder(move.target.parent_path());
  rename(staging, move.target);
  flush_folder_of(move.target);
  flush_folder_of(staging);
}

}  // namespace

void open_data_folder(const FleetConfig& config) {
  claim_data(config.data);
  if (config.database != "postgres") return;

  std::vector<std::string> names = {"password", "primary"};
  for (const std::string server : {"database-1", "database-2", "database-3"}) {
    names.insert(names.end(), {server, server + ".log"});
  }

  // The user "postgres" has to pass through the folder, which is private in the old layout. A
  // ledger or logs mean that newer databases exist, even if they are in that user's home.
  const std::filesystem::path target = config.data / "postgres";
  const bool is_untouched = exists(config.data / "password") && !exists(config.ledger());
  if (is_untouched) {
    using std::filesystem::perms;
    permissions(config.data, perms::group_exec | perms::others_exec,
                std::filesystem::perm_options::add);
  }
  relocate(config.data, {names, target, {target, config.ledger(), config.logs()}});
}

void open_volume(const FleetConfig& config, const Server& server) {
  if (std::ranges::contains(server.command, "--ledger")) claim_data(config.data);

  const auto option = std::ranges::find(server.command, "--data");
  if (option == server.command.end()) return;

  claim_data(config.data);
  const std::filesystem::path target = *std::next(option);
  relocate(config.data, {.names = {"records", "records.old", "disk-ids", "first-members"},
                         .target = target,
                         .newer_data = {target}});
}

std::uint32_t hall_key_in(const std::filesystem::path& folder) {
  const std::filesystem::path file = folder / hall_key_file;
  if (const auto key = to_integer<std::uint32_t>(try_read_file(file).value_or(""))) return *key;

  const std::uint32_t key = std::random_device()();
  replace_file(file, std::to_string(key));
  return key;
}

void forget_hall_key(const std::filesystem::path& folder) {
  std::filesystem::remove(folder / hall_key_file);
}

}  // namespace octet::service::app
