#include "runtime/tls/transport.h"

#include <asio/ssl.hpp>
#include <asio/ssl/impl/src.hpp>
#include <asio/steady_timer.hpp>
#include <expected>
#include <stdexcept>

#include "runtime/net/connect.h"
#include "runtime/tls/certificates.h"

namespace octet::tls {
namespace {

using namespace std::chrono_literals;

constexpr auto handshake_timeout = 10s;
constexpr auto max_client_silence = 2s;   // also bounds TCP's retransmission backoff
constexpr auto max_server_silence = 10s;  // just reclaims abandoned connections

bool names(X509* certificate, std::uint32_t id) {
  return certificate != nullptr && X509_check_host(certificate, common_name(id).c_str(), 0,
                                                   X509_CHECK_FLAG_NO_WILDCARDS, nullptr) == 1;
}

/// Describes a verification error, as a phrase to follow "the certificate".
std::string flaw_of(long result) {
  if (result == X509_V_ERR_CERT_HAS_EXPIRED) return "has expired";
  if (result == X509_V_ERR_CERT_NOT_YET_VALID) return "is not valid yet by this machine's clock";
  return "belongs to another cluster";
}

class TlsStream final : public net::Stream, public std::enable_shared_from_this<TlsStream> {
 public:
  TlsStream(asio::ip::tcp::socket connected, asio::ssl::context& context)
      : Stream(std::move(connected)), tls_(socket(), context) {}

  asio::awaitable<HandshakeResult> handshake(Side side) override {
    const bool is_client = side == Side::client;
    if (socket().is_open())
      net::limit_silence(socket(), is_client ? max_client_silence : max_server_silence);

    asio::steady_timer deadline(socket().get_executor(), handshake_timeout);
    deadline.async_wait([self = shared_from_this()](asio::error_code cancelled) {
      if (!cancelled) self->close();
    });

    const auto role = is_client ? asio::ssl::stream_base::client : asio::ssl::stream_base::server;
    asio::error_code error;
    co_await tls_.async_handshake(role, asio::redirect_error(asio::use_awaitable, error));
    if (!error) co_return HandshakeResult();
    if (error.category() != asio::error::get_ssl_category())
      co_return std::unexpected(HandshakeError());

    const long result = SSL_get_verify_result(tls_.native_handle());
    co_return std::unexpected(HandshakeError{
        .refusal = result == X509_V_OK ? "the peer presented no certificate of this cluster"
                                       : "the peer's certificate " + flaw_of(result)});
  }

  bool is_node(std::uint32_t id) override {
    return names(SSL_get0_peer_certificate(tls_.native_handle()), id);
  }

  asio::awaitable<std::size_t> read_some(asio::mutable_buffer into,
                                         asio::error_code& error) override {
    return tls_.async_read_some(into, asio::redirect_error(asio::use_awaitable, error));
  }
  asio::awaitable<std::size_t> write(asio::const_buffer bytes, asio::error_code& error) override {
    return asio::async_write(tls_, bytes, asio::redirect_error(asio::use_awaitable, error));
  }

 private:
  asio::ssl::stream<asio::ip::tcp::socket&> tls_;
};

/// Checks the node's own certificate as its peers will.
int verify_own(SSL_CTX* context) {
  const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check(X509_STORE_CTX_new(),
                                                                              X509_STORE_CTX_free);
  if (!check || X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(context),
                                    SSL_CTX_get0_certificate(context), nullptr) != 1) {
    throw std::bad_alloc();
  }
  return X509_verify_cert(check.get()) == 1 ? X509_V_OK : X509_STORE_CTX_get_error(check.get());
}

void load_files(asio::ssl::context& context, const std::filesystem::path& folder,
                std::uint32_t id) {
  const std::string make_new =
      "run " + certificates_command + " once, and copy its folder to each machine";
  const auto fail = [&](const std::string& problem) {
    throw std::runtime_error(problem + "; " + make_new);
  };

  const std::string own = node_file(folder, id);
  asio::error_code error;
  context.load_verify_file(authority_file(folder), error);
  if (error) fail("cannot read " + authority_file(folder).string());
  context.use_certificate_chain_file(own, error);
  if (!error) context.use_private_key_file(own, asio::ssl::context::pem, error);
  if (error) fail("cannot read " + own);

  if (!names(SSL_CTX_get0_certificate(context.native_handle()), id))
    fail(own + " belongs to another node");
  const int result = verify_own(context.native_handle());
  if (result == X509_V_OK) return;

  const std::string flaw = own + " " + flaw_of(result);
  if (result == X509_V_ERR_CERT_NOT_YET_VALID) {
    throw std::runtime_error(flaw + "; correct the date here, or on the machine that has made it");
  }
  const bool may_be_ahead = result == X509_V_ERR_CERT_HAS_EXPIRED;
  fail(flaw + (may_be_ahead ? "; if this machine's date is right," : ";") +
       " remove the old folder");
}

}  // namespace

net::Transport mutual_tls(const std::filesystem::path& folder, std::uint32_t id) {
  const auto context = std::make_shared<asio::ssl::context>(asio::ssl::context::tlsv13);
  context->set_verify_mode(asio::ssl::verify_peer | asio::ssl::verify_fail_if_no_peer_cert);
  // Disable session tickets, since links never resume a TLS session.
  SSL_CTX_set_num_tickets(context->native_handle(), 0);
  load_files(*context, folder, id);
  return [context](asio::ip::tcp::socket socket) {
    return std::make_shared<TlsStream>(std::move(socket), *context);
  };
}

}  // namespace octet::tls
