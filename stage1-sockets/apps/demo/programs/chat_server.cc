// A chat server. Open several terminals with `nc 127.0.0.1 7002` and type:
//     NAME ann        JOIN tea        SAY tea hello        WHO tea        QUIT
#include "chat/chat_server.h"

#include <CLI/CLI.hpp>

#include "runtime/support/run_main.h"
#include "stage1-sockets/apps/demo/run_server.h"

int main(int argc, char** argv) {
  CLI::App app("A chat server. Use it with nc from several terminals.");
  octet::sockets::demo::Listen listen(app, 7002);
  octet::sockets::ChatConfig config;
  app.add_option("--max-queued", config.max_queued_bytes, "maximum bytes queued for a slow reader")
      ->capture_default_str();
  if (const auto status = octet::parse_command_line(app, argc, argv)) return *status;
  return octet::sockets::demo::run_server<octet::sockets::ChatServer>(listen, config);
}
