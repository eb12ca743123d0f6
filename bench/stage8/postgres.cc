// Measures short and long PostgreSQL reads directly, through PgBouncer and through our balancer.
#include <fmt/format.h>
#include <unistd.h>

#include <chrono>
#include <cmath>
#include <cstdint>
#include <filesystem>
#include <map>
#include <regex>
#include <stdexcept>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "bench/interrupt.h"
#include "bench/process.h"
#include "bench/program.h"
#include "bench/samples.h"
#include "bench/stage8/table.h"
#include "runtime/process/child_process.h"
#include "runtime/process/fleet.h"
#include "runtime/process/ports.h"
#include "runtime/temporary_folder.h"
#include "runtime/terminal/text_table.h"

namespace octet::bench {
namespace {

constexpr std::uint16_t port = 18'140;  // our balancer; the servers use 18,151 to 18,153
constexpr std::uint16_t primary_port = port + 11;

/// Returns the command that runs PgBouncer in transaction pooling mode.
std::vector<std::string> bouncer(const TemporaryFolder& scratch, std::uint16_t listens_at) {
  const std::string config = fmt::format(
      "[databases]\n"
      "* = host=127.0.0.1 port={} user=notes dbname=notes\n"
      "[pgbouncer]\n"
      "listen_addr = 127.0.0.1\n"
      "listen_port = {}\n"
      "unix_socket_dir =\n"
      "auth_type = any\n"
      "pool_mode = transaction\n"
      "default_pool_size = 20\n"
      "max_client_conn = 2000\n",
      primary_port, listens_at);
  std::vector<std::string> command = {"/usr/sbin/pgbouncer",
                                      write_file(scratch.path() / "bouncer.ini", config)};
  if (geteuid() == 0) command.insert(command.begin() + 1, {"-u", "postgres"});
  return command;
}

std::vector<std::string> client(const std::string& program, std::uint16_t to) {
  return {program, "--host=127.0.0.1", "--username=notes", "--port=" + std::to_string(to)};
}

/// Endpoint through which clients can reach the database.
struct System {
  std::string name;
  std::uint16_t port;
};

/// Runs a PostgreSQL primary with two replicas and pgbench's tables (100,000 accounts). PgBouncer
/// sits in front of the primary and our balancer in front of all three servers, each using 20
/// connections per server. The destructor stops all processes and removes their files.
class PostgresSystems {
 public:
  /// `service` is the program postgres_service.cc of stage 8. Throws std::runtime_error if a
  /// program is missing or fails.
  explicit PostgresSystems(const std::string& service)
      : all_({{"primary", primary_port}, {"pgbouncer", free_port()}, {"octet", port}}) {
    // PostgreSQL won't run as root, so we have to make the folder accessible to another user.
    std::filesystem::permissions(folder(), std::filesystem::perms(0755));

    processes_.start("PostgreSQL", {service, "databases", "--data", scratch_.path(), "--port",
                                    std::to_string(port)});
    processes_.start("pgbouncer", bouncer(scratch_, all_[1].port));
    for (const System& system : all_) processes_.wait_for(system.port);
    fill();
  }

  ~PostgresSystems() { processes_.stop("PostgreSQL"); }
  PostgresSystems(const PostgresSystems&) = delete;
  PostgresSystems& operator=(const PostgresSystems&) = delete;

  const std::vector<System>& all() const { return all_; }

  /// Returns a temporary folder for pgbench scripts.
  const std::filesystem::path& folder() const { return scratch_.path(); }

 private:
  /// Creates the tables through our balancer, which waits for the primary, and then waits for both
  /// replicas to connect.
  void fill() {
    std::vector<std::string> command = client("pgbench", port);
    command.insert(command.end(), {"--initialize", "--quiet", "notes"});
    output_of(command);

    command = client("psql", primary_port);
    command.insert(command.end(), {"-Atc", "select count(*) from pg_stat_replication", "notes"});
    while (output_of(command) != "2\n") {
      stop_if_interrupted();
      std::this_thread::sleep_for(std::chrono::milliseconds(200));
    }
  }

  TemporaryFolder scratch_;
  Fleet processes_;
  std::vector<System> all_;
};

/// Runs pgbench and returns the output, even on failure.
std::string pgbench(const System& system, const std::vector<std::string>& options) {
  Launch launch{.command = client("pgbench", system.port),
                .output = Launch::Output::pipe,
                .errors = Launch::Output::pipe};
  launch.command.insert(launch.command.end(), options.begin(), options.end());
  launch.command.insert(launch.command.end(), {"--no-vacuum", "notes"});

  ChildProcess process(launch);
  std::string output;
  while (const auto line = process.read_line()) output += *line + "\n";
  process.wait();
  stop_if_interrupted();
  return output;
}

struct Throughput {
  std::vector<double> transactions;  // per second
  std::string refusal;               // the server's error if it rejects this many clients
};

void measure(const System& system, int clients, double seconds, Throughput& speeds) {
  const std::string output = pgbench(system, {"--select-only", fmt::format("--client={}", clients),
                                              fmt::format("--time={:.0f}", std::ceil(seconds))});
  std::smatch found;
  if (std::regex_search(output, found, std::regex("FATAL: +(.*)"))) {
    speeds.refusal = found[1];
  } else if (std::regex_search(output, found, std::regex("tps = ([0-9.]+)"))) {
    speeds.transactions.push_back(std::stod(found[1]));
  } else {
    throw std::runtime_error("pgbench failed: " + output);
  }
}

void add_row(TextTable& table, int clients, const std::string& name, const Throughput& speeds,
             const Throughput& bouncer) {
  if (!speeds.refusal.empty()) {
    table.add("\t{}\t{}\t{}\t{}\n", clients, name, "refused", speeds.refusal);
    return;
  }
  const Summary relative = ratio(speeds.transactions, bouncer.transactions);
  table.add("\t{}\t{}\t{:.0f}\t{}\n", clients, name, summarize(speeds.transactions).median,
            as_text(relative));
}

constexpr int analysis_clients = 500;
constexpr const char* analysis =
    "select aid % 10 as region, count(*), avg(aid), variance(aid) from pgbench_accounts "
    "group by region;\n";

struct Runs {
  std::vector<double> seconds;
  std::vector<double> answered;
};

/// With --connect, clients connect individually, so one rejected connection won't abort the run.
void measure_analysis(const System& system, const std::string& file, Runs& runs) {
  const auto begin = std::chrono::steady_clock::now();
  const std::string output =
      pgbench(system, {"--connect", "--transactions=1", "--jobs=50", "--file=" + file,
                       fmt::format("--client={}", analysis_clients)});
  const std::chrono::duration<double> time = std::chrono::steady_clock::now() - begin;

  std::smatch found;
  if (!std::regex_search(output, found, std::regex("actually processed: ([0-9]+)"))) {
    throw std::runtime_error("pgbench failed: " + output);
  }
  runs.seconds.push_back(time.count());
  runs.answered.push_back(std::stod(found[1]));
}

}  // namespace

std::string compare_poolers(const Stage8& options) {
  const PostgresSystems systems(options.postgres_service);

  std::map<std::pair<int, std::string>, Throughput> all;
  for (int round = 1; round <= options.rounds; ++round) {
    for (const int clients : options.clients) {
      for (const System& system : systems.all()) {
        fmt::print(stderr, "round {} of {}, {} clients, {}\n", round, options.rounds, clients,
                   system.name);
        measure(system, clients, options.seconds, all[{clients, system.name}]);
      }
    }
  }

  TextTable table;
  table.add(
      "\nshort reads on PostgreSQL\n\tclients\t\ttransactions/s\tbeside pgbouncer, median (min to "
      "max)\n");
  for (const int clients : options.clients) {
    for (const System& system : systems.all()) {
      add_row(table, clients, system.name, all[{clients, system.name}],
              all[{clients, "pgbouncer"}]);
    }
  }
  table.print();
  print_analysis_link("stage8-capstone");
  return {};
}

std::string analyse_in_parallel(const Stage8& options) {
  const PostgresSystems systems(options.postgres_service);
  const std::string file = write_file(systems.folder() / "analysis.sql", analysis);

  std::map<std::string, Runs> all;
  for (int round = 1; round <= options.rounds; ++round) {
    for (const System& system : systems.all()) {
      fmt::print(stderr, "round {} of {}, {}\n", round, options.rounds, system.name);
      measure_analysis(system, file, all[system.name]);
    }
  }

  fmt::print("\n{} clients, each with one statement that reads 100,000 rows\n", analysis_clients);
  TextTable table;
  table.add("\t\tanswered\trefused\tseconds\tbeside pgbouncer, median (min to max)\n");
  for (const System& system : systems.all()) {
    const Runs& runs = all[system.name];
    const double answered = summarize(runs.answered).median;
    const Summary relative = ratio(runs.seconds, all["pgbouncer"].seconds);
    table.add("\t{}\t{:.0f}\t{:.0f}\t{:.1f}\t{}\n", system.name, answered,
              analysis_clients - answered, summarize(runs.seconds).median, as_text(relative));
  }
  table.print();
  return {};
}

}  // namespace octet::bench
