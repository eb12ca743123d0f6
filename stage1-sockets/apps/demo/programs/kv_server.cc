// A key-value server for Redis clients: `redis-cli -p 7001`, or `nc 127.0.0.1 7001` and type PING.
#include "kv/kv_server.h"

#include <CLI/CLI.hpp>

#include "runtime/support/run_main.h"
#include "stage1-sockets/apps/demo/run_server.h"

int main(int argc, char** argv) {
  CLI::App app("A key-value server for redis-cli and other Redis clients.");
  octet::sockets::demo::Listen listen(app, 7001);
  if (const auto status = octet::parse_command_line(app, argc, argv)) return *status;
  return octet::sockets::demo::run_server<octet::sockets::KvServer>(listen,
                                                                    octet::sockets::KvConfig{});
}
