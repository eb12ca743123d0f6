#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>

#include "graders/harness/net/server_process.h"
#include "graders/harness/net/wire.h"
#include "stage1-sockets/api/solution.h"

/// A solution's servers, each in its own process. With port 0, the system chooses the port.
namespace octet::sockets::grader {

grading::StartServer echo_server(EchoConfig config = {}, std::uint16_t port = 0);
grading::StartServer kv_server(KvConfig config = {});
grading::StartServer chat_server(ChatConfig config = {});

/// In most tests a server must have less memory than this, whatever its clients do. What it takes
/// at its start counts, too.
inline constexpr std::size_t memory_limit = 16 << 20;

/// A client that pauses for this long must stay connected (rule 1a.6).
inline constexpr std::chrono::seconds almost_a_minute{59};

/// A new client sends `request` in pieces, and pauses before each. It must get `reply` (1a.6).
void expect_pauses_to_be_allowed(grading::ServerProcess& server, const std::string& request,
                                 const std::string& reply);

/// The last of `requests` makes the server close. A slow client sends more bytes afterwards, and
/// never ends its side. It must get `replies`, and the server must close within 10 seconds (1a.2).
/// Use about 20 KB of replies: they fit into the server's socket, but not into the client's.
void expect_lingering_close(grading::ServerProcess& server, const std::string& requests,
                            const std::string& replies);

/// Many clients send `request`, get `reply`, and end in each way that TCP has. The server must keep
/// no memory for them (1a.7).
void expect_no_connection_leak(const grading::StartServer& start_server, const std::string& request,
                               const std::string& reply);

/// Sends a frame to the echo server, and fails the test unless it comes back.
void expect_echo(grading::Wire& wire, const std::string& payload);

/// Fails the test unless the echo server answers a new client, and not before its frame is
/// complete.
void expect_served(grading::ServerProcess& server, const std::string& name);

}  // namespace octet::sockets::grader
