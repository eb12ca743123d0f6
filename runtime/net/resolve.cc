#include "runtime/net/resolve.h"

#include <algorithm>
#include <asio/io_context.hpp>
#include <asio/ip/v6_only.hpp>
#include <asio/steady_timer.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>
#include <future>
#include <map>
#include <optional>
#include <stdexcept>
#include <thread>

namespace octet::net {
namespace {

using namespace std::chrono_literals;
using Ips = std::vector<asio::ip::address>;

constexpr auto slow_answer = 250ms;
constexpr auto poll_interval = 2ms;

/// Returns the IPv6 wildcard if the machine supports dual-stack sockets, and otherwise the IPv4
/// one.
asio::ip::address every_address() {
  asio::io_context io;
  asio::ip::tcp::socket probe(io);
  asio::ip::v6_only is_v6_only;
  asio::error_code error;
  probe.open(asio::ip::tcp::v6(), error);
  if (!error) probe.get_option(is_v6_only, error);
  if (error || is_v6_only.value()) return asio::ip::address_v4::any();
  return asio::ip::address_v6::any();
}

std::optional<asio::ip::address> without_lookup(const std::string& host) {
  if (host == "*") return every_address();
  asio::error_code error;
  const auto ip = asio::ip::make_address(host == "localhost" ? "127.0.0.1" : host, error);
  return error ? std::nullopt : std::optional(ip);
}

/// Blocking lookup that returns nullopt if no name server responds.
std::optional<Ips> look_up(const std::string& name) {
  asio::io_context io;
  asio::error_code error;
  Ips ips;
  for (const auto& entry : asio::ip::tcp::resolver(io).resolve(name, "0", error)) {
    ips.push_back(entry.endpoint().address());
  }

  if (error == asio::error::host_not_found_try_again) return std::nullopt;
  std::sort(ips.begin(), ips.end());  // IPv4 comes first
  return ips;
}

/// Resolves one name on a detached thread, with at most one lookup in flight. Asio's resolver uses
/// a single thread for all names and joins it at exit, so one slow name (such as a sleeping
/// laptop's) would delay both other lookups and Ctrl-C.
class Lookup {
 public:
  void start(const std::string& name) {
    if (is_running()) return;
    std::packaged_task<std::optional<Ips>()> task([name] { return look_up(name); });
    answer_ = task.get_future();
    is_unknown_ = false;
    std::thread(std::move(task)).detach();
  }

  /// As a side effect, collects the result of a completed lookup.
  bool is_running() {
    if (!answer_.valid()) return false;
    if (answer_.wait_for(0s) != std::future_status::ready) return true;
    const std::optional<Ips> ips = answer_.get();
    is_unknown_ = ips && ips->empty();
    if (ips && !is_unknown_) last_good_ = *ips;
    return false;
  }

  Ips result() const { return is_unknown_ ? Ips() : last_good_; }

 private:
  std::future<std::optional<Ips>> answer_;
  Ips last_good_;
  bool is_unknown_ = false;
};

Lookup& lookup_of(const std::string& name) {
  thread_local std::map<std::string, Lookup> lookups;
  return lookups[name];
}

}  // namespace

asio::ip::tcp::endpoint endpoint_of(const Address& address) {
  if (const auto ip = without_lookup(address.host)) return {*ip, address.port};
  const Ips ips = look_up(address.host).value_or(Ips());
  if (ips.empty()) throw std::runtime_error("cannot find the host " + address.host);
  return {ips.front(), address.port};
}

/// We poll because the lookup thread can outlive the io_context and therefore can't post to it.
asio::awaitable<std::vector<asio::ip::tcp::endpoint>> resolve(Address address,
                                                              std::chrono::milliseconds timeout) {
  std::vector<asio::ip::tcp::endpoint> endpoints;
  if (const auto ip = without_lookup(address.host)) {
    endpoints.emplace_back(*ip, address.port);
    co_return endpoints;
  }

  Lookup& lookup = lookup_of(address.host);
  lookup.start(address.host);
  if (!lookup.result().empty()) timeout = std::min(timeout / 2, slow_answer);

  const auto deadline = std::chrono::steady_clock::now() + timeout;
  asio::steady_timer pause(co_await asio::this_coro::executor);
  while (lookup.is_running() && std::chrono::steady_clock::now() < deadline) {
    pause.expires_after(poll_interval);
    co_await pause.async_wait(asio::use_awaitable);
  }

  for (const auto& ip : lookup.result()) endpoints.emplace_back(ip, address.port);
  co_return endpoints;
}

}  // namespace octet::net
