#pragma once

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/cluster/setup.h"
#include "runtime/hosts/network.h"
#include "runtime/process/fleet.h"

namespace octet::cluster {

/// Runs several nodes as processes on this machine, and obeys the commands of a person.
class Cluster {
 public:
  using Print = std::function<void(const std::string&)>;

  /// With a network, each process runs on the host that spread_over_hosts() has named, and a cut
  /// drops packets. Control ports and ports for other programs are still at 127.0.0.1.
  Cluster(asio::io_context& io, Setup setup, Print print, hosts::Network* network = nullptr);

  /// Starts all processes, except for spare nodes that join by starting. When all are ready, prints
  /// "Ctrl-C stops".
  void start();

  /// Whether a node ended by itself with an error and was not restarted.
  bool has_failed() const { return !failed_.empty(); }

  /// Obeys a command: "kill 2", "cut 1 2", "input 1 append x", ... Returns false for "quit". Prints
  /// an error for an invalid line. An operator gets the commands that are unknown here, and "join
  /// 9" after node 9 has started.
  bool execute(std::string_view line);

  static constexpr std::string_view help =
      "kill N     restart N     pause N     resume N     view [N]\n"
      "cut A B    heal          input N TEXT             help     quit";

 private:
  using Control = std::shared_ptr<asio::ip::tcp::socket>;

  bool start(int id);
  std::string host_of(int id) const { return address_of(setup_, id).host; }
  void publish_ports(int id);
  void connect(int id);
  asio::awaitable<void> listen(int id, Control control);
  void print_from(int id, const std::string& line);
  bool send(int id, const std::string& line);
  bool is_remote(int id) const;
  std::string_view state_of(int id) const;
  bool run_command(const std::vector<std::string>& words, std::string_view line);
  bool run_node_command(const std::vector<std::string>& words);
  bool kill(int id);
  bool pause(int id) { return processes_.pause(name_of(id)); }
  bool resume(int id) { return processes_.resume(name_of(id)); }
  void forward_to_operator(std::string_view line);
  void view(const std::vector<int>& which);
  void cut(int one, int other);
  void input(int id, std::string_view line);
  int parse_id(const std::string& word) const;

  asio::io_context& io_;
  const Setup setup_;
  const std::vector<int> ids_;  // without the operator
  Print print_;
  hosts::Network* network_;
  std::size_t starting_ = 0;         // processes that are not ready yet, at the start
  std::set<int> failed_;             // ended by themselves and with an error
  std::map<int, Control> controls_;  // of the processes that are ready
  std::multimap<int, hosts::PublishedPort> published_;
  Fleet processes_;
};

}  // namespace octet::cluster
