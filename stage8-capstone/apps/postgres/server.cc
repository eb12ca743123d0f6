#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <system_error>
#include <thread>
#include <vector>

#include "runtime/process/child_process.h"
#include "runtime/storage/replace_file.h"
#include "stage8-capstone/apps/postgres/processes.h"

namespace octet::service::app::postgres {
namespace {

namespace fs = std::filesystem;

bool run(const std::vector<std::string>& command) {
  return ChildProcess(Launch{.command = command}).wait() == ExitStatus{};
}

/// Allows any local user to access the database "notes", whereas the superuser needs the password
/// that only the folder's owner can read.
constexpr const char* access_rules =
    "host notes notes 127.0.0.1/32 trust\n"
    "host all postgres 127.0.0.1/32 scram-sha-256\n"
    "host replication postgres 127.0.0.1/32 scram-sha-256\n";

constexpr const char* create_database =
    "printf 'create role notes login\ncreate database notes owner notes\n' |"
    "\"$0\" --single -D \"$1\" postgres";

bool create(const Layout& layout, const fs::path& data) {
  const bool is_made =
      run({program("initdb"), "--pgdata", data, "--username=postgres", "--encoding=UTF8",
           "--locale=C.UTF-8", "--auth=scram-sha-256", "--pwfile", layout.folder / "password"});
  if (!is_made) return false;

  replace_file(data / "pg_hba.conf", access_rules);
  return run({"sh", "-c", create_database, program("postgres"), data});
}

bool copy(const Layout& layout, const fs::path& data) {
  return run({program("pg_basebackup"), "--host=127.0.0.1",
              "--port=" + std::to_string(layout.port_of(layout.primary())), "--username=postgres",
              "--pgdata", data, "--write-recovery-conf", "--checkpoint=fast"});
}

/// Builds the data directory under a temporary name, so that a failure cannot leave it half
/// initialized.
bool make_data(const Layout& layout, NodeId server, const fs::path& data) {
  const fs::path temporary = data.string() + ".new";
  fs::remove_all(temporary);
  const bool is_made =
      layout.primary() == server ? create(layout, temporary) : copy(layout, temporary);
  if (!is_made) return false;
  fs::remove_all(data);
  fs::rename(temporary, data);
  flush_folder_of(data);
  return true;
}

/// Returns the command that starts PostgreSQL. With the setting "ANY 1", a write is acknowledged
/// once it is on the primary and one replica, which together form a majority.
std::vector<std::string> server_command(const Layout& layout, NodeId server, const fs::path& data) {
  return {program("postgres"),
          "-D",
          data,
          "-p",
          std::to_string(layout.port_of(server)),
          "-clisten_addresses=127.0.0.1",
          "-cunix_socket_directories=",
          "-csynchronous_standby_names=ANY 1 (*)",
          "-chot_standby_feedback=on",
          "-cclient_connection_check_interval=1s",
          "-cwal_keep_size=256MB"};
}

}  // namespace

void exec_server(const Layout& layout, NodeId server) {
  drop_privileges();
  fs::current_path("/");
  setenv("PGPASSWORD", layout.password().c_str(), 1);

  const fs::path data = layout.folder / layout.name_of(server);
  const int log = open((data.string() + ".log").c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
  if (log < 0 || dup2(log, STDOUT_FILENO) < 0 || dup2(log, STDERR_FILENO) < 0) {
    throw std::system_error(errno, std::generic_category(),
                            "cannot write to " + data.string() + ".log");
  }

  // Only the primary keeps its data. Any other server starts from a fresh copy of the primary.
  while (!(layout.primary() == server && fs::exists(data)) && !make_data(layout, server, data)) {
    if (layout.primary() == server)
      throw std::runtime_error("initdb failed to create the database");
    std::this_thread::sleep_for(std::chrono::milliseconds(300));  // wait for the primary to start
  }

  std::vector<std::string> command = server_command(layout, server, data);
  std::vector<char*> arguments;
  for (std::string& word : command) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  execv(arguments[0], arguments.data());
  throw std::system_error(errno, std::generic_category(), "cannot start postgres");
}

}  // namespace octet::service::app::postgres
