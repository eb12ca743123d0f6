// Demonstrates the CAP trade-off by partitioning two replicas and then healing the partition. We
// run the same script once for consistency and once for availability, and print the responses side
// by side.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "runtime/support/run_main.h"
#include "stage1-sockets/apps/cap/cap_pair.h"

namespace {

using octet::sockets::Choice;
using octet::sockets::Response;
using octet::sockets::demo::Link;
using octet::sockets::demo::Replica;

struct Line {
  std::string step;
  std::string reply;
};

struct Votes {
  std::uint32_t a = 2;
  std::uint32_t b = 1;
};

class Scenario {
 public:
  Scenario(Choice choice, Votes votes)
      : a_(io_, {.id = 1, .choice = choice, .votes = votes.a, .peer_votes = votes.b},
           link_.endpoint()),
        b_(io_, {.id = 2, .choice = choice, .votes = votes.b, .peer_votes = votes.a},
           link_.endpoint()) {
    link_.accept(0);
    link_.accept(1);
  }

  std::vector<Line> run() {
    write("A", a_, "tea");
    read("B", b_);

    link_.cut();
    note("--- the link is cut ---");
    write("A", a_, "milk");
    write("B", b_, "lemon");
    read("A", a_);
    read("B", b_);
    note("    messages lost", std::to_string(link_.lost()));

    heal();
    read("A", a_);
    read("B", b_);
    return lines_;
  }

 private:
  void note(std::string step, std::string reply = {}) {
    lines_.push_back({std::move(step), std::move(reply)});
  }
  void write(const std::string& name, Replica& replica, const std::string& value) {
    const Response answer = replica.write(value);
    note(name + " writes " + value, answer.available ? "done" : "not available");
  }
  void read(const std::string& name, Replica& replica) {
    const Response answer = replica.read();
    note(name + " reads", answer.available ? '"' + answer.value + '"' : "not available");
  }

  /// Heals the partition and waits for anti-entropy to finish, which takes one Update and one
  /// UpdateAck in each direction.
  void heal() {
    link_.heal();
    note("--- the link heals; replicas reconcile ---");

    constexpr int messages_per_exchange = 2;
    const int target = link_.forwarded() + 2 * messages_per_exchange;
    a_.exchange();
    b_.exchange();
    while (link_.forwarded() < target) io_.run_one();
  }

  asio::io_context io_{1};
  Link link_{io_};
  Replica a_;
  Replica b_;
  std::vector<Line> lines_;
};

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Shows how two replicas respond during a network partition.");
  Votes votes;
  app.add_option("--votes-a", votes.a, "votes of replica A")->capture_default_str();
  app.add_option("--votes-b", votes.b, "votes of replica B")->capture_default_str();
  return octet::run_main(app, argc, argv, [&] {
    const auto consistent = Scenario(Choice::consistency, votes).run();
    const auto available = Scenario(Choice::availability, votes).run();

    fmt::print("Votes: A {}, B {}.\n\n", votes.a, votes.b);
    fmt::print("{:46}{:16}{}\n", "", "consistency", "availability");
    for (std::size_t i = 0; i < consistent.size(); ++i) {
      fmt::print("{:46}{:16}{}\n", consistent[i].step, consistent[i].reply, available[i].reply);
    }
  });
}
