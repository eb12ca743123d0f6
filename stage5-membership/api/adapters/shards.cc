#include <type_traits>

#include "runtime/type_erasure/erased_node.h"
#include "shards/client.h"
#include "shards/controller_state.h"
#include "shards/group_state.h"
#include "shards/replica.h"
#include "stage5-membership/api/solution.h"

namespace octet::shards {

static_assert(std::is_same_v<Client::Protocol::Input, ClientInput> &&
                  std::is_same_v<Client::Protocol::Output, ClientOutput>,
              "the Input and Output of client.h must be those of api/shards.h");

std::unique_ptr<AnyNode> make_group_server(const Config& config, Group group) {
  const Replica node(config, config.groups.at(group), GroupState(config, group));
  return make_node(node);
}

std::unique_ptr<AnyNode> make_controller(const Config& config) {
  const Replica node(config, config.controllers, ControllerState(config));
  return make_node(node);
}

std::unique_ptr<AnyNode> make_store_client(const Config& config) {
  const Client node(config);
  return make_node(node);
}

}  // namespace octet::shards
