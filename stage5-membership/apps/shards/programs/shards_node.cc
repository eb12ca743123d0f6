// Runs a controller or a group server as a process, depending on the node id (../layout.h). Clients
// connect through the gateway (shards_gateway.cc).
#include "runtime/tcp/process.h"
#include "stage5-membership/api/solution.h"
#include "stage5-membership/apps/shards/layout.h"

int main(int argc, char** argv) {
  using namespace octet;
  using namespace octet::shards::demo;
  const auto make = [](NodeId id, const std::vector<NodeId>& nodes) {
    const std::uint32_t group = group_of(id.value);
    if (group == 0) return shards::make_controller(config_of(nodes));
    return shards::make_group_server(config_of(nodes), group_id(group));
  };
  const auto parse = [](std::string_view) { return std::optional<Bytes>(); };
  tcp::Program program{"octet shards", make, parse};
  program.replacement = tcp::copy_the_leader;
  program.are_in_same_group = [](NodeId one, NodeId other) {
    return group_of(one.value) == group_of(other.value);
  };
  program.inner_record_types = [](const AnyNode& node) {
    // The log's commands are encoded messages of the store, which come first in Protocol::Message.
    codec::Layouts types = node.layouts(List::message);
    std::erase_if(types, [](const codec::Layout& type) { return !type.tag.starts_with('\0'); });
    return types;
  };
  return tcp::run_process(argc, argv, program);
}
