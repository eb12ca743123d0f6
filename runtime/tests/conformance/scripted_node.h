#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "runtime/node.h"

namespace octet::conformance {

/// One effect, as data.
struct Step {
  enum class Kind : std::uint8_t {
    send,
    set_timer,
    cancel_timer,
    persist,
    compact,
    emit,
    choose
  } kind = Kind::emit;
  std::string text = {};
  NodeId to = {};
  Duration after{};
};

struct Payload {
  std::string text;
};
struct Alarm {
  std::string text;
};
struct Script {
  std::vector<Step> steps;
};
struct Saw {
  std::string what;
  bool operator==(const Saw&) const = default;
};
struct Line {
  std::string text;
};

struct Protocol : ProtocolDefaults {
  using Message = std::variant<Payload>;
  using Timer = std::variant<Alarm>;
  using Input = std::variant<Script>;
  using Output = std::variant<Saw>;
  using Record = std::variant<Line>;
};

/// Performs scripted effects and reports events as outputs, allowing one test to run in every
/// world.
class ScriptedNode {
 public:
  using Protocol = conformance::Protocol;
  using Context = octet::Context<Protocol>;
  struct View {
    std::vector<std::string> lines;
  };

  void start(std::span<const Protocol::Record> recovered, Context& ctx) {
    for (const auto& record : recovered) lines_.push_back(std::get<Line>(record).text);
    std::string all = "started with";
    for (const std::string& line : lines_) all += " " + line;
    ctx.emit(Saw{all});
  }

  void on(const Script& script, Context& ctx) {
    for (const Step& step : script.steps) perform(step, ctx);
  }

  void on(const Payload& payload, NodeId from, Context& ctx) {
    ctx.emit(Saw{"from " + std::to_string(from.value) + ": " + payload.text});
  }

  void on(const Alarm& alarm, Context& ctx) { ctx.emit(Saw{"alarm " + alarm.text}); }

  View view() const { return {lines_}; }
  bool operator==(const ScriptedNode&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(lines_);
  }

 private:
  static void perform(const Step& step, Context& ctx) {
    switch (step.kind) {
      case Step::Kind::send:
        ctx.send(step.to, Payload{step.text});
        return;
      case Step::Kind::set_timer:
        ctx.set_timer(Alarm{step.text}, step.after);
        return;
      case Step::Kind::cancel_timer:
        ctx.cancel_timer(Alarm{step.text});
        return;
      case Step::Kind::persist:
        ctx.persist(Line{step.text});
        return;
      case Step::Kind::compact:
        ctx.compact({Line{step.text}});
        return;
      case Step::Kind::emit:
        ctx.emit(Saw{step.text});
        return;
      case Step::Kind::choose:
        ctx.emit(Saw{ctx.choose(3) < 3 ? "chose one of 3" : "chose something else"});
        return;
    }
  }

  std::vector<std::string> lines_;
};

}  // namespace octet::conformance
