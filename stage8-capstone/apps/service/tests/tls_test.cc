#include <gtest/gtest.h>
#include <openssl/ssl.h>

#include <array>
#include <asio/read.hpp>
#include <asio/write.hpp>
#include <chrono>
#include <fstream>
#include <thread>

#include "runtime/http/server.h"
#include "runtime/read_file.h"
#include "runtime/temporary_folder.h"
#include "stage8-capstone/apps/demo/event_loop.h"
#include "stage8-capstone/apps/service/electives/https/terminator.h"

namespace octet::service::app {
namespace {

using namespace std::chrono_literals;

/// Runs an HTTP echo server behind the TLS terminator on a background thread.
class SecureEcho {
 public:
  SecureEcho(Clock::duration handshake_timeout, std::size_t max_handshakes) {
    certificate_.ensure_valid(std::time(nullptr));
    asio::ip::tcp::acceptor acceptor(io_, loopback(0));
    at_ = acceptor.local_endpoint();
    terminate_tls(std::move(acceptor),
                  {certificate_, loopback(server_.port()), handshake_timeout, max_handshakes});
    thread_ = std::jthread([this] { io_.run(); });
  }
  ~SecureEcho() { io_.stop(); }

  asio::ip::tcp::socket connect() {
    asio::ip::tcp::socket socket(io_);
    socket.connect(at_);
    return socket;
  }

  /// Sends a request after verifying the certificate, and returns the response only after a clean
  /// TLS shutdown.
  std::string ask(const std::string& body) {
    asio::ip::tcp::socket socket = connect();

    const std::shared_ptr<SSL_CTX> context(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
    SSL_CTX_load_verify_file(context.get(), certificate_.file().c_str());
    SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER, nullptr);

    const std::shared_ptr<SSL> tls(SSL_new(context.get()), SSL_free);
    X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(tls.get()), "127.0.0.1");
    SSL_set1_host(tls.get(), "localhost");
    SSL_set_fd(tls.get(), socket.native_handle());
    if (SSL_connect(tls.get()) != 1) return "";

    const std::string request =
        "POST / HTTP/1.0\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
    SSL_write(tls.get(), request.data(), static_cast<int>(request.size()));

    std::string response;
    std::array<char, 4096> bytes{};
    for (std::size_t size = 0; SSL_read_ex(tls.get(), bytes.data(), bytes.size(), &size) == 1;) {
      response.append(bytes.data(), size);
    }
    return SSL_get_shutdown(tls.get()) == SSL_RECEIVED_SHUTDOWN ? response : "";
  }

 private:
  static asio::awaitable<http::Response> echo(const http::Request& request) {
    co_return http::Response{.body = request.body};
  }

  TemporaryFolder folder_;
  Certificate certificate_{folder_.path()};
  asio::io_context io_;
  http::Server server_{io_, loopback(0), echo};
  asio::ip::tcp::endpoint at_;
  std::jthread thread_;
};

/// Waits for the peer to close the connection and returns true if it sent no HTTP response.
bool is_rejected(asio::ip::tcp::socket& socket) {
  std::string bytes;
  asio::error_code end;
  asio::read(socket, asio::dynamic_buffer(bytes), end);
  return !bytes.starts_with("HTTP");
}

TEST(Tls, PlaintextAndSilentClientsDoNotBlockOthers) {
  SecureEcho server(1h, 2);
  auto plain = server.connect();
  asio::write(plain, asio::buffer(std::string("GET / HTTP/1.0\r\n\r\n")));
  EXPECT_TRUE(is_rejected(plain));

  auto oldest = server.connect();
  const auto silent = server.connect();
  const std::string body(100'000, 'x');
  EXPECT_TRUE(server.ask(body).ends_with(body));
  EXPECT_TRUE(is_rejected(oldest));
}

TEST(Tls, AHandshakeHasATimeLimit) {
  SecureEcho server(0s, 2);
  auto silent = server.connect();
  EXPECT_TRUE(is_rejected(silent));
}

TEST(Certificate, IsKeptUntilItExpiresOrIsDamaged) {
  const TemporaryFolder folder;
  const Certificate certificate{folder.path() / "tls"};
  const auto on_day = [&](std::time_t day) {
    certificate.ensure_valid(1'800'000'000 + day * 86'400);
    return read_file(certificate.file());
  };

  const std::string first = on_day(0);
  EXPECT_EQ(on_day(88), first);

  const std::string renewed = on_day(90);
  EXPECT_NE(renewed, first);

  std::ofstream(certificate.key_file()) << "damaged";
  using enum std::filesystem::perms;
  std::filesystem::permissions(certificate.key_file(),
                               owner_read | owner_write | group_read | others_read);
  EXPECT_NE(on_day(91), renewed);
  EXPECT_EQ(status(certificate.key_file()).permissions(), owner_read | owner_write);
}

}  // namespace
}  // namespace octet::service::app
