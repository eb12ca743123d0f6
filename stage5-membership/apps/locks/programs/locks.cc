// Demo in which workers append to a shared file under a lock from your service, ZooKeeper or etcd.
// The program re-executes itself to run the workers and your service's servers.
#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <asio/co_spawn.hpp>
#include <asio/signal_set.hpp>
#include <csignal>
#include <string>
#include <string_view>
#include <thread>

#include "locks/lock_table.h"
#include "runtime/resp/redis_client.h"
#include "runtime/support/exit_status.h"
#include "runtime/support/run_main.h"
#include "runtime/tcp/process.h"
#include "runtime/tcp/spawn.h"
#include "stage5-membership/apps/locks/lock_server.h"
#include "stage5-membership/apps/locks/scenario.h"

namespace {

using namespace octet;
using namespace octet::locks;
using namespace octet::locks::demo;

/// Runs one lock server, combining your Raft from part 5c with your lock table from part 5f.
int serve(int argc, char** argv) {
  const auto make = [](NodeId, const std::vector<NodeId>& servers) {
    return raft::make_server({.servers = servers});
  };
  const auto parse = [](std::string_view) { return std::optional<Bytes>(); };
  const auto open_port = [](asio::io_context& io, const asio::ip::tcp::endpoint& listen,
                            tcp::Runner& runner) {
    return std::make_shared<LockServer>(io, listen, runner,
                                        std::make_unique<SavedTableOf<LockTable>>());
  };

  tcp::Program program{"octet locks", make, parse, open_port};
  program.replacement = tcp::copy_the_leader;
  return tcp::run_process(argc, argv, program);
}

struct WorkerOptions {
  std::string name;
  std::string service;
  Ports servers;
  std::uint16_t file = 0;  // the port of the SharedFile
};

void append_under_lock(LockService& locks, resp::RedisClient& file, const std::string& name) {
  while (true) {
    const std::string token = std::to_string(locks.acquire(lock_name));
    std::this_thread::sleep_for(std::chrono::milliseconds(200));  // simulated work
    if (!locks.is_valid()) throw SessionExpired("the lease has expired");
    const std::string last = file.ask({"LAST", name, token});
    if (last.starts_with("REFUSED")) throw SessionExpired(last);
    file.ask({"APPEND", std::to_string(std::stoi(last) + 1), name, token});
    locks.release(lock_name);
  }
}

/// Appends lines to the file until the process is killed.
[[noreturn]] void work(const WorkerOptions& options) {
  resp::RedisClient file(options.file);
  while (true) {
    try {
      const auto locks = connect(options.service, options.servers);
      append_under_lock(*locks, file, options.name);
    } catch (const SessionExpired&) {
      continue;  // we might have lost the lock; start over with a new session
    }
  }
}

/// Acquires the lock and holds it until the process is killed (used by `./lab bench 5`).
[[noreturn]] void hold(const WorkerOptions& options) {
  const auto locks = connect(options.service, options.servers);
  locks->acquire(lock_name);
  fmt::print("holds the lock\n");
  std::fflush(stdout);
  while (true) pause();
}

/// Returns whether the outcome was as expected: a correct file with fencing, or a corrupt one
/// without.
bool run(const std::string& service, bool has_fence) {
  asio::io_context io(1);
  asio::signal_set stop(io, SIGINT, SIGTERM);
  stop.async_wait([&](asio::error_code, int) { io.stop(); });

  Scenario scenario(io, service, std::filesystem::read_symlink("/proc/self/exe"), has_fence);
  bool is_over = false;
  const auto end = [&](std::exception_ptr error) {
    tcp::rethrow(error);
    is_over = true;
    io.stop();
  };

  asio::co_spawn(io, [&] { return scenario.run(); }, end);
  io.run();
  return !is_over || scenario.check() == has_fence;
}

}  // namespace

int main(int argc, char** argv) try {
  if (argc > 1 && std::string_view(argv[1]) == "server") return serve(argc - 1, argv + 1);

  CLI::App app("Run workers that share a lock, then kill a lock server and pause a worker.");
  WorkerOptions worker;
  bool has_no_fence = false;
  app.add_option("--service", worker.service, "octet (yours), zookeeper or etcd")
      ->default_val("octet")
      ->check(CLI::IsMember({"octet", "zookeeper", "etcd"}));
  app.add_flag("--no-fence", has_no_fence, "Accept writes without checking tokens");

  // Internal subcommands for child processes, which the empty group hides from --help.
  for (const char* const role : {"worker", "hold"}) {
    CLI::App* const process = app.add_subcommand(role)->group("");
    process->add_option("--name", worker.name);
    process->add_option("--service", worker.service);
    process->add_option("--servers", worker.servers);
    process->add_option("--file", worker.file);
  }

  if (const auto status = octet::parse_command_line(app, argc, argv)) return *status;
  std::signal(SIGPIPE, SIG_IGN);  // a broken connection should fail the call, not the process
  if (app.got_subcommand("worker")) work(worker);
  if (app.got_subcommand("hold")) hold(worker);
  return run(worker.service, !has_no_fence) ? 0 : 1;
} catch (const std::exception& error) {
  fmt::print(stderr, "{}\n", error.what());
  return octet::exit_status::after(error);
}
