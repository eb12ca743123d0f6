#pragma once

#include <array>
#include <asio/buffer.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/post.hpp>
#include <asio/write.hpp>
#include <list>
#include <string>
#include <thread>

#include "graders/harness/net/server_process.h"

/// Small servers for tests of the harness. Each has a behaviour: what it does with the bytes of a
/// read.
namespace octet::grading {

using Socket = asio::ip::tcp::socket;
using Behaviour = std::function<void(Socket&, const std::string& bytes)>;

class SmallServer {
 public:
  SmallServer(asio::io_context& io, Behaviour behaviour)
      : acceptor_(io, {asio::ip::address_v4::loopback(), 0}), behaviour_(std::move(behaviour)) {
    accept();
  }

  std::uint16_t port() const { return acceptor_.local_endpoint().port(); }

  void stop() {
    acceptor_.close();
    for (Session& session : sessions_) session.socket.close();
  }

 private:
  struct Session {
    Socket socket;
    std::array<char, 4096> buffer = {};
  };

  void accept() {
    acceptor_.async_accept([this](asio::error_code error, Socket socket) {
      if (error) return;
      sessions_.push_back({std::move(socket)});
      if (behaviour_) read(sessions_.back());
      accept();
    });
  }

  void read(Session& session) {
    const auto on_bytes = [this, &session](asio::error_code error, std::size_t size) {
      if (error) return;
      behaviour_(session.socket, std::string(session.buffer.data(), size));
      read(session);
    };
    session.socket.async_read_some(asio::buffer(session.buffer), on_bytes);
  }

  asio::ip::tcp::acceptor acceptor_;
  Behaviour behaviour_;
  std::list<Session> sessions_;
};

/// A server without a behaviour never reads.
inline StartServer with_behaviour(Behaviour behaviour) {
  return [behaviour](asio::io_context& io) {
    const auto server = std::make_shared<SmallServer>(io, behaviour);
    return HostedServer{
        .server = server, .port = server->port(), .stop = [raw = server.get()] { raw->stop(); }};
  };
}

inline void echo(Socket& socket, const std::string& bytes) {
  asio::error_code ignored;
  asio::write(socket, asio::buffer(bytes), ignored);
}

inline StartServer echoes() {
  return with_behaviour(echo);
}

/// Does the same as echoes(), when a timer of this kind has expired.
template <class AnyTimer>
StartServer echoes_after(std::chrono::milliseconds delay) {
  return with_behaviour([delay](Socket& socket, const std::string& bytes) {
    const auto timer = std::make_shared<AnyTimer>(socket.get_executor(), delay);
    timer->async_wait([timer, &socket, bytes](asio::error_code) { echo(socket, bytes); });
  });
}

/// Follows the behaviour in a new thread for each read.
inline StartServer in_threads(Behaviour behaviour) {
  return with_behaviour([behaviour](Socket& socket, const std::string& bytes) {
    std::thread(behaviour, std::ref(socket), bytes).detach();
  });
}

inline void spin(asio::io_context& io) {
  asio::post(io, [&io] { spin(io); });
}

/// Echoes, in a loop that never waits.
inline HostedServer spins_and_echoes(asio::io_context& io) {
  spin(io);
  return echoes()(io);
}

}  // namespace octet::grading
