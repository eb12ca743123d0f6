// Runs your key-value server as a process that persists records to a file. Clients connect through
// the gateway (kv_gateway.cc).
#include <CLI/CLI.hpp>
#include <string>

#include "runtime/tcp/process.h"
#include "stage4-raft/api/challenge.h"
#include "stage4-raft/apps/demo/logs.h"

int main(int argc, char** argv) {
  using namespace octet;
  using consensus::demo::algorithms;
  std::string protocol = "raft";
  std::string reads = "log";

  const auto add_options = [&](CLI::App& app) {
    app.add_option("--protocol", protocol, "Consensus protocol; default: raft")
        ->check(CLI::IsMember(algorithms));
    app.add_option("--reads", reads, "How Raft serves reads (part 4e); default: log")
        ->check(CLI::IsMember({"log", "index"}))
        ->excludes("--protocol");
  };

  const auto make = [&](NodeId, const std::vector<NodeId>& servers) {
    const raft::Reads mode = reads == "log" ? raft::Reads::log : raft::Reads::index;
    return kv::make_kv_server({.servers = servers, .reads = mode}, algorithms.at(protocol));
  };
  const auto parse = [](std::string_view) { return std::optional<Bytes>(); };

  tcp::Program program{"octet store on a log", make, parse, {}, add_options};
  program.replacement = tcp::copy_the_leader;
  program.inner_message_types = [&] {
    // The store's own message types already include Raft's.
    if (protocol == "raft") return std::vector<std::string>();
    return consensus::Challenge(algorithms.at(protocol), {.servers = {1, 2, 3}})
        .node()
        .message_types();
  };

  program.inner_record_types = [&](const AnyNode& store) {
    // The log's commands are encoded requests.
    codec::Layouts types = store.layouts(List::message);
    std::erase_if(types, [](const codec::Layout& type) { return type.name != "Request"; });
    for (codec::Layout& type : types)
      type.tag.clear();  // its place among the messages isn't stored
    if (protocol == "raft") return types;

    consensus::Challenge log(algorithms.at(protocol), {.servers = {1, 2, 3}});
    types.append_range(log.node().layouts(List::record));
    return types;
  };
  return tcp::run_process(argc, argv, program);
}
