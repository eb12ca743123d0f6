#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "graders/harness/net/server_process.h"
#include "graders/harness/net/wire.h"
#include "graders/stage8-capstone/proxy/scripted_upstream.h"
#include "stage8-capstone/api/solution.h"

namespace octet::service::grader {

using grading::Wire;
using Request = ScriptedUpstream::Request;
using Upstreams = std::vector<ScriptedUpstream*>;

/// Returns `config` with the addresses of `upstreams` added.
ProxyConfig with_upstreams(ProxyConfig config, const Upstreams& upstreams);

/// Starts the solution's proxy on a free port of the loopback.
std::shared_ptr<AnyProxy> start_proxy(asio::io_context& io, const ProxyConfig& config);

/// Runs a solution's proxy in a separate process and observes the upstreams behind it.
class ProxyProcess : public grading::ServerProcess {
 public:
  explicit ProxyProcess(const Upstreams& upstreams, const ProxyConfig& config = {});
  /// Starts the proxy using `make`. `upstreams` must include every upstream to be observed, even if
  /// it is added later.
  ProxyProcess(const grading::StartServer& make, const Upstreams& upstreams);

  /// Waits until the proxy is idle, then returns the requests that the upstreams have received
  /// since the last call.
  std::vector<Request> requests();

  /// Like requests(), but returns as soon as `expected` complete requests have arrived and all of
  /// the proxy's threads are asleep. This is much faster than settle(), which watches the threads
  /// for 50 ms, and at worst we overlook a surplus request.
  std::vector<Request> requests(std::size_t expected);

  /// Waits for the next request, failing the test unless exactly one arrives and it is for
  /// `target`.
  Request expect_request(std::string_view target);

  /// Sends a GET with the extra header `lines` and returns the request as an upstream received it.
  Request forward_get(Wire& client, std::string_view target, std::string_view lines = "");

  /// Fails the test if any upstream has received another request.
  void expect_no_request(const Violation& why);

  /// Sends a GET, replies from the upstream, and checks that the client receives the reply.
  Request expect_served(Wire& client, const std::string& target);

 private:
  /// Appends the requests that the upstreams have received since the last poll.
  void poll(std::vector<Request>& all);

  Upstreams upstreams_;
};

struct OneUpstream {
  Upstreams all() { return {&upstream}; }
  ScriptedUpstream upstream{"the upstream"};
};
struct TwoUpstreams {
  Upstreams all() { return {&left, &right}; }
  ScriptedUpstream left{"the left upstream"};
  ScriptedUpstream right{"the right upstream"};
};
/// Bundles a proxy with OneUpstream or TwoUpstreams, for tests that don't need special upstreams.
template <class Owned>
struct ProxyWith : Owned, ProxyProcess {
  explicit ProxyWith(const ProxyConfig& config = {}) : ProxyProcess(Owned::all(), config) {}
};

/// Builds a GET request with a Host header and the given header `lines`, each terminated by "\r\n".
std::string get(std::string_view target, std::string_view lines = "");

/// Builds the head of a POST with the given Content-Length.
std::string post(std::string_view target, std::size_t length = 0);

/// Receives a final response, skipping any interim ones, and returns the body after checking the
/// status.
std::string expect_response(Wire& client, unsigned status);

/// Replies to `request` from the upstream and checks that `client` receives the reply.
void expect_reply(const Request& request, Wire& client, const std::string& content = "done");

}  // namespace octet::service::grader
