#include "runtime/examples/models.h"

#include <string>

#include "runtime/examples/primary_backup.h"
#include "runtime/type_erasure/erased_node.h"

namespace octet::examples {

using namespace primary_backup;

model_checker::Model primary_backup_model(bool acknowledges_early, std::uint32_t max_crashes) {
  static constexpr NodeId primary_node = 1;
  static constexpr NodeId backup_node = 2;
  const Config config{
      .primary = primary_node, .backup = backup_node, .acknowledges_early = acknowledges_early};
  model_checker::Model model{.nodes = {primary_node, backup_node},
                             .make = [config](NodeId) { return make_node(Replica(config)); },
                             .inputs = {{primary_node, encode(Protocol::Input(Append{"x"}))},
                                        {primary_node, encode(Protocol::Input(Append{"y"}))}},
                             .max_crashes = max_crashes,
                             .max_copies = 1};

  // Both inputs are on the backup's disk, and the primary has reported both.
  model.goal("all is stored", [](const model_checker::Snapshot& at) {
    return at.records<Protocol::Record>(backup_node).size() == 2 &&
           at.outputs<Protocol::Output>(primary_node).size() == 2;
  });

  return model.invariant("what is counted is stored", [](const model_checker::Snapshot& at) {
    const auto primary = at.view<Replica::View>(primary_node);
    const std::size_t stored = at.records<Protocol::Record>(backup_node).size();
    if (primary == nullptr || primary->copied <= stored) return std::string();
    return "the primary counts " + std::to_string(primary->copied) + ", the backup's disk has " +
           std::to_string(stored);
  });
}

}  // namespace octet::examples
