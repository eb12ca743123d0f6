// A server of the store as a process: your log and your state machine, with its records in a file.
// People and programs use it through the gateway (kv_gateway.cc).
#include <CLI/CLI.hpp>
#include <string>

#include "runtime/tcp/process.h"
#include "stage4-raft/demo/logs.h"

int main(int argc, char** argv) {
  using namespace octet;
  using consensus::demo::algorithms;
  std::string protocol = "raft";
  const auto add_options = [&](CLI::App& app) {
    app.add_option("--protocol", protocol, "The protocol of the log; default: raft")
        ->check(CLI::IsMember(algorithms));
  };
  const auto make = [&](NodeId, const std::vector<NodeId>& servers) {
    return kv::make_kv_server({.servers = servers}, algorithms.at(protocol));
  };
  const auto parse = [](std::string_view) { return std::optional<Bytes>(); };
  return tcp::run_process(argc, argv, {"octet store on a log", make, parse, {}, add_options});
}
