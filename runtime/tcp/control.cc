#include "runtime/tcp/control.h"

#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/error.hpp>
#include <asio/read_until.hpp>
#include <asio/redirect_error.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <utility>

#include "runtime/parse.h"
#include "runtime/tcp/accept.h"
#include "runtime/tcp/runner.h"
#include "runtime/tcp/spawn.h"
#include "runtime/text/lines.h"

namespace octet::tcp {
namespace {

constexpr std::size_t max_line = 1U << 20;    // bytes
constexpr std::size_t max_queue = 16U << 20;  // bytes
constexpr std::size_t max_unsent = 1'000;     // outputs buffered while no client is connected

}  // namespace

struct Control::Session : std::enable_shared_from_this<Session> {
  explicit Session(asio::ip::tcp::socket connected) : socket(std::move(connected)) {}

  /// Queues a line, or disconnects the client if it has stopped reading.
  void send_line(std::string_view line) {
    if (queue.size() > max_queue) {
      asio::error_code ignored;
      socket.shutdown(asio::socket_base::shutdown_both, ignored);
      return;
    }
    queue.append(line).append("\n");
    if (is_writing) return;

    is_writing = true;
    asio::co_spawn(
        socket.get_executor(), [self = shared_from_this()] { return self->write(); }, rethrow);
  }

  asio::awaitable<void> write() {
    const auto self = shared_from_this();
    asio::error_code error;
    while (!error && !queue.empty()) {
      const std::string lines = std::exchange(queue, {});
      co_await asio::async_write(socket, asio::buffer(lines),
                                 asio::redirect_error(asio::use_awaitable, error));
    }
    is_writing = false;
  }

  asio::ip::tcp::socket socket;
  std::string queue;
  bool is_writing = false;
};

Control::Control(asio::io_context& io, const asio::ip::tcp::endpoint& listen, Runner& runner,
                 ParseInput parse_input)
    : io_(io), acceptor_(io, listen), runner_(runner), parse_input_(std::move(parse_input)) {
  runner_.on_output = [this](const Bytes& output) { broadcast(output); };

  const auto begin = [this](asio::ip::tcp::socket socket) {
    const auto session = std::make_shared<Session>(std::move(socket));
    sessions_.insert(session);
    for (const std::string& line : std::exchange(unsent_, {})) session->send_line(line);
    asio::co_spawn(io_, serve(session), rethrow);
  };
  asio::co_spawn(io_, accept_each(acceptor_, begin), rethrow);
}

asio::awaitable<void> Control::serve(std::shared_ptr<Session> session) {
  Connections::Entry entry(connections_, session->socket);
  std::string input;
  asio::error_code error;
  while (!error) {
    const std::size_t length =
        co_await asio::async_read_until(session->socket, asio::dynamic_buffer(input, max_line),
                                        '\n', asio::redirect_error(asio::use_awaitable, error));
    if (error == asio::error::not_found) {
      session->send_line("error: the line exceeds the limit of " + std::to_string(max_line) +
                         " bytes");
    }
    if (error) break;

    std::string line = input.substr(0, length - 1);
    input.erase(0, length);
    if (line.ends_with('\r')) line.pop_back();
    if (is_http_request(line)) break;

    entry.set_idle();
    if (line.empty()) continue;
    if (line == "view") co_await runner_.wait_for_start();
    if (line.starts_with("input ")) co_await runner_.wait_for_capacity();
    session->send_line(answer(line));
  }
  sessions_.erase(session);
}

std::string Control::answer(std::string_view line) {
  const std::string_view command = line.substr(0, line.find(' '));
  const std::string_view rest = line.substr(std::min(command.size() + 1, line.size()));
  if (line == "view") return runner_.node().view_json();
  if (line == "heal") {
    runner_.heal();
    return "ok";
  }
  if (command == "cut") {
    const std::optional<NodeId> peer = to_integer<std::uint32_t>(rest);
    if (!peer || !runner_.has_peer(*peer)) return "error: no node has this number";
    runner_.cut(*peer);
    return "ok";
  }
  if (command == "input") {
    const auto input = parse_input_(rest);
    if (!input) return "error: invalid input for this protocol";
    return runner_.input(*input) ? "ok" : "error: the node cannot decode this input";
  }
  return "error: expected view, cut NODE, heal or input TEXT";
}

void Control::broadcast(const Bytes& output) {
  const Shown shown = runner_.node().show(List::output, output);
  const std::string line = "output " + shown.name + " " + shown.json;
  for (const auto& session : sessions_) session->send_line(line);

  if (!sessions_.empty()) return;
  unsent_.push_back(line);
  if (unsent_.size() > max_unsent) unsent_.pop_front();
}

}  // namespace octet::tcp
