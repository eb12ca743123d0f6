#include "stage8-capstone/apps/service/stages/2-clocks/timestamped_node.h"

#include <utility>

#include "stage8-capstone/apps/service/stages/piggyback.h"

namespace octet::service::app {

std::unique_ptr<AnyNode> with_timestamps(std::unique_ptr<AnyNode> node, OrderLog& log) {
  const auto attach = [&log](NodeId) { return log.latest(); };
  const auto receive = [&log](const Timestamp& timestamp) { log.observe(timestamp); };
  return std::make_unique<PiggybackNode<Timestamp>>(std::move(node), attach, receive);
}

}  // namespace octet::service::app
