// Replicates the plan for a party: your PnCounter (7a) counts the guests, and your AddWinsSet (7b)
// is the shopping list. Each process updates its own replicas and gossips their states.
#include <utility>

#include "runtime/parse.h"
#include "runtime/tcp/process.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage7-crdt-bft/api/solution.h"

namespace {

using namespace octet;

constexpr Duration gossip_interval = std::chrono::milliseconds(200);

struct Add {
  std::string item;
};
struct Remove {
  std::string item;
};
struct Invite {
  std::uint32_t guests = 0;
};
struct Cancel {
  std::uint32_t guests = 0;
};
struct States {
  Bytes guests;
  Bytes list;
};
struct GossipTimeout {};

struct Party {
  std::int64_t guests = 0;
  std::set<std::string> list;
  bool operator==(const Party&) const = default;
};

struct Protocol : ProtocolDefaults {
  using Message = std::variant<States>;
  using Timer = std::variant<GossipTimeout>;
  using Input = std::variant<Add, Remove, Invite, Cancel>;
  using Output = std::variant<Party>;
};
using Context = octet::Context<Protocol>;

/// This node runs only as a process, where it is never copied, so it can hold its CRDTs by pointer.
class Planner {
 public:
  using Protocol = ::Protocol;
  using View = Party;

  explicit Planner(std::vector<NodeId> members) : members_(std::move(members)) {}

  /// A restarted process has forgotten its own updates, so it must not reuse its old id (7a.6).
  void start(std::span<const Protocol::Record>, Context& ctx) {
    const crdt::ReplicaId replica{1 + ctx.choose(1ULL << 62)};
    guests_ = crdt::make_pn_counter(replica);
    list_ = crdt::make_set(replica);
    ctx.set_timer(GossipTimeout{}, gossip_interval);
  }

  void on(const Add& add, Context& ctx) {
    list_->add(add.item);
    ctx.emit(view());
  }
  void on(const Remove& remove, Context& ctx) {
    list_->remove(remove.item);
    ctx.emit(view());
  }
  void on(const Invite& invite, Context& ctx) {
    guests_->increment(invite.guests);
    ctx.emit(view());
  }
  void on(const Cancel& cancel, Context& ctx) {
    guests_->decrement(cancel.guests);
    ctx.emit(view());
  }

  /// Because merging is idempotent, we can resend the states forever instead of tracking losses.
  void on(const GossipTimeout& timer, Context& ctx) {
    for (const NodeId member : members_) {
      if (member != ctx.id()) ctx.send(member, States{guests_->state(), list_->state()});
    }
    ctx.set_timer(timer, gossip_interval);
  }

  void on(const States& states, NodeId, Context& ctx) {
    const Party before = view();
    guests_->merge(states.guests);
    list_->merge(states.list);
    if (view() != before) ctx.emit(view());
  }

  Party view() const { return {guests_->value(), list_->elements()}; }
  bool operator==(const Planner&) const = default;
  template <class Archive>
  void serialize(Archive&) {}

 private:
  std::vector<NodeId> members_;
  std::shared_ptr<crdt::AnyPnCounter> guests_;
  std::shared_ptr<crdt::AnySet> list_;
};

/// Reads "add ITEM", "remove ITEM", "invite N" or "cancel N".
std::optional<Bytes> parse_input(std::string_view line) {
  const std::size_t space = line.find(' ');
  if (space == line.npos) return std::nullopt;
  const std::string_view verb = line.substr(0, space);
  const std::string rest(line.substr(space + 1));

  if (verb == "add") return encode(Protocol::Input(Add{rest}));
  if (verb == "remove") return encode(Protocol::Input(Remove{rest}));

  const auto guests = to_integer<std::uint32_t>(rest);
  if (guests && verb == "invite") return encode(Protocol::Input(Invite{*guests}));
  if (guests && verb == "cancel") return encode(Protocol::Input(Cancel{*guests}));
  return std::nullopt;
}

}  // namespace

int main(int argc, char** argv) {
  const auto make = [](NodeId, const std::vector<NodeId>& all) { return make_node(Planner(all)); };
  return tcp::run_process(argc, argv, {"octet party", make, parse_input});
}
