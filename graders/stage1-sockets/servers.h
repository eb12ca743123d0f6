#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "graders/harness/net/server_process.h"
#include "graders/harness/net/wire.h"
#include "stage1-sockets/api/solution.h"

/// Factories for running the solution's servers in a ServerProcess. Port 0 selects an ephemeral
/// port.
namespace octet::sockets::grader {

grading::StartServer echo_server(EchoConfig config = {}, std::uint16_t port = 0);
grading::StartServer kv_server(KvConfig config = {});
grading::StartServer chat_server(ChatConfig config = {});

/// Bound on a server's memory in most tests, including whatever it allocates at startup.
inline constexpr std::size_t memory_limit = 16 << 20;

/// Servers must tolerate a client that pauses for this long (rule 1a.6).
inline constexpr std::chrono::seconds almost_a_minute{59};

/// Sends `request` in three pieces, pausing almost a minute before each, and expects `reply`
/// (1a.6).
void expect_pauses_to_be_allowed(grading::ServerProcess& server, const std::string& request,
                                 const std::string& reply);

/// Checks a lingering close (1a.2). The last of `requests` should make the server close, after
/// which our slow client keeps sending and never half-closes. The client must still receive
/// `replies`, and the server must close within 10 seconds. Use about 20 KB of replies, which fit in
/// the server's send buffer but not the client's receive buffer.
void expect_lingering_close(grading::ServerProcess& server, const std::string& requests,
                            const std::string& replies);

/// Checks for memory leaks using many clients that each send `request`, expect `reply`, and then
/// reset or half-close (1a.7).
void expect_no_connection_leak(const grading::StartServer& start_server, const std::string& request,
                               const std::string& reply);

/// Sends the rest of some frames, and expects all `frames` to come back.
void expect_echoes(grading::Wire& wire, std::string_view frames, std::size_t already_sent = 0);

/// Sends a frame to the echo server, and fails the test unless it comes back.
void expect_echo(grading::Wire& wire, const std::string& payload);

/// Checks that the echo server serves a new client and waits for a complete frame before replying.
void expect_served(grading::ServerProcess& server, const std::string& name);

}  // namespace octet::sockets::grader
