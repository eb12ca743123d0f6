// Adapter for solutions in other languages, where make_server() returns a proxy for a server inside
// an external program.
#include <fmt/format.h>

#include <array>
#include <map>
#include <optional>
#include <utility>

#include "graders/harness/text.h"
#include "graders/stage4-raft/program/program.h"
#include "graders/stage4-raft/program/protocol.h"
#include "runtime/check.h"
#include "runtime/random.h"
#include "runtime/type_erasure/erased_node.h"
#include "stage4-raft/api/solution.h"

namespace octet::raft::program {
namespace {

/// Handle to one server inside the program. Reusing a slot number frees the previous server.
class Slot {
 public:
  Slot() : number_(unused.empty() ? count++ : unused.back()) {
    if (!unused.empty()) unused.pop_back();
  }
  ~Slot() { unused.push_back(number_); }
  Slot(const Slot&) = delete;
  Slot& operator=(const Slot&) = delete;

  std::string ask(std::string_view fields, std::string& printed) const {
    return Program::current().ask(fmt::format("{{\"slot\":{},{}}}\n", number_, fields), printed);
  }

 private:
  static inline std::size_t count = 0;
  static inline std::vector<std::size_t> unused;
  std::size_t number_;
};

/// Fails the test if the same request sequence previously produced a different response. Takes the
/// hash of a server's earlier requests in `history`, and returns the hash extended by `request`.
std::uint64_t check_determinism(std::uint64_t history, std::string_view request,
                                std::string_view response) {
  static std::array<std::pair<std::uint64_t, std::uint64_t>, 1 << 16> recent;
  const std::pair now(mix(history ^ hash_of(request)), hash_of(response));
  const auto before = std::exchange(recent[now.first % recent.size()], now);
  if (before.first != now.first || before == now) return now.first;
  Program::current().reject(
      "is not deterministic (look for a clock, a random number, an address, a global or the order "
      "of a hash map): after the same events, it gave two different responses to {" +
      grading::shortened(request, 300) + "}");
}

class ProgramNode final : public AnyNode {
 public:
  using Effects = std::vector<AnyEffect>;

  explicit ProgramNode(Config config) : config_(std::move(config)) {}

  /// Clones by replaying the events on first use, so that programs don't need to support copying.
  std::unique_ptr<AnyNode> clone() const override {
    auto copy = std::make_unique<ProgramNode>(config_);
    copy->events_ = events_;
    copy->view_ = view_;
    copy->state_ = state_;
    return copy;
  }

  bool start(std::span<const Bytes> records, Environment& at, Effects& effects) override {
    return handle(start_fields(at.id(), config_, records), at, effects);
  }
  bool deliver(std::string_view message, NodeId from, Environment& at, Effects& effects) override {
    return handle(message_fields(message, from), at, effects);
  }
  bool fire(std::string_view timer, Environment& at, Effects& effects) override {
    return handle(timer_fields(timer), at, effects);
  }
  bool input(std::string_view bytes, Environment& at, Effects& effects) override {
    Input input;
    decode(bytes, input);
    OCTET_CHECK(std::holds_alternative<Propose>(input),
                "parts 4a to 4c use no input other than Propose");
    return handle(propose_fields(std::get<Propose>(input)), at, effects);
  }

  Bytes state() const override {
    if (state_.empty()) {
      ask(R"("request":"state")",
          [&](const std::string& line, bool) { state_ = view_json() + read_state_response(line); });
    }
    return state_;
  }
  bool equals(const AnyNode& other) const override { return state() == other.state(); }
  std::any view() const override { return whole_view(); }
  std::string view_json() const override { return codec::to_json(whole_view()); }
  std::string_view class_name() const override { return "program"; }

  Shown show(List list, std::string_view bytes) const override {
    if (list == List::input) return type_erasure::show<Input>(bytes);
    if (list == List::output) return type_erasure::show<Output>(bytes);
    return list == List::timer ? Shown{std::string(bytes), "{}"} : show_typed(bytes);
  }

 private:
  bool handle(const std::string& event, const Environment& at, Effects& effects) {
    const bool is_start = events_.empty();
    const auto known = repeatable_.find(event);
    // Answer from the cache, except that every 16th hit still goes to the program so that we can
    // detect responses that are wrongly marked "repeatable".
    if (known != repeatable_.end() && ++repeats_ % 16 != 0) {
      read_event_response(known->second, effects, view_);
      return true;
    }

    std::string request =
        fmt::format(R"({},"now_ns":{})", event, at.now().time_since_epoch().count());
    bool is_repeatable = false;
    history_ = ask(request, [&](const std::string& line, bool has_printed) {
      is_repeatable = read_event_response(line, effects, view_) && !is_start;
      if (known != repeatable_.end() && known->second != line) {
        throw InvalidResponse(
            "differs from its \"repeatable\" response to the same event (look for now_ns, a "
            "changed variable, a random number or a global)");
      }
      // We don't cache events that print, because a replay has to show their output.
      if (is_repeatable && !has_printed) repeatable_.emplace(event, line);
    });

    if (is_repeatable) return true;
    events_.push_back(std::move(request));
    repeatable_.clear();
    state_.clear();
    return true;
  }

  /// Sends a request, passes the response to `read`, and returns the updated history hash.
  template <class Reader>
  std::uint64_t ask(std::string_view request, const Reader& read) const {
    std::string printed;
    const std::string response = slot().ask(request, printed);
    if (!printed.empty()) fmt::print(stderr, "{}", printed);
    try {
      read(response, !printed.empty());
    } catch (const InvalidResponse& problem) {
      Program::current().reject(fmt::format("printed a line that {}: {}", problem.what(),
                                            grading::shortened(response, 300)));
    }
    return check_determinism(history_, request, response);
  }

  const Slot& slot() const {
    if (slot_) return *slot_;
    const Slot& fresh = slot_.emplace();
    std::string printed_again;
    for (const std::string& event : events_) {
      history_ = check_determinism(history_, event, fresh.ask(event, printed_again));
    }
    return fresh;
  }

  View whole_view() const {
    View view = view_.without_log;
    view.log = view_.log;
    return view;
  }

  Config config_;
  std::vector<std::string> events_;                // non-repeatable events, for replay
  std::map<std::string, std::string> repeatable_;  // cached responses in the current state
  std::size_t repeats_ = 0;
  OwnedView view_;
  mutable Bytes state_;  // fetched lazily for the model checker
  mutable std::optional<Slot> slot_;
  mutable std::uint64_t history_ = 0;  // hash of the events sent to the slot
};

}  // namespace
}  // namespace octet::raft::program

std::unique_ptr<octet::AnyNode> octet::raft::make_server(const Config& config) {
  return std::make_unique<program::ProgramNode>(config);
}
