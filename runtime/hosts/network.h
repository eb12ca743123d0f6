#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <set>
#include <stdexcept>
#include <string>
#include <utility>

#include "runtime/hosts/forwarder.h"
#include "runtime/hosts/namespaces.h"

namespace octet::hosts {

/// This machine does not allow network namespaces. The message says what to do.
struct Unavailable : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Hosts on one machine. Each has a network namespace, a name, an address, and a link to a router.
/// This needs no root and does not change the machine's network. The kernel removes a host when
/// this object and the host's processes are gone, even after kill -9.
///
/// The functions throw std::runtime_error for an unknown host.
class Network {
 public:
  /// A process has one network at a time, and makes it before it has threads. Throws Unavailable.
  Network();

  /// Makes the host unless it exists. Returns its namespace for Fleet::place().
  int add(const std::string& host);

  /// Gives the host a new address, and returns it. Its name follows, and its cuts end. Packets for
  /// the old address are dropped.
  std::string move(const std::string& host);

  /// The router drops all packets between the two, and tells neither.
  void cut(const std::string& one, const std::string& other);
  /// Cuts the host from all others.
  void isolate(const std::string& host);
  /// Ends the cuts of one host, or all cuts.
  void reconnect(const std::string& host);
  void heal();

  /// Lets programs of the machine reach a port of the host's loopback, at 127.0.0.1. No cut affects
  /// these connections. The result must not outlive the network.
  [[nodiscard]] PublishedPort publish(std::uint16_t port, const std::string& host) {
    return forwarder_.publish(port, find(host).space);
  }

  /// Calls the function on the host. A socket that it opens stays there.
  void run_on(const std::string& host, const std::function<void()>& function) {
    find(host).space.run(function);
  }

  /// Moves the calling thread to the host. It cannot return to the machine's network.
  void enter(const std::string& host) { find(host).space.enter(); }

 private:
  struct Host {
    std::string name;
    std::string address = {};  // also the name of its link at the router
    NetworkNamespace space = {};
  };
  using Cut = std::pair<std::string, std::string>;  // two addresses, the smaller one first

  Host& find(const std::string& name);
  void plug_in(Host& host);
  void write_names() const;
  void change_rules(const char* verb, const Cut& cut) const;

  Descriptor names_ = make_private_hosts_file();
  NetworkNamespace router_;
  std::list<Host> hosts_;
  int address_count_ = 0;
  std::set<Cut> cuts_;
  Forwarder forwarder_;
};

}  // namespace octet::hosts
