#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/process/fleet.h"

/// The processes of a cluster, and their ports.
namespace octet::cluster {

/// A node that is no member. People or other programs use the cluster through it.
struct Gateway {
  static constexpr int id = 100;
  static constexpr std::string_view name = "gateway";

  std::filesystem::path program;
  std::optional<std::uint16_t> port = {};  // for other programs
};

/// A program that understands the nodes' protocol. It gets every typed line that Cluster does not
/// know, at a control port of its own. It uses the control ports of the nodes, and prints its
/// answers.
struct Operator {
  static constexpr int id = 101;
  static constexpr std::string_view name = "operator";

  std::filesystem::path program;
  bool on_terminal = false;  // whether it may use colours and redraw lines
};

/// A node that is no member and tells the members who leads.
struct Controller {
  static constexpr int id = 102;
  static constexpr std::string_view name = "controller";

  std::filesystem::path program;
};

struct Setup {
  std::filesystem::path program;    // of a node; takes the arguments of tcp::run_process
  std::filesystem::path data = {};  // holds a folder for each node, which stays at the end
  int nodes = 2;
  int spares = 0;  // further nodes, which are no members yet
  /// Two for each node, two for the gateway or controller, one for the operator.
  std::uint16_t first_port = 0;
  std::optional<std::uint16_t> serve = {};  // node 1's port for other programs; node 2 has the next
  std::vector<std::string> options = {};    // further arguments for every node
  std::optional<Gateway> gateway = {};
  std::optional<Operator> operator_program = {};
  std::optional<Controller> controller = {};  // not together with a gateway
};

/// The ids of all nodes, and of the gateway or controller if there is one.
std::vector<int> ids_of(const Setup& setup);

/// Whether the process runs from the start. A spare node does so only if it serves other programs.
/// Otherwise, to start it is to let it join.
bool starts_initially(const Setup& setup, int id);

/// The name that people type: "1", "gateway".
std::string name_of(int id);

/// What messages call it: "node 1", "the gateway".
std::string title_of(int id);

/// The port for other nodes, and the one for people and tools.
std::uint16_t port_of(const Setup& setup, int id);
std::uint16_t control_port_of(const Setup& setup, int id);

/// The command that starts a node or another process.
std::vector<std::string> command_of(const Setup& setup, int id);

/// The first port that another program uses, or that this setup uses twice.
std::optional<std::uint16_t> taken_port(const Setup& setup);

/// Chooses free ports for at most 9 nodes. They are below those that the system gives to
/// connections, so a node that was killed finds its ports free.
void choose_ports(Setup& setup);

/// Starts the processes that run at first, without a person who commands them. Returns when they
/// listen. Their names are those of title_of().
void start(Fleet& fleet, const Setup& setup);

}  // namespace octet::cluster
