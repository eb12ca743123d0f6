#pragma once

#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <vector>

#include "runtime/codec/bytes.h"
#include "runtime/crash/channel.h"
#include "runtime/crash/reporter.h"
#include "stage8-capstone/apps/service/sidecar/packets.h"
#include "stage8-capstone/apps/service/stages/crashes.h"

/// How a piece starts, and how it talks to the server whose sidecar it is (sidecar.h).
namespace octet::service::app {

constexpr int host_socket = STDIN_FILENO;

/// Call this first. It closes the inherited descriptors, which would otherwise keep the parent's
/// connections open after the parent has closed them.
inline void begin_piece() {
  report_crashes();

  std::vector<int> inherited;
  for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd")) {
    inherited.push_back(std::stoi(entry.path().filename()));
  }
  for (const int number : inherited) {
    if (number > STDERR_FILENO && number != CrashChannel::inherited_descriptor()) close(number);
  }
}

/// Waits for the host's next message, or exits if the host is gone.
template <class Message>
Message receive_from_host() {
  const std::optional<Bytes> packet = receive_packet(host_socket);
  if (!packet) std::exit(0);
  limit_processor_time(max_handler_time);

  Message message;
  decode(*packet, message);
  return message;
}

template <class Message>
void send_to_host(const Message& message) {
  send_packet(host_socket, encode(message));
}

}  // namespace octet::service::app
