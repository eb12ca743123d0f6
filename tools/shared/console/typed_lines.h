#pragma once

#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <functional>
#include <iostream>
#include <memory>
#include <string>
#include <thread>

namespace octet::lab {

/// Calls `execute` on `io` for each line of stdin, stopping `io` at EOF or when `execute` returns
/// false.
///
/// We read on a separate thread so that stdin can be a file or a pipe, and detach that thread
/// because it might block forever.
inline void execute_typed_lines(const std::shared_ptr<asio::io_context>& io,
                                const std::function<bool(const std::string&)>& execute) {
  std::thread([io, execute] {
    for (std::string line; std::getline(std::cin, line);) {
      asio::post(*io, [io, execute, line] {
        if (!execute(line)) io->stop();
      });
    }
    asio::post(*io, [io] { io->stop(); });
  }).detach();
}

}  // namespace octet::lab
