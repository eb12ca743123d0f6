#pragma once

#include <octet/testing.h>

#include <cstdlib>
#include <optional>
#include <span>
#include <string>
#include <variant>

/// Small nodes with which the library's tests make their mistakes.
namespace octet::library_test {

struct Add {
  int amount = 0;
};
struct Reset {};
struct Tell {
  NodeId to;
};
struct Sum {
  int sum = 0;
};
struct Ping {
  int number = 0;
};
struct Pong {
  int number = 0;
};
struct Tick {
  bool operator==(const Tick&) const = default;
};

/// Keeps a sum on its disk, and can tell it to another node.
struct Counter {
  struct Protocol : ProtocolDefaults {
    using Message = std::variant<Ping, Pong>;
    using Timer = std::variant<Tick>;
    using Input = std::variant<Add, Reset, Tell>;
    using Output = std::variant<Sum>;
    using Record = std::variant<Sum>;
  };
  using Context = octet::Context<Protocol>;

  struct Config {
    std::optional<NodeId> greets = {};  // when it starts
    int bonus_of_restart = 0;
    bool is_random = false;
    bool is_restless = false;
    bool operator==(const Config&) const = default;
  };
  struct View {
    int sum = 0;
    int pings = 0;
  };

  void start(std::span<const Protocol::Record> recovered, Context& ctx) {
    if (!recovered.empty()) sum = std::get<Sum>(recovered.back()).sum + config.bonus_of_restart;
    if (config.greets) ctx.send(*config.greets, Ping{sum});
    if (config.is_restless) on(Tick{}, ctx);
  }

  void on(const Add& add, Context& ctx) {
    sum += config.is_random ? std::rand() % 1000 : add.amount;  // NOLINT(cert-*,concurrency-*)
    ctx.persist(Sum{sum});
    ctx.emit(Sum{sum});
  }

  void on(const Reset&, Context&) { sum = 0; }
  void on(const Tell& tell, Context& ctx) { ctx.send(tell.to, Ping{sum}); }
  void on(const Tick&, Context& ctx) { ctx.set_timer(Tick{}, std::chrono::microseconds(1)); }
  void on(const Ping&, NodeId, Context&) { ++pings; }
  void on(const Pong&, NodeId, Context&) {}

  View view() const { return {sum, pings}; }
  bool operator==(const Counter&) const = default;
  void serialize(auto& archive) { archive(sum, pings); }

  Config config = {};
  int sum = 0;
  int pings = 0;
};

/// Lists Counter's messages in the other order.
struct Stranger {
  struct Protocol : ProtocolDefaults {
    using Message = std::variant<Pong, Ping>;
  };

  void start(std::span<const Protocol::Record>, Context<Protocol>&) {}
  void on(const auto&, NodeId, Context<Protocol>&) {}

  int view() const { return 0; }
  bool operator==(const Stranger&) const = default;
  void serialize(auto&) {}
};

inline sim::Factory counter(Counter::Config config = {}) {
  return [config] { return make_node(Counter{config}); };
}

/// Succeeds if the report is a failure that says this, at a line of the test's own file.
inline testing::AssertionResult fails_with(const Verdict& verdict, const std::string& phrase) {
  const grading::TestReport& report = verdict.report();
  if (verdict) return testing::AssertionFailure() << "it passes: " << report.text;

  std::string text = report.text;
  std::ranges::replace(text, '\n', ' ');
  if (text.contains(phrase) && report.location.contains("_test.cc:"))
    return testing::AssertionSuccess();
  return testing::AssertionFailure() << report.location << ": " << report.text;
}

}  // namespace octet::library_test
