#include "runtime/cluster/setup.h"

#include <fmt/format.h>

#include <unistd.h>

#include <set>

#include "runtime/process/ports.h"

namespace octet::cluster {
namespace {

using Words = std::vector<std::string>;

int node_count(const Setup& setup) {
  return setup.nodes + setup.spares;
}

bool is_member(int id) {
  return id < Gateway::id;
}

/// The port of a node for other programs, if the nodes have one.
std::uint16_t serve_port_of(const Setup& setup, int id) {
  return static_cast<std::uint16_t>(*setup.serve + id - 1);
}

/// Lists the nodes with their ports: "1=7700" and so on.
template <class PortOf>
Words endpoints(const Setup& setup, int first, int last, PortOf port) {
  Words words;
  for (int id = first; id <= last; ++id) {
    words.push_back(fmt::format("{}={}", id, port(setup, id)));
  }
  return words;
}

/// The option with these values. Empty if there are no values.
Words option(const std::string& name, const Words& words) {
  Words all = {name};
  all.insert(all.end(), words.begin(), words.end());
  return words.empty() ? Words() : all;
}

/// The arguments with the ports of all nodes. The operator gets the control ports.
template <class PortOf>
Words address_options(const Setup& setup, PortOf port) {
  Words words = option("--nodes", endpoints(setup, 1, setup.nodes, port));
  Words others = endpoints(setup, setup.nodes + 1, node_count(setup), port);
  for (const int id : ids_of(setup)) {
    if (!is_member(id)) others.push_back(fmt::format("{}={}", id, port(setup, id)));
  }
  const Words clients = option("--clients", others);
  words.insert(words.end(), clients.begin(), clients.end());
  return words;
}

std::filesystem::path program_of(const Setup& setup, int id) {
  if (id == Gateway::id) return setup.gateway->program;
  if (id == Controller::id) return setup.controller->program;
  return id == Operator::id ? setup.operator_program->program : setup.program;
}

/// Arguments that only some of the processes get.
Words own_options(const Setup& setup, int id) {
  if (id == Operator::id)
    return setup.operator_program->on_terminal ? Words{"--terminal"} : Words();
  if (id == Controller::id) return {};
  if (id == Gateway::id) {
    const auto port = setup.gateway->port;
    return port ? Words{"--serve", std::to_string(*port)} : Words();
  }
  Words words = setup.options;
  if (setup.serve) words.insert(words.end(), {"--serve", std::to_string(serve_port_of(setup, id))});
  return words;
}

std::vector<std::uint16_t> ports_of(const Setup& setup) {
  std::vector<std::uint16_t> ports;
  for (const int id : ids_of(setup)) {
    ports.insert(ports.end(), {port_of(setup, id), control_port_of(setup, id)});
    if (setup.serve && is_member(id)) ports.push_back(serve_port_of(setup, id));
  }
  if (setup.gateway && setup.gateway->port) ports.push_back(*setup.gateway->port);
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

std::vector<int> ids_of(const Setup& setup) {
  std::vector<int> ids;
  for (int id = 1; id <= node_count(setup); ++id) ids.push_back(id);
  if (setup.gateway) ids.push_back(Gateway::id);
  if (setup.controller) ids.push_back(Controller::id);
  return ids;
}

bool starts_initially(const Setup& setup, int id) {
  const bool is_spare = id > setup.nodes && id <= node_count(setup);
  return !is_spare || setup.serve.has_value();
}

/// Each node has two ports. Then come two ports for the gateway or the controller, and one for the
/// operator.
std::uint16_t port_of(const Setup& setup, int id) {
  const int behind_nodes = setup.first_port + 2 * node_count(setup);
  const int port = id == Operator::id ? behind_nodes + 2
                   : is_member(id)    ? setup.first_port + id - 1
                                      : behind_nodes;
  return static_cast<std::uint16_t>(port);
}

std::uint16_t control_port_of(const Setup& setup, int id) {
  const int behind = id == Operator::id ? 0 : is_member(id) ? node_count(setup) : 1;
  return static_cast<std::uint16_t>(port_of(setup, id) + behind);
}

std::vector<std::string> command_of(const Setup& setup, int id) {
  Words command = {program_of(setup, id).string()};
  const auto add = [&](const Words& words) {
    command.insert(command.end(), words.begin(), words.end());
  };
  if (id != Operator::id) add({"--id", std::to_string(id)});
  add({"--control", std::to_string(control_port_of(setup, id))});
  add({"--data", (setup.data / name_of(id)).string()});
  add(own_options(setup, id));
  add(id == Operator::id ? address_options(setup, control_port_of)
                         : address_options(setup, port_of));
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

/// Programs that do this at the same time begin at different places.
void choose_ports(Setup& setup) {
  constexpr int ports_per_block = 32;
  constexpr int block_count = 800;
  for (int position = getpid() % block_count;; position = (position + 1) % block_count) {
    setup.first_port = static_cast<std::uint16_t>(4'000 + ports_per_block * position);
    const auto serve = static_cast<std::uint16_t>(setup.first_port + ports_per_block - 9);
    if (setup.serve) setup.serve = serve;
    if (setup.gateway && setup.gateway->port) setup.gateway->port = serve;
    if (!taken_port(setup)) return;
  }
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
