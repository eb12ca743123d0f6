#include "graders/stage8-capstone/proxy/proxy_control.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <asio/buffer.hpp>
#include <memory>
#include <sstream>
#include <utility>

#include "graders/harness/graded_test.h"

namespace octet::service::grader {
namespace {

using asio::ip::udp;

// The commands, each of which is one byte.
constexpr char change = 'c';
constexpr char state = 's';

std::string describe(std::vector<UpstreamState> upstreams) {
  std::ranges::sort(upstreams, {}, &UpstreamState::host);
  std::string text;
  for (const UpstreamState& upstream : upstreams) {
    text +=
        fmt::format("{}host {}: {}, {} in progress", text.empty() ? "" : "; ", upstream.host.value,
                    upstream.is_usable ? "usable" : "not usable", upstream.in_progress);
  }
  return text;
}

/// Encodes an attempt as the words that ProxyControl::attempts() reads back.
std::string describe(const Attempt& attempt) {
  return fmt::format("attempt {} {} {} {} {} {}", attempt.host.value,
                     static_cast<int>(attempt.outcome), (attempt.end - attempt.begin).count(),
                     attempt.span.trace_id, attempt.span.span_id, attempt.span.parent_id);
}

/// Counterpart of ProxyControl in the proxy's process, which uses one UDP packet per command or
/// reply.
class ControlServer {
 public:
  ControlServer(asio::io_context& io, std::uint16_t port) : socket_(io, udp::v4()) {
    socket_.connect({asio::ip::address_v4::loopback(), port});
    answer("ready");
  }

  void answer(const std::string& text) {
    if (socket_.is_open()) socket_.send(asio::buffer(text));
  }

  /// Starts executing commands on `proxy`.
  void serve(std::shared_ptr<AnyProxy> proxy, const ProxyConfig& first, const ProxyConfig& later) {
    proxy_ = std::move(proxy);
    current_ = first;
    later_ = later;
    wait();
  }

  void stop() {
    socket_.close();
    proxy_->stop();
  }

 private:
  void wait() {
    const auto on_command = [this](asio::error_code stopped, std::size_t) {
      if (stopped) return;
      if (command_ == change) {
        std::swap(current_, later_);
        proxy_->set_upstreams(current_.upstreams, current_.algorithm);
      }
      if (command_ == state) answer(describe(proxy_->upstreams()));
      wait();
    };
    socket_.async_receive(asio::buffer(&command_, 1), on_command);
  }

  udp::socket socket_;
  char command_ = 0;
  std::shared_ptr<AnyProxy> proxy_;
  ProxyConfig current_;
  ProxyConfig later_;
};

}  // namespace

ProxyControl::ProxyControl() : socket_(io_, {asio::ip::address_v4::loopback(), 0}) {
  socket_.non_blocking(true);
}

grading::StartServer ProxyControl::start(const Upstreams& upstreams, const Upstreams& later,
                                         const ProxyConfig& config,
                                         std::optional<Algorithm> later_algorithm) const {
  ProxyConfig changed = with_upstreams(config, later);
  changed.algorithm = later_algorithm.value_or(config.algorithm);

  return [first = with_upstreams(config, upstreams), changed,
          port = socket_.local_endpoint().port()](asio::io_context& io) {
    const auto commands = std::make_shared<ControlServer>(io, port);
    ProxyConfig traced = first;
    traced.on_attempt = [raw = commands.get()](const Attempt& one) { raw->answer(describe(one)); };

    const std::shared_ptr<AnyProxy> proxy = start_proxy(io, traced);
    commands->serve(proxy, first, changed);
    return grading::HostedServer{
        .server = commands, .port = proxy->port(), .stop = [raw = commands.get()] { raw->stop(); }};
  };
}

/// Sends a command and returns all packets that have arrived since the last one.
std::vector<std::string> ProxyControl::call(ProxyProcess& proxy, char command) {
  proxy.settle();  // let the proxy handle all earlier events first
  std::vector<std::string> answers = receive();
  socket_.send_to(asio::buffer(&command, 1), proxy_);
  proxy.settle();
  for (std::string& answer : receive()) answers.push_back(std::move(answer));
  return answers;
}

std::vector<std::string> ProxyControl::receive() {
  std::vector<std::string> answers;
  std::array<char, 4096> packet;
  asio::error_code error;
  for (;;) {
    const std::size_t size = socket_.receive_from(asio::buffer(packet), proxy_, 0, error);
    if (error) return answers;
    answers.emplace_back(packet.data(), size);
  }
}

void ProxyControl::change(ProxyProcess& proxy) {
  grading::log_step("the test calls set_upstreams()");
  call(proxy, grader::change);
}

std::string ProxyControl::state(ProxyProcess& proxy) {
  std::string state = "nothing";
  for (const std::string& answer : call(proxy, grader::state)) {
    if (answer.starts_with("host ")) state = answer;
  }
  return state;
}

std::vector<Attempt> ProxyControl::attempts(ProxyProcess& proxy) {
  std::vector<Attempt> attempts;
  for (const std::string& answer : call(proxy, grader::state)) {
    if (!answer.starts_with("attempt ")) continue;

    std::istringstream words(answer);
    std::string attempt;
    int outcome = 0;
    Clock::rep time = 0;
    Attempt& last = attempts.emplace_back();
    words >> attempt >> last.host.value >> outcome >> time >> last.span.trace_id >>
        last.span.span_id >> last.span.parent_id;
    last.end = last.begin + Clock::duration(time);
    last.outcome = static_cast<Outcome>(outcome);
  }
  return attempts;
}

}  // namespace octet::service::grader
