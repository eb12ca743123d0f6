#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "graders/dsl/net/server_process.h"
#include "stage1-sockets/api/solution.h"

/// A solution's servers, each in its own process. With port 0, the system chooses the port.
namespace octet::sockets::trial {

grading::StartServer echo_server(EchoConfig config = {}, std::uint16_t port = 0);
grading::StartServer kv_server(KvConfig config = {});
grading::StartServer chat_server(ChatConfig config = {});

/// In most tests a server must have less memory than this, whatever its clients do. What it takes
/// at its start counts, too.
inline constexpr std::size_t modest_memory = 16 << 20;

/// Fails the test unless the echo server answers a new client, and not before its frame is
/// complete.
void expect_served(grading::ServerProcess& server, const std::string& name);

}  // namespace octet::sockets::trial
