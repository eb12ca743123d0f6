#include <filesystem>

#include "nodes.h"

namespace octet::library_test {
namespace {

using namespace std::chrono_literals;

struct Read {};
struct Write {
  int value = 0;
};
struct Value {
  int value = 0;
};
struct Written {};
struct TimedOut {};

struct Request {
  int call = 0;
  std::optional<int> write = {};
};
struct Reply {
  int call = 0;
  std::optional<int> read = {};
};
using Message = std::variant<Request, Reply>;

enum class Bug : std::uint8_t { none, forgets, never_gives_up, answers_twice };

/// A register, which a forgetful server doesn't write to its disk.
struct Server {
  struct Protocol : ProtocolDefaults {
    using Message = library_test::Message;
    using Record = std::variant<Value>;
  };

  void start(std::span<const Protocol::Record> recovered, Context<Protocol>&) {
    if (!recovered.empty()) value = std::get<Value>(recovered.back()).value;
  }

  void on(const Request& request, NodeId from, Context<Protocol>& ctx) {
    if (!request.write) {
      ctx.send(from, Reply{request.call, value});
      return;
    }

    value = *request.write;
    if (bug != Bug::forgets) ctx.persist(Value{value});
    ctx.send(from, Reply{request.call});
  }

  void on(const Reply&, NodeId, Context<Protocol>&) {}

  int view() const { return value; }
  bool operator==(const Server&) const = default;
  void serialize(auto& archive) { archive(value); }

  Bug bug = Bug::none;
  int value = 0;
};

struct Client {
  struct Protocol : ProtocolDefaults {
    using Message = library_test::Message;
    using Timer = std::variant<Tick>;
    using Input = std::variant<Read, Write>;
    using Output = std::variant<Value, Written, TimedOut>;
  };
  using Context = octet::Context<Protocol>;

  void start(std::span<const Protocol::Record>, Context&) {}
  void on(const Read&, Context& ctx) { send({}, ctx); }
  void on(const Write& write, Context& ctx) { send(write.value, ctx); }
  void on(const Request&, NodeId, Context&) {}

  void on(const Tick&, Context& ctx) {
    ++call;
    ctx.emit(TimedOut{});
  }

  void on(const Reply& reply, NodeId, Context& ctx) {
    if (reply.call != call) return;
    ++call;
    ctx.cancel_timer(Tick{});
    ctx.emit(reply.read ? Protocol::Output(Value{*reply.read}) : Written{});
    if (bug == Bug::answers_twice) ctx.emit(Written{});
  }

  void send(std::optional<int> write, Context& ctx) const {
    ctx.send(1, Request{call, write});
    if (bug != Bug::never_gives_up) ctx.set_timer(Tick{}, 1s);
  }

  int view() const { return call; }
  bool operator==(const Client&) const = default;
  void serialize(auto& archive) { archive(call); }

  Bug bug = Bug::none;
  int call = 0;
};

struct OwnModel {
  int value = 0;

  Value apply(const Read&) const { return {value}; }
  Written apply(const Write& write) {
    value = write.value;
    return {};
  }
  static Outcome outcome(const TimedOut&) { return Outcome::unknown; }
};

struct OurModel {
  static std::string text(int value) { return value == 0 ? "" : std::to_string(value); }

  static Invocation invocation(const Read&) { return {"x", Invocation::Kind::read}; }
  static Invocation invocation(const Write& write) {
    return {"x", Invocation::Kind::write, text(write.value)};
  }
  static Completion completion(const Value& read) { return {.value = text(read.value)}; }
  static Completion completion(const Written&) { return {}; }
  static Completion completion(const TimedOut&) { return {Outcome::unknown}; }
};

Client::Protocol::Input random_call(Random& random) {
  if (random.below(2) == 0) return Read{};
  return Write{1 + static_cast<int>(random.below(1000))};
}

/// The server would apply a duplicated write again.
SimulationOptions without_duplicates() {
  return {.runs = 30, .nemesis = {.faults = all_faults_except({FaultKind::duplication})}};
}

template <class Model>
class Registers : public testing::Test {
 protected:
  System system_with(Bug bug) {
    System system;
    system.add<Server>(1, bug);
    clients_ = system.add<Client>({11, 12}, bug);
    system.linearizable<Model>(clients_, random_call);
    return system;
  }

  /// One client writes, and the other reads.
  System scripted_system_with(Bug bug) {
    System system = system_with(bug);
    system.input(clients_[0], Write{7});
    system.input(clients_[1], Read{});
    return system;
  }

  Handles<Client> clients_;
};
using Models = testing::Types<OwnModel, OurModel>;
TYPED_TEST_SUITE(Registers, Models, );

TYPED_TEST(Registers, ACorrectOnePasses) {
  EXPECT_TRUE(simulate(this->system_with(Bug::none), without_duplicates()));
  EXPECT_TRUE(explore(this->scripted_system_with(Bug::none), {.max_crashes = 1}));
}

TYPED_TEST(Registers, ALostWriteIsShrunkAndDrawn) {
  const Verdict verdict = simulate(this->system_with(Bug::forgets), without_duplicates());
  EXPECT_TRUE(fails_with(verdict, "which no order of the calls explains"));
  EXPECT_TRUE(fails_with(verdict, "steps are enough"));
  EXPECT_TRUE(fails_with(verdict, "crashes"));

  const std::string& text = verdict.report().text;
  const std::size_t path = text.find('/', text.find("open:"));
  EXPECT_TRUE(std::filesystem::exists(text.substr(path, text.find('\n', path) - path))) << text;
}

/// The final states are those of a read that has merely overlapped the write.
TYPED_TEST(Registers, ASearchKnowsWhichCallCameFirst) {
  EXPECT_TRUE(fails_with(explore(this->scripted_system_with(Bug::forgets), {.max_crashes = 1}),
                         "client 12's Read{} returns Value{\"value\":0}"));
}

TYPED_TEST(Registers, EveryCallNeedsOneResult) {
  SimulationOptions options = without_duplicates();
  EXPECT_TRUE(
      fails_with(simulate(this->system_with(Bug::never_gives_up), options), "gets no result"));
  EXPECT_TRUE(
      fails_with(simulate(this->system_with(Bug::answers_twice), options), "exactly one output"));

  options.requires_results = false;
  EXPECT_TRUE(simulate(this->system_with(Bug::never_gives_up), options));
}

TYPED_TEST(Registers, SomeCallMustSucceed) {
  const System system = this->system_with(Bug::none);
  const auto script = [](sim::World& world) { world.isolate(1).input(11, Read{}).run_for(2s); };
  EXPECT_TRUE(
      fails_with(simulate(system, {.script = script}), "no run reaches \"a call succeeds\""));
}

TEST(Systems, RunInBothWorlds) {
  System system;
  const auto counters = system.add<Counter>(
      {1, 2}, [](NodeId id) { return Counter::Config{.greets = 3 - id.value}; });
  system.input(counters[0], Add{2});
  system.always("no sum is negative",
                [=](const Moment& at) { return at.view(counters[1]).sum >= 0; });
  system.sometimes("a sum is announced",
                   [=](const Moment& at) { return !at.outputs(counters[0]).empty(); });
  EXPECT_TRUE(simulate(system));
  EXPECT_TRUE(explore(system, {.max_crashes = 1}));

  system.always("the sums are equal", [=](const Moment& at) {
    const auto views = at.views(counters);
    return views.size() < 2 || views.at(1).sum == views.at(2).sum;
  });
  EXPECT_TRUE(fails_with(simulate(system), "\"the sums are equal\" does not hold"));
  EXPECT_TRUE(fails_with(explore(system), "\"the sums are equal\" does not hold"));
}

TEST(Systems, MustGetSomewhere) {
  System system;
  const auto node = system.add<Counter>(1);
  system.random_inputs(node, [](Random&) { return Add{1}; });
  EXPECT_TRUE(fails_with(explore(system, {.operations = 10, .max_states = 5}), "has cut off"));

  const auto is_negative = [=](const Moment& at) { return at.view(node).sum < 0; };
  System hopeless = system;
  hopeless.eventually("the sum is negative", is_negative);
  EXPECT_TRUE(fails_with(simulate(hopeless), "doesn't happen within 10s"));

  system.sometimes("the sum is negative", is_negative);
  EXPECT_TRUE(fails_with(simulate(system), "no run reaches"));
  EXPECT_TRUE(fails_with(explore(system), "no state reaches"));
  EXPECT_TRUE(fails_with(simulate(System()), "no nodes"));
}

}  // namespace
}  // namespace octet::library_test
