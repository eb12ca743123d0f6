#pragma once

#include <array>
#include <asio/buffer.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/write.hpp>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <sstream>
#include <string>
#include <utility>
#include <variant>

#include "cap/register.h"
#include "echo/frame_codec.h"
#include "runtime/clock.h"
#include "stage1-sockets/api/frames.h"

/// Runs two register replicas over loopback TCP, connected by a link that the demo can cut.
namespace octet::sockets::demo {

using asio::ip::tcp;

/// Encodes every message type as the same five fields, leaving unused fields empty or 0.
inline std::string encode(const PeerMessage& message) {
  return std::visit(
      [&](const auto& known) {
        Versioned stored;
        if constexpr (requires { known.stored; }) stored = known.stored;
        std::ostringstream out;
        out << message.index() << ' ' << known.request << ' ' << stored.version.counter << ' '
            << stored.version.writer << ' ' << stored.value;
        return out.str();
      },
      message);
}

inline PeerMessage decode(const std::string& bytes) {
  std::istringstream in(bytes);
  std::size_t kind = 0;
  RequestId request = 0;
  Versioned stored;
  in >> kind >> request >> stored.version.counter >> stored.version.writer;
  in.ignore(1);
  std::getline(in, stored.value);

  switch (kind) {
    case 0:
      return Query{request};
    case 1:
      return QueryReply{request, stored};
    case 2:
      return Update{request, stored};
    default:
      return UpdateAck{request};
  }
}

/// Sends and receives whole frames on a socket. Each pending read holds a reference that keeps this
/// object alive.
class FrameSocket : public std::enable_shared_from_this<FrameSocket> {
 public:
  FrameSocket(tcp::socket socket, std::function<void(const std::string&)> on_frame)
      : socket_(std::move(socket)), on_frame_(std::move(on_frame)) {}

  void read() {
    socket_.async_read_some(asio::buffer(bytes_),
                            [self = shared_from_this()](asio::error_code error, std::size_t count) {
                              if (error) return;
                              self->decoder_.feed({self->bytes_.data(), count});
                              while (const auto payload = self->decoder_.next()) {
                                self->on_frame_(*payload);
                              }
                              self->read();
                            });
  }

  void send(const std::string& payload) {
    std::string frame;
    append_frame(frame, payload);
    asio::write(socket_, asio::buffer(frame));  // small enough not to block
  }

  void close() { socket_.close(); }

 private:
  tcp::socket socket_;
  std::function<void(const std::string&)> on_frame_;
  FrameDecoder decoder_{default_max_payload};
  std::array<char, 4096> bytes_{};
};

/// Connects a Register to its peer and provides blocking reads and writes with a timeout.
class Replica {
 public:
  static constexpr Clock::duration answer_timeout = std::chrono::milliseconds(200);

  Replica(asio::io_context& io, RegisterConfig config, const tcp::endpoint& link)
      : io_(io), register_(config), timeout_(io) {
    tcp::socket socket(io);
    socket.connect(link);
    peer_ = std::make_shared<FrameSocket>(std::move(socket), [this](const std::string& payload) {
      act([&](RegisterEffects& effects) { register_.receive(decode(payload), effects); });
    });
    peer_->read();
  }
  ~Replica() { peer_->close(); }

  Response read() {
    return await_answer([&](RegisterEffects& effects) { register_.read(request_, effects); });
  }
  Response write(const std::string& value) {
    return await_answer(
        [&](RegisterEffects& effects) { register_.write(request_, value, effects); });
  }
  void exchange() {
    act([&](RegisterEffects& effects) { register_.exchange(effects); });
  }

 private:
  template <class Action>
  void act(Action action) {
    RegisterEffects effects;
    action(effects);
    for (const PeerMessage& message : effects.to_peer) peer_->send(encode(message));
    for (const auto& [request, answer] : effects.to_clients) answers_[request] = answer;
  }

  /// Starts a request and runs the event loop, which also drives the other replica, until the
  /// response arrives.
  template <class Action>
  Response await_answer(Action action) {
    ++request_;
    act(action);

    timeout_.expires_after(answer_timeout);
    timeout_.async_wait([this, request = request_](asio::error_code cancelled) {
      if (cancelled) return;
      act([&](RegisterEffects& effects) { register_.on_peer_timeout(request, effects); });
    });

    while (!answers_.contains(request_)) io_.run_one();
    timeout_.cancel();
    return answers_.at(request_);
  }

  asio::io_context& io_;
  Register register_;
  Timer timeout_;
  std::shared_ptr<FrameSocket> peer_;
  RequestId request_ = 0;
  std::map<RequestId, Response> answers_;
};

/// Proxy that forwards frames between the replicas, or drops them while the link is cut.
class Link {
 public:
  explicit Link(asio::io_context& io) : acceptor_(io, {asio::ip::address_v4::loopback(), 0}) {}
  ~Link() {
    for (const auto& end : ends_) {
      if (end) end->close();
    }
  }

  tcp::endpoint endpoint() const { return acceptor_.local_endpoint(); }

  /// Accepts the connection of one replica, which has already connected.
  void accept(std::size_t end) {
    ends_.at(end) = std::make_shared<FrameSocket>(
        acceptor_.accept(), [this, end](const std::string& payload) { forward(1 - end, payload); });
    ends_.at(end)->read();
  }

  void cut() { is_cut_ = true; }
  void heal() { is_cut_ = false; }

  int forwarded() const { return forwarded_; }
  int lost() const { return lost_; }

 private:
  void forward(std::size_t to, const std::string& payload) {
    ++(is_cut_ ? lost_ : forwarded_);
    if (!is_cut_) ends_.at(to)->send(payload);
  }

  tcp::acceptor acceptor_;
  std::array<std::shared_ptr<FrameSocket>, 2> ends_;
  bool is_cut_ = false;
  int forwarded_ = 0;
  int lost_ = 0;
};

}  // namespace octet::sockets::demo
