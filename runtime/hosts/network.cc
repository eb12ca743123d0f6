#include "runtime/hosts/network.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <system_error>

namespace octet::hosts {
namespace {

constexpr auto subnet = "10.77.0.0/16";
constexpr auto router_address = "10.77.255.254";

}  // namespace

Network::Network() try {
  router_.run([] {
    std::ofstream forwarding("/proc/sys/net/ipv4/ip_forward");
    if (!(forwarding << 1 << std::flush)) throw std::runtime_error("/proc/sys is read-only");
  });
  router_.ip(fmt::format("route add blackhole {}", subnet));

  // Fail early if the kernel doesn't support veth links or routing rules.
  router_.ip("link add probe type veth");
  router_.ip("rule add iif probe blackhole");
} catch (const std::runtime_error& error) {
  throw Unavailable(fmt::format(
      "this machine cannot make hosts in network namespaces ({}); see docs/learn/machines.md",
      error.what()));
}

int Network::add(const std::string& host) {
  if (!std::ranges::contains(hosts_, host, &Host::name)) plug_in(hosts_.emplace_back(Host{host}));
  return find(host).space.descriptor();
}

std::string Network::move(const std::string& host) {
  reconnect(host);
  Host& moved = find(host);
  moved.space.ip("link delete eth0");
  plug_in(moved);
  return moved.address;
}

void Network::cut(const std::string& one, const std::string& other) {
  const Cut cut = std::minmax(find(one).address, find(other).address);
  if (one == other) throw std::runtime_error("a host has no link to itself; name two hosts");
  if (cuts_.insert(cut).second) change_rules("add", cut);
}

void Network::isolate(const std::string& host) {
  for (const Host& other : hosts_) {
    if (other.name != host) cut(host, other.name);
  }
}

void Network::reconnect(const std::string& host) {
  for (const Host& other : hosts_) {
    const Cut cut = std::minmax(find(host).address, other.address);
    if (cuts_.erase(cut) > 0) change_rules("delete", cut);
  }
}

void Network::heal() {
  for (const Cut& cut : std::exchange(cuts_, {})) change_rules("delete", cut);
}

Network::Host& Network::find(const std::string& name) {
  const auto host = std::ranges::find(hosts_, name, &Host::name);
  if (host == hosts_.end()) throw std::runtime_error(fmt::format("there is no host \"{}\"", name));
  return *host;
}

void Network::plug_in(Host& host) {
  ++address_count_;
  host.address = fmt::format("10.77.{}.{}", address_count_ / 256, address_count_ % 256);

  router_.ip(fmt::format("link add {} up type veth peer name eth0 netns /dev/stdin", host.address),
             &host.space);
  router_.ip(fmt::format("address add {0} peer {1} dev {1}", router_address, host.address));

  host.space.ip("link set eth0 up");
  host.space.ip(fmt::format("address add {} peer {} dev eth0", host.address, router_address));
  host.space.ip(fmt::format("route add {} via {}", subnet, router_address));

  write_names();
}

/// Lines are rewritten at fixed offsets so that a concurrent reader doesn't miss a name.
void Network::write_names() const {
  std::string text = "127.0.0.1 localhost\n";
  for (const Host& host : hosts_) text += fmt::format("{:<15} {}\n", host.address, host.name);
  if (lseek(names_.number(), 0, SEEK_SET) != 0 || !names_.write_all(text)) {
    throw std::system_error(errno, std::generic_category(), "cannot write the private /etc/hosts");
  }
}

/// We drop packets at the router because a rule on the host would report an error to the sender.
void Network::change_rules(const char* verb, const Cut& cut) const {
  for (const auto& [from, to] : {cut, Cut(cut.second, cut.first)}) {
    router_.ip(fmt::format("rule {} priority 1 from {} to {} blackhole", verb, from, to));
  }
}

}  // namespace octet::hosts
