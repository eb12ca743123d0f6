#include <type_traits>

#include "runtime/type_erasure/erased_node.h"
#include "stage6-mapreduce/api/solution.h"
#include "topics/group.h"
#include "topics/offset_tracker.h"
#include "topics/replica.h"

namespace octet::topics {
namespace {

static_assert(std::is_same_v<Replica::Protocol::Input, Input> &&
                  std::is_same_v<Replica::Protocol::Output, Output>,
              "the Input and Output of replica.h must be those of api/topics.h");

class ErasedGroup final : public AnyGroup {
 public:
  explicit ErasedGroup(const GroupConfig& config) : group_(config) {}
  std::vector<Event> apply(const Command& command) override { return group_.apply(command); }

 private:
  Group group_;
};

class ErasedOffsetTracker final : public AnyOffsetTracker {
 public:
  explicit ErasedOffsetTracker(Offset position) : tracker_(position) {}
  void received(Offset offset, const std::string& key) override { tracker_.received(offset, key); }
  std::optional<Offset> next() override { return tracker_.next(); }
  void processed(Offset offset) override { tracker_.processed(offset); }
  Offset position() const override { return tracker_.position(); }

 private:
  OffsetTracker tracker_;
};

}  // namespace

std::unique_ptr<AnyNode> make_replica(const ReplicaConfig& config) {
  const Replica node(config);
  return make_node(node);
}

std::unique_ptr<AnyGroup> make_group(const GroupConfig& config) {
  return std::make_unique<ErasedGroup>(config);
}

std::unique_ptr<AnyOffsetTracker> make_offset_tracker(Offset position) {
  return std::make_unique<ErasedOffsetTracker>(position);
}

}  // namespace octet::topics
