// Runs an echo server, which you can try using `./lab run 1 echo_client` or a handwritten frame:
//
//     printf '\0\0\0\5hello' | nc -N 127.0.0.1 7000 | xxd
#include "echo/echo_server.h"

#include <CLI/CLI.hpp>

#include "runtime/support/run_main.h"
#include "stage1-sockets/apps/demo/run_server.h"

int main(int argc, char** argv) {
  CLI::App app("Sends every frame back to its client.");
  octet::sockets::demo::Listen listen(app, 7000);
  if (const auto status = octet::parse_command_line(app, argc, argv)) return *status;
  return octet::sockets::demo::run_server<octet::sockets::EchoServer>(listen,
                                                                      octet::sockets::EchoConfig{});
}
