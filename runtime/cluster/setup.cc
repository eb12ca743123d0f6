#include "runtime/cluster/setup.h"

#include <fmt/format.h>

#include <unistd.h>

#include <set>

#include "runtime/process/ports.h"
#include "runtime/tls/certificates.h"

namespace octet::cluster {
namespace {

using Words = std::vector<std::string>;

/// Returns the id of a node's gateway in a split cluster, for example 112 for node 2.
int gateway_beside(const Setup& setup, int node) {
  constexpr int base = 110;
  return setup.gateway_ids.contains(node) ? setup.gateway_ids.at(node) : base + node;
}

int node_count(const Setup& setup) {
  return setup.nodes + setup.spares;
}

bool is_member(int id) {
  return id < Gateway::id;
}

std::uint16_t serve_port_of(const Setup& setup, int id) {
  return static_cast<std::uint16_t>(*setup.serve + id - 1);
}

bool is_here(const Setup& setup, int node) {
  return setup.here.empty() || setup.here.contains(node);
}

bool has_many_gateways(const Setup& setup) {
  return is_split(setup) && setup.gateway && setup.gateway->port && !setup.gateway->host;
}

/// Returns the node whose host and port range a process shares.
int node_beside(const Setup& setup, int id) {
  if (id == Gateway::id && has_many_gateways(setup)) return *setup.here.begin();
  for (int node = 1; node <= node_count(setup); ++node) {
    if (id == gateway_beside(setup, node)) return node;
  }
  return is_member(id) ? id : 1;
}

/// Returns the initial non-members that process `id` needs to know about.
std::vector<int> clients_of(const Setup& setup, int id) {
  std::vector<int> ids;
  for (int spare = setup.nodes + 1; spare <= node_count(setup); ++spare) ids.push_back(spare);
  if (is_member(id) && has_many_gateways(setup)) {
    for (int node = 1; node <= node_count(setup); ++node)
      ids.push_back(gateway_beside(setup, node));
  } else if (setup.gateway) {
    ids.push_back(node_id_of(setup, Gateway::id));
  }
  if (setup.controller) ids.push_back(Controller::id);
  return ids;
}

/// Abbreviates a loopback address to just the port number.
std::string short_form(const net::Address& address) {
  const bool is_default = address.host.empty() || address == net::loopback(address.port);
  return is_default ? std::to_string(address.port) : to_string(address);
}

/// Builds the arguments that list all node addresses, using control ports for the operator.
Words address_options(const Setup& setup, int id) {
  Words words = {"--nodes"};
  const auto add = [&](int other) {
    const net::Address address = id == Operator::id ? net::loopback(control_port_of(setup, other))
                                                    : address_of(setup, other);
    words.push_back(fmt::format("{}={}", other, short_form(address)));
  };

  for (int node = 1; node <= setup.nodes; ++node) add(node);
  const std::vector<int> clients = clients_of(setup, id);
  if (!clients.empty()) words.emplace_back("--clients");
  for (const int client : clients) add(client);
  return words;
}

/// Builds the arguments that configure the client port, if any.
Words serve_options(const Setup& setup, int id) {
  const auto port = client_port_of(setup, id);
  if (!port) return {};
  Words words = {"--serve", short_form({setup.serve_host, *port})};
  if (setup.is_open) words.emplace_back("--open");
  if (!setup.controller || !is_split(setup)) return words;

  words.emplace_back("--advertise");  // each broker tells clients where the others are
  for (const auto& [node, address] : setup.addresses) {
    words.push_back(
        fmt::format("{}={}", node, short_form({address.host, serve_port_of(setup, node)})));
  }
  return words;
}

/// Gateways use distinct folders so that a split cluster can also be tried out on one machine.
std::filesystem::path folder_of(const Setup& setup, int id) {
  if (node_id_of(setup, id) == id) return setup.data / name_of(id);
  return setup.data / fmt::format("{}-{}", name_of(id), node_beside(setup, id));
}

std::filesystem::path program_of(const Setup& setup, int id) {
  if (id == Gateway::id) return setup.gateway->program;
  if (id == Controller::id) return setup.controller->program;
  return id == Operator::id ? setup.operator_program->program : setup.program;
}

Words own_options(const Setup& setup, int id) {
  if (id == Operator::id)
    return setup.operator_program->on_terminal ? Words{"--terminal"} : Words();
  Words words = is_member(id) ? setup.options : Words();
  if (!setup.certificates.empty())
    words.insert(words.end(), {"--certificates", setup.certificates.string()});
  return words;
}

std::vector<std::uint16_t> ports_of(const Setup& setup) {
  std::vector<std::uint16_t> ports;
  for (const int id : ids_of(setup)) {
    ports.insert(ports.end(), {port_of(setup, id), control_port_of(setup, id)});
    if (const auto port = client_port_of(setup, id)) ports.push_back(*port);
  }
  if (setup.operator_program) ports.push_back(control_port_of(setup, Operator::id));
  return ports;
}

}  // namespace

std::string name_of(int id) {
  if (id == Operator::id) return std::string(Operator::name);
  if (id == Controller::id) return std::string(Controller::name);
  return id == Gateway::id ? std::string(Gateway::name) : std::to_string(id);
}

std::string title_of(int id) {
  return fmt::format("{} {}", is_member(id) ? "node" : "the", name_of(id));
}

bool is_split(const Setup& setup) {
  return !setup.here.empty() && std::ssize(setup.here) < node_count(setup);
}

std::vector<int> ids_of(const Setup& setup) {
  std::vector<int> ids;
  for (int id = 1; id <= node_count(setup); ++id) ids.push_back(id);
  if (setup.gateway) ids.push_back(Gateway::id);
  if (setup.controller) ids.push_back(Controller::id);
  std::erase_if(ids, [&](int id) { return !is_here(setup, node_beside(setup, id)); });
  return ids;
}

int node_id_of(const Setup& setup, int id) {
  return id == Gateway::id && has_many_gateways(setup)
             ? gateway_beside(setup, node_beside(setup, id))
             : id;
}

std::vector<std::uint32_t> certified_ids(const Setup& setup) {
  std::vector<std::uint32_t> ids = {Gateway::id, Controller::id};
  for (int node = 1; node <= node_count(setup); ++node) {
    for (const int id : {node, gateway_beside(setup, node)})
      ids.push_back(static_cast<std::uint32_t>(id));
  }
  return ids;
}

net::Address address_of(const Setup& setup, int id) {
  if (setup.addresses.empty()) return net::loopback(port_of(setup, id));

  std::optional<std::string> host;
  if (id == Gateway::id) host = setup.gateway->host;
  if (id == Controller::id) host = setup.controller->host;
  return {host.value_or(setup.addresses.at(node_beside(setup, id)).host), port_of(setup, id)};
}

bool starts_initially(const Setup& setup, int id) {
  const bool is_spare = id > setup.nodes && id <= node_count(setup);
  return !is_spare || setup.serve.has_value();
}

std::uint16_t port_of(const Setup& setup, int id) {
  if (!setup.addresses.empty()) {
    const int first = setup.addresses.at(node_beside(setup, id)).port;
    if (id == Operator::id) return static_cast<std::uint16_t>(first + ports_per_node - 1);
    return static_cast<std::uint16_t>(is_member(id) ? first : first + 1);
  }

  // On one machine, the nodes' ports and control ports come first, and then all the others.
  if (is_member(id)) return static_cast<std::uint16_t>(setup.first_port + id - 1);
  const int behind_nodes = setup.first_port + 2 * node_count(setup);
  return static_cast<std::uint16_t>(id == Operator::id ? behind_nodes + 2 : behind_nodes);
}

std::uint16_t control_port_of(const Setup& setup, int id) {
  if (id == Operator::id) return port_of(setup, id);

  int behind = 2;
  if (setup.addresses.empty()) behind = is_member(id) ? node_count(setup) : 1;
  return static_cast<std::uint16_t>(port_of(setup, id) + behind);
}

std::optional<std::uint16_t> client_port_of(const Setup& setup, int id) {
  if (id == Gateway::id) return setup.gateway->port;
  if (is_member(id) && setup.serve) return serve_port_of(setup, id);
  return std::nullopt;
}

std::vector<std::string> command_of(const Setup& setup, int id) {
  Words command = {program_of(setup, id).string()};
  const auto add = [&](const Words& words) {
    command.insert(command.end(), words.begin(), words.end());
  };

  if (id != Operator::id) add({"--id", std::to_string(node_id_of(setup, id))});
  add({"--control", std::to_string(control_port_of(setup, id))});
  add({"--data", folder_of(setup, id).string()});
  add(own_options(setup, id));
  add(serve_options(setup, id));
  add(address_options(setup, id));
  return command;
}

std::optional<std::uint16_t> taken_port(const Setup& setup) {
  std::set<std::uint16_t> ports;
  for (const std::uint16_t port : ports_of(setup)) {
    if (!ports.insert(port).second) return port;
  }
  for (const std::uint16_t port : ports) {
    if (!is_free(port)) return port;
  }
  return std::nullopt;
}

/// Starting from a position based on the pid makes concurrent callers unlikely to collide.
void choose_ports(Setup& setup) {
  constexpr int lowest_port = 4'000;
  constexpr int ports_per_block = 32;
  constexpr int block_count = 800;
  constexpr int client_ports = 9;  // at the end of each block

  for (int position = getpid() % block_count;; position = (position + 1) % block_count) {
    setup.first_port = static_cast<std::uint16_t>(lowest_port + ports_per_block * position);
    const auto serve =
        static_cast<std::uint16_t>(setup.first_port + ports_per_block - client_ports);
    if (setup.serve) setup.serve = serve;
    if (setup.gateway && setup.gateway->port) setup.gateway->port = serve;
    if (!taken_port(setup)) return;
  }
}

/// Hosts need distinct ports because all control ports are published on the machine's loopback.
void spread_over_hosts(Setup& setup) {
  for (int id = 1; id <= node_count(setup); ++id) {
    const int port = setup.first_port + ports_per_node * (id - 1);
    setup.addresses[id] = {"node-" + name_of(id), static_cast<std::uint16_t>(port)};
  }

  if (setup.gateway) setup.gateway->host = Gateway::name;
  if (setup.controller) setup.controller->host = Controller::name;

  setup.certificates = setup.data / "certificates";
  tls::make_certificates(setup.certificates, certified_ids(setup));
}

void start(Fleet& fleet, const Setup& setup) {
  std::vector<int> ids = ids_of(setup);
  std::erase_if(ids, [&](int id) { return !starts_initially(setup, id); });
  for (const int id : ids) fleet.start(title_of(id), command_of(setup, id));

  for (const int id : ids) {
    fleet.wait_for(control_port_of(setup, id));
    if (setup.serve && is_member(id)) fleet.wait_for(serve_port_of(setup, id));
  }
}

}  // namespace octet::cluster
