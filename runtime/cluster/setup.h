#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/cluster/cluster_file.h"
#include "runtime/net/address.h"
#include "runtime/process/fleet.h"

/// Describes the processes of a cluster and assigns their ports.
namespace octet::cluster {

/// Non-member node through which users and client programs access the cluster.
struct Gateway {
  static constexpr int id = 100;
  static constexpr std::string_view name = "gateway";

  std::filesystem::path program;
  std::optional<std::uint16_t> port = {};  // client port
  std::optional<std::string> host = {};    // defaults to node 1's host
};

/// Protocol-specific console program. Cluster forwards unrecognized commands to the operator, which
/// executes them using the nodes' control ports and prints the results.
struct Operator {
  static constexpr int id = 101;
  static constexpr std::string_view name = "operator";

  std::filesystem::path program;
  bool on_terminal = false;  // enables colors and redrawing
};

/// Non-member node that tells the members which of them is the leader.
struct Controller {
  static constexpr int id = 102;
  static constexpr std::string_view name = "controller";

  std::filesystem::path program;
  std::optional<std::string> host = {};  // defaults to node 1's host
};

struct Setup {
  std::filesystem::path program;    // node executable, based on tcp::run_process
  std::filesystem::path data = {};  // one subfolder per node, preserved on exit
  int nodes = 2;
  int spares = 0;  // additional nodes that are not members yet
  /// The first of the cluster's consecutive ports. Each node uses two ports, the gateway or
  /// controller uses two, and the operator uses one.
  std::uint16_t first_port = 0;
  std::optional<std::uint16_t> serve = {};  // node 1's client port; node 2 uses the next, etc.
  std::vector<std::string> options = {};    // extra arguments for every node
  std::optional<Gateway> gateway = {};
  std::optional<Operator> operator_program = {};
  std::optional<Controller> controller = {};  // mutually exclusive with `gateway`
  /// Explicit addresses, overriding `first_port`. Each node uses `ports_per_node` consecutive
  /// ports.
  std::map<int, net::Address> addresses = {};
  std::map<int, int> gateway_ids = {};      // overrides the default ids, keyed by node
  std::set<int> here = {};                  // nodes on this machine; empty means all
  std::filesystem::path certificates = {};  // the folder for mutual TLS
  std::string serve_host = {};              // bind address for client ports; empty means loopback
  bool is_open = false;                     // allows a non-loopback `serve_host`
};

/// Whether some nodes run on other machines. If so, each machine runs its own gateway to avoid a
/// single point of failure. The exception is a gateway without a client port, which runs only on
/// node 1's machine, as does a controller.
bool is_split(const Setup& setup);

/// Returns the ids of the local nodes, including any gateway or controller.
std::vector<int> ids_of(const Setup& setup);

/// Returns a process's NodeId, which equals `id` except for the gateways of a split cluster.
int node_id_of(const Setup& setup, int id);

/// Returns every id that might need a certificate, regardless of which programs are run.
std::vector<std::uint32_t> certified_ids(const Setup& setup);

/// Returns the address at which other nodes reach a process.
net::Address address_of(const Setup& setup, int id);

/// Whether the process starts with the cluster. Spare nodes without a client port don't, because
/// starting such a node is what makes it join.
bool starts_initially(const Setup& setup, int id);

/// Returns the name used in commands, such as "1" or "gateway".
std::string name_of(int id);

/// Returns the name used in messages, such as "node 1" or "the gateway".
std::string title_of(int id);

/// Peers connect to port_of(), while users and tools connect to control_port_of().
std::uint16_t port_of(const Setup& setup, int id);
std::uint16_t control_port_of(const Setup& setup, int id);

/// Returns the port on which the process serves client programs, if any.
std::optional<std::uint16_t> client_port_of(const Setup& setup, int id);

/// Returns the command line for starting a process.
std::vector<std::string> command_of(const Setup& setup, int id);

/// Returns a port that is assigned twice or already in use, if there is one.
std::optional<std::uint16_t> taken_port(const Setup& setup);

/// Chooses free ports for up to 9 nodes. Staying below the ephemeral range ensures that an outgoing
/// connection can't take a node's port while the node is down.
void choose_ports(Setup& setup);

/// Assigns a separate host to each node, gateway and controller, and generates their certificates.
void spread_over_hosts(Setup& setup);

/// Starts the initial processes non-interactively, naming them with title_of(), and waits until
/// they are listening.
void start(Fleet& fleet, const Setup& setup);

}  // namespace octet::cluster
