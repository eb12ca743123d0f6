#include "stage8-capstone/apps/service/fleet/launch.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

#include <cstdlib>
#include <ctime>
#include <list>

#include "runtime/descriptor.h"
#include "runtime/http/server.h"
#include "runtime/net/resolve.h"
#include "runtime/process/watchdog.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/dashboard/dashboard.h"
#include "stage8-capstone/apps/service/electives/https/terminator.h"
#include "stage8-capstone/apps/service/electives/sessions/visitors.h"
#include "stage8-capstone/apps/service/electives/tracing/collector.h"
#include "stage8-capstone/apps/service/fleet/data_folder.h"
#include "stage8-capstone/apps/service/fleet/ports.h"
#include "stage8-capstone/apps/service/security/control_port.h"
#include "stage8-capstone/apps/service/stages/crashes.h"
#include "stage8-capstone/apps/service/stages/jobs.h"
#include "stage8-capstone/apps/service/stages/probes.h"
#include "stage8-capstone/apps/service/supervisor/supervisor.h"
#include "stage8-capstone/apps/service/web/error_page.h"

namespace octet::service::app {
namespace {

using Acceptor = asio::ip::tcp::acceptor;

/// Converts a listening address to one that this machine can connect to.
net::Address reachable(const net::Address& address) {
  return is_wildcard(address) ? net::loopback(address.port) : address;
}

std::string url_of(const net::Address& address) {
  return "http://" + to_string(reachable(address));
}

void check_port_is_free(asio::io_context& io, std::uint16_t port) try {
  const Acceptor trial(io, loopback(port));
} catch (const std::system_error&) {
  throw std::runtime_error(fmt::format("port {} is in use: choose another one with --port", port));
}

/// Claims the first block of ports that no other instance owns, for as long as the result lives.
Acceptor reserve_port_block(asio::io_context& io) {
  for (int block = 0; block < ports::block_count; ++block) {
    try {
      return {io, loopback(static_cast<std::uint16_t>(ports::lock + block * ports::block_size))};
    } catch (const std::system_error& error) {
      if (error.code() != asio::error::address_in_use) throw;
    }
  }
  throw std::runtime_error("too many instances of the service are running here; try again later");
}

/// Keeps other instances away from the database in `folder`, for as long as the result lives.
Descriptor lock_data(const std::filesystem::path& folder) {
  create_directories(folder);
  Descriptor file(open((folder / "lock").c_str(), O_CREAT | O_RDWR | O_CLOEXEC, 0644));
  if (file.is_open() && flock(file.number(), LOCK_EX | LOCK_NB) == 0) return file;

  if (errno != EWOULDBLOCK) {
    throw std::system_error(errno, std::generic_category(), "cannot lock " + folder.string());
  }
  throw std::runtime_error("the database is in use: stop your other ./lab up 8 first");
}

void check_options(const Options& options) {
  if (options.fleet.data.empty()) throw std::runtime_error("start the service with: ./lab up 8");
  if (!options.is_open) check_open_port(options.dashboard, /*is_allowed=*/false);
  if (options.fleet.has_netns && options.fleet.database != "store") {
    throw std::invalid_argument("--netns needs the store of stage 4");
  }

  // Throws if the dashboard is open to other machines but the user has set no secret. We have to
  // check this before we generate a random one.
  const ControlPort checked(options.dashboard, options.fleet.secret);
}

void prepare_https(asio::io_context& io, const Options& options) {
  check_port_is_free(io, https_port(options.listen.port));

  const Certificate certificate{options.fleet.tls};
  certificate.ensure_valid(std::time(nullptr));
  fmt::print("with TLS         https://127.0.0.1:{}\nits certificate  {}\n",
             https_port(options.listen.port), proximate(certificate.file()).string());
}

/// The servers run this same program, and inherit these options through the environment.
void export_options(const Options& options) {
  const auto set = [](const char* name, const std::string& value) {
    setenv(name, value.c_str(), /*replace=*/1);
  };

  const net::Address dashboard = options.fleet.has_netns
                                     ? net::Address{"dashboard", options.dashboard.port}
                                     : reachable(options.dashboard);
  set("OCTET_DASHBOARD", to_string(dashboard));
  set("OCTET_DASHBOARD_URL",
      options.dashboard_url.empty() ? url_of(options.dashboard) : options.dashboard_url);
  set("OCTET_MAX_RATE", std::to_string(options.max_rate));
  set("OCTET_SECRET", options.fleet.secret.empty() ? random_id() : options.fleet.secret);
  set("OCTET_HAS_WARNED", "1");  // keeps the servers from repeating the warning about open ports

  // In namespaces, our servers listen on all interfaces although only this machine reaches them.
  if (options.fleet.has_netns) {
    const char* const listed = std::getenv(http::allowed_hosts_variable);
    set(http::allowed_hosts_variable, fmt::format("localhost,{}", listed == nullptr ? "" : listed));
  }

  set("OCTET_MEMBERSHIP", options.fleet.pieces.membership);
  set("OCTET_AUDIENCE", options.fleet.pieces.audience);
}

/// Makes the dashboard and both outer balancers reachable from this machine's loopback.
std::list<hosts::PublishedPort> publish_ports(hosts::Network& network, const Options& options) {
  std::list<hosts::PublishedPort> published;
  const auto publish = [&](std::uint16_t port, const std::string& host) {
    network.add(host);
    published.push_back(network.publish(port, host));
  };

  publish(options.dashboard.port, "dashboard");
  for (const Server& balancer : outer_balancers(options.fleet)) {
    publish(balancer.port, balancer.name);
    if (!options.fleet.tls.empty()) publish(https_port(balancer.port), balancer.name);
  }
  return published;
}

void print_addresses(const Options& options) {
  const std::string url = url_of(options.dashboard);
  fmt::print("the service      {}\nbreak its parts  {}\n", url_of(options.fleet.listen), url);
  if (tracing_part.is_written()) fmt::print("follow requests  {}/traces\n", url);
  if (!is_loopback(options.dashboard)) {
    fmt::print("Other machines can watch the dashboard, but its buttons require OCTET_SECRET.\n");
  }

  fmt::print("Ctrl-C stops\n");
  std::fflush(stdout);
}

/// Since we don't announce this dashboard, the supervisor will exit with it.
int run_one_night(asio::io_context& io, night::Night& night) {
  if (!night.open()) throw std::runtime_error(night.check_possible().error_or(""));

  run_until_stopped(io);
  return static_cast<int>(night.outcome());
}

}  // namespace

int run_supervisor(const Options& options, const std::vector<std::string>& arguments) {
  asio::io_context io(1);
  check_options(options);
  const Descriptor data_lock = lock_data(options.fleet.data);
  open_data_folder(options.fleet);
  std::filesystem::remove_all(options.fleet.scratch());

  check_port_is_free(io, options.listen.port);
  check_port_is_free(io, options.dashboard.port);
  const Acceptor port_block = reserve_port_block(io);
  const int offset = port_block.local_endpoint().port() - ports::lock;
  if (offset != 0) {
    fmt::print("Another instance is running, so add {} to the lessons' ports from {} up.\n", offset,
               ports::lock);
  }
  if (!options.fleet.tls.empty()) prepare_https(io, options);
  std::fflush(stdout);

  std::optional<hosts::Network> network;
  std::list<hosts::PublishedPort> published;
  if (options.fleet.has_netns) {
    published = publish_ports(network.emplace(), options);
    network->enter("dashboard");
  }

  export_options(options);
  Supervisor::Command dashboard = {this_program};
  dashboard.insert(dashboard.end(), arguments.begin(), arguments.end());
  dashboard.insert(dashboard.end(), {"--supervised", std::to_string(offset)});
  dashboard.insert(dashboard.end(), {"--dashboard", to_string(options.dashboard)});

  // Ctrl-C is the normal way to stop the service, but it leaves a night without a result.
  int status = options.night.is_from_terminal ? static_cast<int>(night::Outcome::no_result) : 0;
  Supervisor supervisor(io, network ? &*network : nullptr);
  asio::co_spawn(io, supervisor.supervise(dashboard),
                 [&](std::exception_ptr error, ExitStatus result) {
                   if (error) std::rethrow_exception(error);
                   if (result.signal == 0) status = result.exit_code;
                   if (result.signal != 0) status = std::max(status, 1);
                   io.stop();
                 });
  run_until_stopped(io);
  return status;
}

int run_dashboard(const Options& options) {
  asio::io_context io(1);
  const ControlPort port(options.dashboard, options.fleet.secret);
  Fleet fleet(io, options.fleet);
  Dashboard dashboard(io, fleet, options.night);
  Collector collector(io, [&](const std::string& address) { return fleet.name_at(address); });
  if (options.traces.port != 0) collector.copy_to(options.traces);

  const auto answer = [&](const http::Request& request) -> asio::awaitable<http::Response> {
    std::optional<http::Response> response = collector.answer(request);
    if (!response) response = port.refusal(request);
    if (!response) response = co_await dashboard.answer(request);
    co_return with_error_page(request, std::move(*response));
  };

  // Listening on all interfaces is safe in a network of namespaces, which has only our own servers.
  const std::string host = options.fleet.has_netns ? "*" : options.dashboard.host;
  const http::Server server(io, net::endpoint_of({host, options.dashboard.port}), answer);

  if (!fleet.was_running()) {
    print_stages(options.fleet);
    print_missing_parts();
    print_addresses(options);
  }
  if (options.night.is_from_terminal) return run_one_night(io, dashboard.night());

  fleet.announce();

  const Watchdog watchdog(io, max_handler_time);  // for the student's autoscaler
  run_until_stopped(io);
  return 0;
}

}  // namespace octet::service::app
