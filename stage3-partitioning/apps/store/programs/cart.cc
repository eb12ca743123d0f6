// Dynamo's shopping cart (§4.4, §6.3), which two devices edit on opposite sides of a network
// partition. Because your store runs in the simulator, the output is deterministic.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "runtime/parse.h"
#include "runtime/sim/world.h"
#include "stage3-partitioning/api/solution.h"
#include "stage3-partitioning/apps/store/maps.h"

namespace {

using namespace octet;
using namespace octet::store;
using namespace std::chrono_literals;

/// Items in a cart, which we store as a sorted, space-separated list.
using Cart = std::set<std::string>;

std::string to_string(const Cart& cart) {
  return fmt::format("{}", fmt::join(cart, " "));
}

Cart cart_of(const std::string& text) {
  const std::vector<std::string> items = split_at_spaces(text);
  return {items.begin(), items.end()};
}

/// Resolves a conflict by taking the union of the siblings.
Cart merged(const std::vector<std::string>& siblings) {
  Cart all;
  for (const std::string& sibling : siblings) all.merge(cart_of(sibling));
  return all;
}

std::string format_siblings(const std::vector<std::string>& siblings) {
  return siblings.empty() ? "nothing" : fmt::format("[{}]", fmt::join(siblings, "] and ["));
}

/// Five nodes using sloppy quorums, which allow a client to write as long as two nodes are
/// reachable.
class Shop {
 public:
  Shop() {
    const std::vector<NodeId> nodes = {1, 2, 3, 4, 5};
    const Config config{.initial_map = slots::demo::make_initial_map(nodes), .sloppy = true};
    for (const NodeId id : nodes) {
      world_.add(id, [=] { return make_store_node(config); });
      world_.listen<Output>(id, [this](const Output& output) { ended_ = output; });
    }
  }

  /// Submits a request and runs the simulation until the response arrives.
  template <class Request>
  Output ask(NodeId node, Request request) {
    request.number = ++last_number_;
    ended_ = Unknown{};
    world_.input(node, Input(request));
    world_.run_until([&] { return number_of(ended_) == last_number_; }, 5s);
    return ended_;
  }

  GetResult read(std::string_view who, NodeId node) {
    const Output output = ask(node, Get{.key = cart_});
    const auto* got = std::get_if<GetResult>(&output);
    fmt::print("  {} reads at node {}: {}\n", who, node.value,
               got == nullptr ? "it fails" : format_siblings(got->values));
    return got == nullptr ? GetResult{} : *got;
  }

  void write(std::string_view who, NodeId node, const Cart& cart, const std::string& context) {
    last_written_ = cart;
    const Output output =
        ask(node, Put{.key = cart_, .value = to_string(cart), .context = context});
    fmt::print(
        "  {} writes at node {}: [{}]{}\n", who, node.value, to_string(cart),
        std::holds_alternative<Stored>(output) ? ", and it is acknowledged" : ", unacknowledged");
  }

  /// Reads the cart, changes it, and writes it with the context of that read.
  template <class Change>
  void change(std::string_view who, NodeId node, Change how) {
    const GetResult got = read(who, node);
    Cart cart = merged(got.values);
    how(cart);
    write(who, node, cart, got.context);
  }

  const Cart& last_written() const { return last_written_; }

  void break_network() {
    fmt::print("\nThe network breaks: nodes 1 and 2 here, nodes 3, 4 and 5 there.\n");
    world_.partition({{1, 2}, {3, 4, 5}});
  }

  void heal_network() {
    world_.heal().run_for(10s);
    fmt::print("\nThe network has healed. Hints have been handed off and replicas compared.\n");
  }

 private:
  static std::uint64_t number_of(const Output& output) {
    return std::visit([](const auto& end) { return end.number; }, output);
  }

  const std::string cart_ = "Ann's cart";
  sim::World world_{1, {.allows = sim::Leniency::everything()}};
  std::uint64_t last_number_ = 0;
  Output ended_ = Unknown{};
  Cart last_written_;
};

auto adds(const std::string& thing) {
  return [=](Cart& cart) { cart.insert(thing); };
}
auto removes(const std::string& thing) {
  return [=](Cart& cart) { cart.erase(thing); };
}

void print_last_writer_wins(const Cart& all, const Cart& last) {
  Cart lost = all;
  for (const std::string& thing : last) lost.erase(thing);
  fmt::print(
      "  With last-writer-wins, only [{}] would be left: the acknowledged [{}] would be lost.\n",
      to_string(last), to_string(lost));
}

}  // namespace

int main() {
  Shop shop;
  const std::string phone = "Ann's phone ";
  const std::string laptop = "Ann's laptop";
  fmt::print("Ann starts shopping.\n");
  shop.change(phone, 1, adds("milk"));

  shop.break_network();
  shop.change(phone, 1, adds("bread"));
  shop.change(laptop, 4, adds("eggs"));

  shop.heal_network();
  const GetResult siblings = shop.read(phone, 2);
  print_last_writer_wins(merged(siblings.values), shop.last_written());
  fmt::print("  The application merges both carts and writes the result:\n");
  shop.write(phone, 2, merged(siblings.values), siblings.context);
  shop.read(laptop, 5);

  fmt::print("\nNow the same again, but one device removes something.\n");
  shop.break_network();
  shop.change(phone, 1, removes("milk"));
  shop.change(laptop, 4, adds("tea"));
  shop.heal_network();
  shop.change(phone, 2, [](Cart&) {});
  fmt::print(
      "  The milk is back: a union loses nothing that was added, but removed things may return.\n");
}
