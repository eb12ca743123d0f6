#include "graders/stage8-capstone/proxy/proxy_fixture.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <memory>
#include <utility>

#include "graders/harness/graded_test.h"
#include "graders/harness/net/idle.h"
#include "graders/harness/net/watchdog.h"
#include "graders/stage8-capstone/require.h"
#include "runtime/http/allowed_hosts.h"
#include "runtime/http/reader.h"

namespace octet::service::grader {
namespace {

grading::StartServer proxy_with(const ProxyConfig& config) {
  return [config](asio::io_context& io) {
    const std::shared_ptr<AnyProxy> proxy = start_proxy(io, config);
    return grading::HostedServer{
        .server = proxy, .port = proxy->port(), .stop = [raw = proxy.get()] { raw->stop(); }};
  };
}

bool is_complete(const Request& request) {
  http::Reader reader(http::Kind::requests);
  reader.feed(request.head + request.body());
  return reader.is_complete();
}

}  // namespace

std::shared_ptr<AnyProxy> start_proxy(asio::io_context& io, const ProxyConfig& config) {
  // Our requests are for this host, and a solution may receive them with http::Server.
  setenv(http::allowed_hosts_variable, "notes", /*replace=*/1);
  return make_proxy(io, {asio::ip::address_v4::loopback(), 0}, config);
}

ProxyConfig with_upstreams(ProxyConfig config, const Upstreams& upstreams) {
  for (const ScriptedUpstream* const one : upstreams) config.upstreams.push_back(one->address);
  return config;
}

ProxyProcess::ProxyProcess(const Upstreams& upstreams, const ProxyConfig& config)
    : ProxyProcess(proxy_with(with_upstreams(config, upstreams)), upstreams) {}

ProxyProcess::ProxyProcess(const grading::StartServer& make, const Upstreams& upstreams)
    : ServerProcess(make, {.name = "the proxy"}), upstreams_(upstreams) {}

std::vector<Request> ProxyProcess::requests() {
  settle();
  std::vector<Request> all;
  poll(all);
  return all;
}

void ProxyProcess::poll(std::vector<Request>& all) {
  for (ScriptedUpstream* const upstream : upstreams_) {
    for (Request& request : upstream->poll()) all.push_back(std::move(request));
  }
}

std::vector<Request> ProxyProcess::requests(std::size_t expected) {
  std::vector<Request> all;
  grading::Watchdog watchdog(*this);
  grading::IdleWatch watch(pid(), 0, std::chrono::milliseconds(0));

  do {
    watch.sample();
    poll(all);
    const bool is_idle = watch.sample();  // if idle throughout, poll() saw everything sent
    if (!std::ranges::all_of(all, is_complete)) break;
    if (is_idle && all.size() >= expected) return all;
  } while (!watchdog.server_is_mostly_asleep() && !watchdog.wait(-1, 0));

  settle();
  poll(all);
  return all;
}

Request ProxyProcess::expect_request(std::string_view target) {
  const std::vector<Request> all = requests(1);
  std::string request_lines;
  for (const Request& request : all) {
    request_lines += fmt::format(" \"{}\"", request.head.substr(0, request.head.find('\r')));
  }

  require(all.size() == 1 &&
              request_lines.find(fmt::format(" {} HTTP/1.1", target)) != std::string::npos,
          cite("8d.1"), "{} must receive one request for {}, but it has received{}",
          upstreams_.size() == 1 ? upstreams_[0]->name() : "one of the upstreams", target,
          request_lines.empty() ? " nothing" : request_lines);
  return all[0];
}

Request ProxyProcess::forward_get(Wire& client, std::string_view target, std::string_view lines) {
  client.send(get(target, lines));
  return expect_request(target);
}

void ProxyProcess::expect_no_request(const Violation& why) {
  for (const Request& request : requests(0)) {
    grading::fail(why + fmt::format(", but {} received a request", request.upstream->name()));
  }
}

Request ProxyProcess::expect_served(Wire& client, const std::string& target) {
  const Request request = forward_get(client, target);
  expect_reply(request, client, "for " + target);
  return request;
}

std::string get(std::string_view target, std::string_view lines) {
  return fmt::format("GET {} HTTP/1.1\r\nHost: notes\r\n{}\r\n", target, lines);
}

std::string post(std::string_view target, std::size_t length) {
  return fmt::format("POST {} HTTP/1.1\r\nHost: notes\r\nContent-Length: {}\r\n\r\n", target,
                     length);
}

std::string expect_response(Wire& client, unsigned status) {
  http::Reader reader(http::Kind::responses);
  std::string head;
  do {
    reader.next();
    head = client.receive_until("\r\n\r\n");
    reader.feed(head);
  } while (reader.has_head() && reader.head().status < 200);
  require(reader.has_head() && reader.head().status == status, cite("8d.1"),
          "{} must get a response with status {}, but it gets \"{}\"", client.name(), status,
          head.substr(0, head.find('\r')));

  if (reader.head().ends_with_connection) return client.receive_all();
  if (const std::string_view* const length = reader.head().find("Content-Length")) {
    return client.receive(std::stoull(std::string(*length)));
  }

  std::string body;
  while (!reader.is_complete() && !reader.is_broken()) {
    body += client.receive(1);
    reader.feed({&body.back(), 1});
  }
  return body;
}

void expect_reply(const Request& request, Wire& client, const std::string& content) {
  request.reply(content);
  EXPECT_EQ(expect_response(client, 200), content)
      << "the client must get the body of the response to its request" << cite("8d.1");
}

}  // namespace octet::service::grader
