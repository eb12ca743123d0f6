#include "runtime/tcp/process.h"

#include <CLI/CLI.hpp>
#include <asio/error.hpp>
#include <asio/io_context.hpp>
#include <asio/signal_set.hpp>
#include <cstdio>
#include <exception>
#include <memory>
#include <set>
#include <system_error>
#include <utility>

#include "runtime/crash/reporter.h"
#include "runtime/net/options.h"
#include "runtime/net/resolve.h"
#include "runtime/process/watchdog.h"
#include "runtime/storage/node_folder.h"
#include "runtime/support/exit_status.h"
#include "runtime/tcp/endpoints.h"
#include "runtime/tcp/runner.h"
#include "runtime/tcp/view_port.h"
#include "runtime/tls/certificates.h"
#include "runtime/tls/transport.h"

namespace octet::tcp {
namespace {

struct Arguments {
  std::uint32_t id = 0;
  std::vector<std::string> nodes;
  std::vector<std::string> clients;
  std::uint16_t control = 0;
  std::optional<net::Address> listen;
  std::optional<net::Address> view;
  net::Address serve;
  bool is_open = false;
  std::string certificates;
  std::string data;
  unsigned max_handler_seconds = 0;
  bool only_check = false;
};

std::vector<std::string> all_endpoints(const Arguments& arguments) {
  std::vector<std::string> all = arguments.nodes;
  all.insert(all.end(), arguments.clients.begin(), arguments.clients.end());
  return all;
}

std::vector<NodeId> members(const Arguments& arguments) {
  std::vector<NodeId> ids;
  for (const auto& [id, endpoint] : parse_endpoints(arguments.nodes)) ids.push_back(id);
  return ids;
}

void require_loopback(const net::Address& address) {
  if (is_loopback(address)) return;
  throw std::invalid_argument(to_string(address) +
                              " is not a loopback address, so add --certificates; " +
                              tls::certificates_command + " makes them");
}

RunnerOptions runner_options(const Arguments& arguments, const Program& program) {
  RunnerOptions options{.id = arguments.id,
                        .protocol = program.protocol,
                        .listen = {},
                        .peers = parse_endpoints(all_endpoints(arguments)),
                        .first_members = members(arguments)};
  const auto own = options.peers.extract(options.id);
  if (!own)
    throw std::invalid_argument("--nodes has no address for node " + std::to_string(arguments.id));

  // Unless our address is a loopback one, we listen on all interfaces by default. Binding to our
  // own host name is unreliable, since it might not resolve yet or might resolve to loopback.
  const net::Address everywhere{"*", own.mapped().port};
  options.listen = arguments.listen.value_or(is_loopback(own.mapped()) ? own.mapped() : everywhere);

  if (arguments.certificates.empty()) {
    for (const auto& [id, address] : options.peers) require_loopback(address);
    require_loopback(options.listen);
  } else {
    options.transport = tls::mutual_tls(arguments.certificates, arguments.id);
  }
  return options;
}

/// Prints up to 100 distinct errors once each, so that a misbehaving peer can't flood the log.
class ErrorLog {
 public:
  explicit ErrorLog(std::uint32_t id) : id_(id) {}

  void operator()(const std::string& what) {
    if (reported_.size() == max || !reported_.insert(what).second) return;
    std::fprintf(stderr, "node %u: %s\n", id_, what.c_str());
  }

 private:
  static constexpr std::size_t max = 100;

  std::uint32_t id_;
  std::set<std::string> reported_;
};

std::vector<std::string> message_types(const AnyNode& node, const Program& program) {
  std::vector<std::string> types = node.message_types();
  if (!program.inner_message_types) return types;
  for (const std::string& type : program.inner_message_types()) types.push_back(type);
  return types;
}

NodeFolder::Options folder_options(const Arguments& arguments, const Program& program,
                                   const AnyNode& node) {
  NodeFolder::Options options{.path = arguments.data,
                              .protocol = program.protocol,
                              .self = arguments.id,
                              .first_members = members(arguments),
                              .layouts = node.layouts(List::record),
                              .trusts_peers = program.trusts_peers,
                              .is_gateway = program.is_gateway,
                              .can_copy_leader = program.replacement == copy_the_leader};
  if (program.inner_record_types) codec::embed(options.layouts, program.inner_record_types(node));

  for (const NodeId member : options.first_members) {
    if (member == options.self) continue;
    if (program.are_in_same_group && !program.are_in_same_group(options.self, member)) continue;
    options.group.insert(member);
  }
  return options;
}

/// Tells the user what opening the folder has revealed.
void report_folder(Runner& runner, const NodeFolder& folder, std::uint32_t id) {
  if (!folder.awaited().empty()) {
    std::fprintf(stderr, "node %u: %s\n", id, folder.reason_to_wait().c_str());
    runner.on_late_start = [id] { std::fprintf(stderr, "node %u: no longer waiting\n", id); };
    return;
  }

  const std::size_t torn = folder.log()->log().torn_bytes();
  if (torn == 0) return;
  std::fprintf(stderr, "node %u: a crash left an incomplete write; removed its %zu bytes\n", id,
               torn);
}

/// Reports link status only for members on other machines, since clients come and go and the user
/// can already see local processes.
void report_links(Runner& runner, const Arguments& arguments) {
  runner.on_link_status = [id = arguments.id, nodes = parse_endpoints(arguments.nodes)](
                              NodeId peer, const std::string& status) {
    if (!nodes.contains(peer) || is_loopback(nodes.at(peer))) return;
    std::fprintf(stderr, "node %u: %s\n", id, status.c_str());
  };
}

void run(const Arguments& arguments, const Program& program) {
  RunnerOptions options = runner_options(arguments, program);
  check_open_port(arguments.serve, arguments.is_open);
  if (arguments.view) check_open_port(*arguments.view, arguments.is_open);
  if (arguments.only_check) return;

  asio::io_context io(1);
  asio::signal_set stop(io, SIGINT, SIGTERM);
  stop.async_wait([&](asio::error_code, int) { io.stop(); });
  const Watchdog watchdog(io, std::chrono::seconds(arguments.max_handler_seconds));

  auto node = program.make(options.id, options.first_members);
  options.message_types = message_types(*node, program);
  options.folder = std::make_shared<NodeFolder>(folder_options(arguments, program, *node));
  Runner runner(io, options, std::move(node), options.folder->log());

  const Control control(io, endpoint_of(net::loopback(arguments.control)), runner,
                        program.parse_input);
  std::optional<ViewPort> view_port;
  if (arguments.view) view_port.emplace(io, endpoint_of(*arguments.view), runner);

  if (program.on_output) runner.on_output = program.on_output;
  const auto served =
      program.serve ? program.serve(io, endpoint_of(arguments.serve), runner) : nullptr;
  runner.on_refusal = ErrorLog(arguments.id);
  report_links(runner, arguments);
  report_folder(runner, *options.folder, arguments.id);

  runner.start();
  std::printf("node %u is ready\n", arguments.id);
  std::fflush(stdout);
  io.run();
}

std::string explain(const std::exception& error, const Program& program) {
  if (const std::optional<std::string> report = report_exception(error)) return *report;
  if (dynamic_cast<const LostRecords*>(&error) != nullptr) {
    return std::string(error.what()) + "; " + program.replacement;
  }

  const auto* const system_error = dynamic_cast<const std::system_error*>(&error);
  const std::error_code code = system_error != nullptr ? system_error->code() : std::error_code();
  if (code == asio::error::address_in_use) return "one of its ports is in use; choose others";
  if (code.value() != EADDRNOTAVAIL) return error.what();
  return "cannot listen at an address of another machine; use the host * for all local addresses";
}

}  // namespace

int run_process(int argc, char** argv, const Program& program) {
  report_crashes();

  CLI::App app("Run a node of the protocol " + program.protocol + " as a process.");
  Arguments arguments;
  app.add_option("--id", arguments.id, "Id of this node")->required();
  app.add_option("--nodes", arguments.nodes,
                 "All nodes and their addresses: 1=7001 2=bob.local:7700")
      ->required();
  app.add_option("--clients", arguments.clients, "Non-member nodes and their addresses: 9=7009");
  net::add_address(app, "--listen", arguments.listen,
                   "Address to listen on for peers; default: this node's advertised port");
  app.add_option("--certificates", arguments.certificates,
                 "Folder created by " + tls::certificates_command + "; enables mutual TLS");
  app.add_option("--control", arguments.control, "Local control port")->required();
  net::add_address(app, "--view-port", arguments.view, "Port on which anyone can read the view");
  app.add_option("--data", arguments.data, "Folder for this node's records")->required();

  if (program.serve) {
    net::add_address(app, "--serve", arguments.serve, "Port for client programs")->required();
  }
  net::add_open_flag(app, arguments.is_open);
  app.add_option("--watchdog", arguments.max_handler_seconds,
                 "Report an infinite loop if a handler computes for this many seconds");
  app.add_flag("--check", arguments.only_check, "Only check the command line");
  if (program.add_options) program.add_options(app);

  app.footer("Example: " + program.protocol +
             " --id 1 --nodes 1=7001 2=7002 --control 8001 --data /tmp/node1");

  try {
    app.parse(argc, argv);
  } catch (const CLI::Success& help) {
    return app.exit(help);
  } catch (const CLI::ParseError& error) {
    std::fprintf(stderr, "%s: %s (see --help)\n", program.protocol.c_str(), error.what());
    return 2;
  }

  try {
    run(arguments, program);
    return 0;
  } catch (const std::exception& error) {
    std::fprintf(stderr, "node %u: %s\n", arguments.id, explain(error, program).c_str());
    const bool is_usage_error = dynamic_cast<const std::invalid_argument*>(&error) != nullptr;
    return is_usage_error ? exit_status::invalid_input : exit_status::after(error);
  }
}

}  // namespace octet::tcp
