// Backs up the store from snapshots_node.cc to a file, or restores such a file into a new cluster.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <random>

#include "runtime/net/options.h"
#include "runtime/resp/redis_client.h"
#include "runtime/storage/replace_file.h"
#include "runtime/support/exit_status.h"
#include "runtime/text/count_of.h"
#include "stage5-membership/apps/backup/backup_file.h"

namespace octet::backup::demo {
namespace {

namespace fs = std::filesystem;

std::runtime_error name_in_use(const fs::path& path) {
  return std::runtime_error(path.string() + " exists; choose a new name");
}

void write_exclusive(const fs::path& file, const Backup& backup) {
  if (!create_file(file, encode_backup(backup), private_file)) throw name_in_use(file);

  fmt::print("{} has {}, as of entry {}\n", file.string(), count_of(backup.values.size(), "key"),
             backup.index - Index{0});
}

void save(const net::Address& server, const fs::path& file) {
  const std::string reply = resp::RedisClient(server, std::chrono::minutes(1)).ask("BACKUP");
  if (!reply.starts_with(backup_header)) {
    throw std::runtime_error(
        fmt::format("{} did not return a backup: {:.100}", to_string(server), reply));
  }
  write_exclusive(file, decode_backup(reply, "the reply"));
}

void restore(const fs::path& file, const fs::path& folder) {
  Backup backup = read_backup(file);
  std::random_device random;
  backup.cluster = std::uniform_int_distribution<std::uint64_t>()(random);

  if (exists(folder)) throw name_in_use(folder);
  create_folder(folder);
  write_exclusive(folder / origin_name, backup);
}

}  // namespace
}  // namespace octet::backup::demo

int main(int argc, char** argv) try {
  CLI::App app("Back up or restore the store run by ./lab cluster 5 snapshots.");
  std::string file;
  std::string folder;
  octet::net::Address server = octet::net::loopback(7500);

  CLI::App* const save = app.add_subcommand("save", "Back up the running store to a new file");
  save->add_option("FILE", file)->required();
  octet::net::add_address(*save, "--server,--port", server,
                          "Redis port of any server; default: 7500");

  CLI::App* const restore = app.add_subcommand("restore", "Create a new cluster's data folder");
  restore->add_option("FILE", file)->required();
  restore->add_option("FOLDER", folder)->required();

  try {
    app.require_subcommand(1)->parse(argc, argv);
  } catch (const CLI::Success& help) {
    return app.exit(help);
  }

  if (*save) {
    octet::backup::demo::save(server, file);
  } else {
    octet::backup::demo::restore(file, folder);
  }
} catch (const CLI::ParseError& error) {
  fmt::print(stderr, "{}; usage: save FILE, or restore FILE FOLDER\n", error.what());
  return 2;
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return octet::exit_status::after(error);
}
