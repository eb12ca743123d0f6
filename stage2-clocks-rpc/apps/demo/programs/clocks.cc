// Prints how each kind of clock timestamps and orders a conversation among three people.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "clocks/hybrid_clock.h"
#include "clocks/lamport_clock.h"
#include "clocks/vector_clock.h"
#include "runtime/support/run_main.h"

namespace octet::clocks {
namespace {

constexpr std::int64_t base_time_us = 1'700'049'600'000'000;  // noon on an arbitrary day
constexpr std::int64_t step_us = 1000;

struct Stamps {
  std::string what;
  std::int64_t clock_us = 0;
  LamportTimestamp lamport;
  VectorTimestamp vector;
  HybridTimestamp hybrid;
};

/// One participant, with a skewed wall clock and all three logical clocks.
class Person {
 public:
  Person(std::uint32_t id, std::int64_t skew_us)
      : skew_us_(skew_us), lamport_(id), vector_(id), hybrid_({.max_ahead_us = INT64_MAX}, {}) {}

  Stamps tick(std::string what, std::int64_t now_us) {
    const std::int64_t clock = now_us + skew_us_;
    return {std::move(what), clock, lamport_.tick(), vector_.tick(), hybrid_.tick(clock)};
  }

  Stamps receive(std::string what, const Stamps& message, std::int64_t now_us) {
    const std::int64_t clock = now_us + skew_us_;
    return {std::move(what), clock, lamport_.receive(message.lamport),
            vector_.receive(message.vector), *hybrid_.receive(message.hybrid, clock)};
  }

 private:
  std::int64_t skew_us_;
  LamportClock lamport_;
  VectorClock vector_;
  HybridClock hybrid_;
};

std::vector<Stamps> scenario(std::int64_t skew_of_bob_us) {
  Person ann(/*id=*/1, /*skew_us=*/0);
  Person bob(/*id=*/2, skew_of_bob_us);
  Person cem(/*id=*/3, /*skew_us=*/0);
  std::int64_t now = base_time_us;
  const auto next = [&now] { return now += step_us; };

  std::vector<Stamps> events;
  events.push_back(ann.tick("a  Ann: buy tea? --> Bob", next()));
  events.push_back(bob.receive("b  Bob hears a", events[0], next()));
  events.push_back(cem.tick("c  Cem: we have milk --> Ann", next()));
  events.push_back(bob.tick("d  Bob: yes, tea --> Cem", next()));
  events.push_back(cem.receive("e  Cem hears d", events[3], next()));
  events.push_back(ann.receive("f  Ann hears c", events[2], next()));
  return events;
}

std::string text(std::int64_t time_us) {
  const std::int64_t after_noon = time_us - base_time_us;
  return fmt::format("{:+.3f} ms", static_cast<double>(after_noon) / 1000);
}

std::string text(const VectorTimestamp& timestamp) {
  std::string entries;
  for (const auto& [process, events] : timestamp.entries) {
    entries += fmt::format("{}{}:{}", entries.empty() ? "" : " ", process.value, events);
  }
  return "{" + entries + "}";
}

void print(const std::vector<Stamps>& events) {
  fmt::print("{:30}{:>12}  {:9}{:16}{}\n", "", "wall clock", "Lamport", "vector", "hybrid");
  for (const Stamps& event : events) {
    fmt::print("{:30}{:>12}  {:<9}{:16}{}, {}\n", event.what, text(event.clock_us),
               event.lamport.time, text(event.vector), text(event.hybrid.time_us),
               event.hybrid.counter);
  }
}

const char* text(Order order) {
  static constexpr const char* names[] = {"before", "after", "equal to", "concurrent with"};
  return names[static_cast<std::size_t>(order)];
}

/// Prints how each clock orders two events, which we identify by the first letter of their text.
void print_order(const Stamps& one, const Stamps& other) {
  const std::string_view left = std::string_view(one.what).substr(0, 1);
  const std::string_view right = std::string_view(other.what).substr(0, 1);
  fmt::print("{} and {}: {:7}{:11}{:7}{} {} {}\n", left, right,
             one.clock_us < other.clock_us ? "before" : "after",
             comes_before(one.lamport, other.lamport) ? "before" : "after",
             one.hybrid < other.hybrid ? "before" : "after", left,
             text(compare(one.vector, other.vector)), right);
}

}  // namespace
}  // namespace octet::clocks

int main(int argc, char** argv) {
  using namespace octet::clocks;
  CLI::App app("Shows the timestamps that the clocks of stage 2 give to six events.");
  double skew_ms = -5;
  app.add_option("--skew", skew_ms, "How far Bob's wall clock is ahead, in ms")
      ->capture_default_str();
  return octet::run_main(app, argc, argv, [&] {
    const auto events = scenario(static_cast<std::int64_t>(skew_ms * 1000));
    print(events);

    fmt::print("\n         wall   Lamport    hybrid vector\n");
    const auto event = [&](char label) { return events.at(static_cast<std::size_t>(label - 'a')); };
    print_order(event('a'), event('b'));
    print_order(event('a'), event('e'));
    print_order(event('c'), event('d'));
    print_order(event('d'), event('f'));
  });
}
