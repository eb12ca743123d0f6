#include "graders/stage8-capstone/box-office/read_back.h"

#include "runtime/describe.h"
#include "testing/random.h"

namespace octet::box_office::grader {
namespace {

/// At one attempt per second, this outlasts the slowest Raft election that rule 4a.6 allows.
constexpr int max_attempts = 20;

template <class Item>
std::vector<Item> sample_of(std::vector<Item> items, Random& random) {
  constexpr std::size_t sample_size = 10;
  grading::shuffle(items, random);
  items.resize(std::min<std::size_t>(items.size(), sample_size));
  return items;
}

}  // namespace

Result send_with_retries(sim::World& world, Site& site, const Operation& operation) {
  if (!world.failure().empty()) return Unavailable{};

  const std::uint64_t client = site.new_client();
  std::uint64_t id = 0;
  for (int attempt = 0; attempt < max_attempts && world.failure().empty(); ++attempt) {
    id = site.send(operation, client);
    const auto is_answered = [&] { return site.record(id).is_useful(); };
    if (world.run_until(is_answered, user_timeout)) return *site.record(id).result;
  }

  // `trail` begins with the last node that this request is known to have reached, because the
  // explanation follows the first node mentioned.
  const RequestRecord& last = site.record(id);
  Description trail = last.work.empty()
                          ? "no server emitted Work for it"
                          : describe("server {} emitted Work for it", last.work.back().server);
  trail += describe(", and gateway {} {}", last.gateway,
                    last.result ? "responded with Unavailable" : "has not responded");

  const auto* const buy = std::get_if<Buy>(&operation);
  const std::string purpose =
      buy != nullptr ? fmt::format("order {}", buy->order)
                     : fmt::format("the map of section {}", std::get<Browse>(operation).section);

  world.fail(
      "an idle site responds",
      describe("a single user of a healthy service must be served, but her last {} requests got no "
               "useful response within 1s each",
               max_attempts) +
          cite("8k.6") + describe("\nrequest {} was for {}; {}", id, purpose, trail) +
          about_request(id));
  return Unavailable{};
}

void crash_and_read_back(sim::World& world, Site& site) {
  if (!world.failure().empty()) return;  // the crash would erase the state that the report shows
  Random random(world.seed(), "read back");

  world.note("every machine crashes");
  site.crash_everything();

  // A confirmed seat must stay with its order, even if a rival asks first.
  for (const Buy& buy : sample_of(site.ledger().confirmed(), random)) {
    send_with_retries(world, site, site.new_order(buy.section, buy.seat));
    send_with_retries(world, site, buy);
  }

  // So must a seat that has been paid for, although its order has been silent for a day.
  for (const Buy& buy : site.ledger().paid_but_unconfirmed()) {
    send_with_retries(world, site, site.new_order(buy.section, buy.seat));
    send_with_retries(world, site, buy);
  }

  // If nobody has paid for a seat, one of its orders must be able to buy it.
  for (const std::vector<Buy>& rivals : sample_of(site.ledger().unpaid(), random)) {
    const auto gets_seat = [&](const Buy& buy) {
      return std::holds_alternative<Confirmed>(send_with_retries(world, site, buy));
    };
    if (std::ranges::any_of(rivals, gets_seat)) continue;
    world.fail("a seat that is sold out has an owner",
               describe("all {} orders for seat {} of section {} are told that it is sold out, but "
                        "none of them has paid for it",
                        rivals.size(), rivals.front().seat, rivals.front().section) +
                   grading::about_value(rivals.back()) + grading::about_value(rivals.front()) +
                   cite("8k.4"));
  }

  for (std::uint32_t section = 0; section < sections; ++section) {
    send_with_retries(world, site, Browse{section});
  }
}

}  // namespace octet::box_office::grader
