// Sends each line that you type to the echo server as a frame, and prints the frame that comes
// back.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <array>
#include <asio/buffer.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/write.hpp>
#include <exception>
#include <iostream>
#include <string>

#include "echo/frame_codec.h"
#include "runtime/net/options.h"
#include "runtime/net/resolve.h"
#include "runtime/support/run_main.h"
#include "stage1-sockets/api/frames.h"

namespace {

using octet::sockets::FrameDecoder;

std::string receive_frame(asio::ip::tcp::socket& socket, FrameDecoder& decoder) {
  for (;;) {
    if (const auto payload = decoder.next()) return *payload;
    if (decoder.too_long()) throw std::runtime_error("the server sent a frame above the limit");
    std::array<char, 4096> bytes;
    decoder.feed({bytes.data(), socket.read_some(asio::buffer(bytes))});
  }
}

void talk(const octet::net::Address& server) {
  asio::io_context io;
  asio::ip::tcp::socket socket(io);
  socket.connect(endpoint_of(server));

  FrameDecoder decoder(octet::sockets::default_max_payload);
  for (std::string line; std::getline(std::cin, line);) {
    std::string frame;
    octet::sockets::append_frame(frame, line);
    asio::write(socket, asio::buffer(frame));
    fmt::print("{}\n", receive_frame(socket, decoder));
  }
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Sends lines as frames and prints the frames that come back.");
  octet::net::Address server = octet::net::loopback(7000);
  octet::net::add_address(app, "--server,--port", server, "address of the server")
      ->default_str("7000");

  if (const auto status = octet::parse_command_line(app, argc, argv)) return *status;
  try {
    talk(server);
  } catch (const std::exception& error) {
    fmt::print(stderr, "{}: {}\n", to_string(server), error.what());
    return 1;
  }
}
