#include "stage6-mapreduce/apps/live/live.h"

#include <fmt/format.h>

#include <algorithm>
#include <any>
#include <asio/co_spawn.hpp>
#include <asio/signal_set.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <functional>
#include <optional>
#include <stdexcept>

#include "runtime/cluster/setup.h"
#include "runtime/codec/bytes.h"
#include "runtime/http/server.h"
#include "runtime/parse.h"
#include "runtime/process/fleet.h"
#include "runtime/process/ports.h"
#include "runtime/storage/file_disk.h"
#include "runtime/tcp/runner.h"
#include "runtime/tcp/spawn.h"
#include "runtime/temporary_folder.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage6-mapreduce/apps/kafka/controller.h"
#include "stage6-mapreduce/apps/live/state.h"

namespace octet::live {
namespace {

using namespace std::chrono_literals;

constexpr auto source_interval = 50ms;
constexpr auto checkpoint_interval = 500ms;
constexpr auto restart_delay = 3s;
constexpr char protocol[] = "octet topics";  // must match kafka_node.cc
constexpr std::uint32_t controller_id = 4;
constexpr std::uint32_t port_count = 11;

/// Assigns the ports that follow the page's port: first for Kafka clients, then for traffic among
/// the brokers and the controller, and finally for inspecting nodes.
cluster::Setup setup_of(const Options& options) {
  return {.program = options.broker,
          .data = options.folder,
          .nodes = broker_count,
          .spares = 1,  // reserves a node for the controller
          .first_port = static_cast<std::uint16_t>(options.port + 4),
          .serve = static_cast<std::uint16_t>(options.port + 1)};
}

void expect_free_ports(std::uint16_t first) {
  for (std::uint32_t i = 0; i < port_count; ++i) {
    const auto port = static_cast<std::uint16_t>(first + i);
    if (is_free(port)) continue;
    throw std::runtime_error(
        fmt::format("port {} is in use; set --port to the first of {} consecutive free ports", port,
                    port_count));
  }
}

/// We run the controller in this process so that the page can show the cluster map. Throws
/// std::runtime_error if a required port is in use.
tcp::Runner controller_of(asio::io_context& io, const Options& options) {
  expect_free_ports(options.port);
  const auto address_of = [setup = setup_of(options)](std::uint32_t id) {
    return cluster::address_of(setup, static_cast<int>(id));
  };
  tcp::RunnerOptions runner{
      .id = controller_id, .protocol = protocol, .listen = address_of(controller_id), .peers = {}};

  std::vector<NodeId> brokers;
  for (std::uint32_t broker = 1; broker <= broker_count; ++broker) {
    brokers.emplace_back(broker);
    runner.peers[broker] = address_of(broker);
  }

  return {io, runner, make_node(kafka::Controller(brokers)),
          std::make_unique<FileDisk>(options.folder + "/controller", protocol)};
}

Arrivals arrivals_of(const Options& options) {
  if (!options.input.empty()) return lines_of(options.input);
  return taxis(options.minutes, options.speed);
}

std::string worker_name(std::uint32_t number) {
  return fmt::format("worker-{}", number);
}

std::vector<std::string> worker_command(const Options& options, std::uint32_t number) {
  return {"/proc/self/exe", fmt::format("--worker={}", number),
          fmt::format("--port={}", options.port), fmt::format("--folder={}", options.folder)};
}

class Live {
 public:
  explicit Live(const Options& options)
      : options_(options),
        controller_(controller_of(io_, options)),
        source_(servers_of(options), arrivals_of(options), options.rate),
        job_(std::max(options.workers, 1U)),
        server_(io_, {asio::ip::address_v4::loopback(), options.port},
                [this](const http::Request& request) { return answer(request); }) {
    controller_.start();

    for (std::uint32_t broker = 1; broker <= broker_count; ++broker) {
      supervise(fmt::format("broker-{}", broker),
                cluster::command_of(setup_of(options), static_cast<int>(broker)),
                [] { return true; });
    }

    for (std::uint32_t worker = 1; worker <= partition_count; ++worker) {
      supervise(worker_name(worker), worker_command(options, worker),
                [this, worker] { return worker <= job_.workers(); });
    }
  }

  void run() {
    asio::signal_set stop(io_, SIGINT, SIGTERM);
    stop.async_wait([this](asio::error_code, int) { io_.stop(); });
    io_.run();
  }

 private:
  void supervise(const std::string& name, const Fleet::Command& command,
                 const std::function<bool()>& is_needed) {
    asio::co_spawn(io_, restart_when_killed(name, command, is_needed), tcp::rethrow);
  }

  asio::awaitable<void> restart_when_killed(std::string name, Fleet::Command command,
                                            std::function<bool()> is_needed) {
    while (true) {
      while (!is_needed()) co_await wait(source_interval);
      processes_.start(name, command);
      while (processes_.is_up(name)) co_await wait(source_interval);
      processes_.check();  // throws if the process exited without being killed

      if (!is_needed()) continue;
      on_exit(name);
      co_await wait(restart_delay);
    }
  }

  /// Starts the job when the page is first opened.
  void begin() {
    is_watched_ = true;
    begin_ = std::chrono::steady_clock::now();
    source_.begin();
    asio::co_spawn(io_, send_lines(), tcp::rethrow);
    asio::co_spawn(io_, begin_checkpoints(), tcp::rethrow);
    asio::co_spawn(io_, autoscale(), tcp::rethrow);
  }

  asio::awaitable<http::Response> answer(const http::Request& request) {
    constexpr std::string_view rate = "/rate/";
    constexpr std::string_view kill = "/kill/";

    http::Response response;
    if (request.target == "/report") {
      std::vector<Report> reports;
      decode(request.body, reports);
      response.body = encode(job_.receive(reports));
    } else if (request.target == "/state") {
      if (!is_watched_) begin();
      response.headers.emplace_back("Content-Type", "application/json");
      const auto brokers = std::any_cast<kafka::ClusterMap>(controller_.node().view());
      response.body = json_of({source_, job_, processes_, brokers, meter_, events_, verdict_});
    } else if (request.target == "/") {
      response.headers.emplace_back("Content-Type", "text/html; charset=utf-8");
      response.body = live_page;
    } else if (request.method == "POST" && request.target.starts_with(rate)) {
      response = set_rate(std::string_view(request.target).substr(rate.size()));
    } else {
      const bool is_kill = request.method == "POST" && request.target.starts_with(kill);
      const bool is_done = is_kill && processes_.kill(request.target.substr(kill.size()));
      response.status = is_done ? 200 : 404;
    }
    co_return response;
  }

  http::Response set_rate(std::string_view text) {
    const int rate = to_integer<int>(text).value_or(0);
    if (rate < 1 || rate > max_rate) {
      return {.status = 400, .body = fmt::format("choose a rate from 1 to {}\n", max_rate)};
    }
    source_.set_rate(rate);
    log(fmt::format("the source sends {} lines per second", rate));
    return {};
  }

  asio::awaitable<void> send_lines() {
    while (true) {
      source_.send_due();
      co_await wait(source_interval);
    }
  }

  /// Takes periodic checkpoints until one that covers the last line is complete and written.
  asio::awaitable<void> begin_checkpoints() {
    std::uint64_t last = 0;  // the first checkpoint after the last line, or 0 until it has begun
    while (last == 0 || !job_.has_written(last)) {
      const auto barrier = job_.begin_checkpoint();
      if (barrier) source_.send(*barrier);
      if (barrier && last == 0 && source_.is_done()) last = barrier->checkpoint;
      co_await wait(checkpoint_interval);
    }
    verdict_ = job_.counts().compare(source_.minutes());
    print(verdict_->text);
  }

  asio::awaitable<void> autoscale() {
    Scaler scaler;
    while (true) {
      co_await wait(1s);
      if (verdict_) co_return;
      const std::uint32_t workers = scaler.decide(meter_.measure(source_, job_, now()));
      if (options_.workers == 0 && workers != job_.workers()) rescale(workers);
    }
  }

  /// We kill surplus workers first, since they could otherwise overwrite a checkpoint file of a
  /// partition's new owner.
  void rescale(std::uint32_t workers) {
    const std::uint32_t before = job_.workers();
    for (std::uint32_t spare = before; spare > workers; --spare) {
      processes_.kill(worker_name(spare));
    }
    job_.restart(workers);
    log(fmt::format("the number of workers goes from {} to {}, at checkpoint {}", before, workers,
                    job_.latest()));
  }

  asio::awaitable<void> wait(std::chrono::milliseconds time) {
    asio::steady_timer timer(io_, time);
    co_await timer.async_wait(asio::use_awaitable);
  }

  void on_exit(std::string name) {
    const bool is_worker = name.starts_with("worker");
    std::ranges::replace(name, '-', ' ');
    log(name + " was killed");
    if (!is_worker) return;
    job_.restart(job_.workers());
    log(fmt::format("all workers continue from checkpoint {}", job_.latest()));
  }

  double now() const {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin_).count();
  }

  void print(const std::string& text) const {
    fmt::print("{:5.1f} s  {}\n", now(), text);
    std::fflush(stdout);
  }

  void log(const std::string& text) {
    events_.push_back({now(), text});
    print(text);
  }

  std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  Options options_;
  asio::io_context io_{1};
  Fleet processes_;
  tcp::Runner controller_;
  Source source_;
  Job job_;
  Meter meter_;
  std::vector<LogEntry> events_;
  bool is_watched_ = false;
  std::optional<Verdict> verdict_;
  http::Server server_;
};

}  // namespace

std::string servers_of(const Options& options) {
  return fmt::format("127.0.0.1:{},127.0.0.1:{},127.0.0.1:{}", options.port + 1, options.port + 2,
                     options.port + 3);
}

void run_live(Options options) {
  const TemporaryFolder folder;
  options.folder = folder.path();
  Live live(options);
  fmt::print("open the page, and the lines begin: http://127.0.0.1:{}\n", options.port);
  fmt::print("read them: kcat -C -b 127.0.0.1:{} -t {}\nCtrl-C stops\n", options.port + 1,
             topic_name);
  std::fflush(stdout);
  live.run();
}

}  // namespace octet::live
