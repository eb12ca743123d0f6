#include "checker/transactions/proof.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "runtime/text/untrusted_text.h"

namespace octet::checker {
namespace {

std::string name_of(const Transactions& history, StepId step_id) {
  return fmt::format("T{}", history[step_id.transaction].number);
}

/// Describes a step without its key, as in `appended 2`.
std::string action_of(const Transactions& history, StepId step_id) {
  constexpr std::size_t max_shown = 6;
  const Step& step = step_id.in(history);
  const Values all = step.seen();

  std::string text;
  for (const std::uint64_t value : all.last(std::min(all.size(), max_shown))) {
    text += (text.empty() ? "" : " ") + to_string(step, value);
  }

  if (step.kind == Step::Kind::append) return "appended " + text;
  if (step.kind == Step::Kind::write) return "wrote " + text;
  if (step.is_register) return all.empty() ? "read nothing" : "read " + text;
  return fmt::format("read [{}{}]", all.size() > max_shown ? "... " : "", text);
}

/// Classes of cycles, from most to least severe.
enum class Shape : std::uint8_t {
  writes,
  information,
  lost_update,
  read_skew,
  long_fork,
  write_skew
};

struct Names {
  const char* anomaly;
  const char* phenomenon;
  const char* in_real_time;
};

/// Indexed by Shape, with terms from Adya 1999, Cerone and Gotsman 2016, and Kingsbury and Alvaro
/// 2020.
constexpr std::array<Names, 6> names = {
    {{"dirty write", "G0", "reordered writes"},
     {"circular information flow", "G1c", "read from the future"},
     {"lost update", "G-single", "stale read"},
     {"read skew", "G-single", "stale read"},
     {"long fork", "G-nonadjacent", "stale read"},
     {"write skew", "G2-item", "stale read"}}};

bool has(const Cycle& cycle, Dependency::Kind kind) {
  return std::ranges::contains(cycle, kind, &Dependency::kind);
}

/// Returns true for an anti-dependency whose reader doesn't write the key. A reader that also
/// writes the key implies a write-write dependency or a lost update.
bool is_pure_anti_dependency(const Transactions& history, const Dependency& dependency) {
  if (dependency.kind != Dependency::Kind::read_write) return false;
  return std::ranges::none_of(history[dependency.from.transaction].steps, [&](const Step& step) {
    return step.kind != Step::Kind::read && step.key == dependency.from.in(history).key;
  });
}

Shape shape_of(const Transactions& history, const Cycle& cycle) {
  const bool has_flow = has(cycle, Dependency::Kind::write_read);
  if (!has(cycle, Dependency::Kind::read_write)) {
    return has_flow ? Shape::information : Shape::writes;
  }

  std::size_t miss_count = 0;
  for (std::size_t i = 0; i < cycle.size(); ++i) {
    if (!is_pure_anti_dependency(history, cycle[i])) continue;
    if (is_pure_anti_dependency(history, cycle[(i + 1) % cycle.size()])) return Shape::write_skew;
    ++miss_count;
  }

  if (miss_count > 1) return Shape::long_fork;
  return miss_count == 0 && !has_flow ? Shape::lost_update : Shape::read_skew;
}

Isolation classify(const Transactions& history, const Cycle& cycle) {
  const Names& name = names.at(static_cast<std::size_t>(shape_of(history, cycle)));
  const bool is_in_real_time = has(cycle, Dependency::Kind::real_time);
  return {.verdict = Isolation::Verdict::no,
          .anomaly = is_in_real_time ? name.in_real_time : name.anomaly,
          .proof = {},
          .phenomenon = fmt::format("{}{}", name.phenomenon, is_in_real_time ? "-realtime" : ""),
          .cycle = cycle};
}

std::string reason_of(const Transactions& history, const Dependency& dependency) {
  const std::string second = name_of(history, dependency.to);
  if (dependency.kind == Dependency::Kind::real_time) {
    return "returned before " + second + " was called";
  }

  const std::string first_did = to_string(history, dependency.from);
  const std::string second_did = second + " " + action_of(history, dependency.to);
  if (dependency.is_assumed) {
    return fmt::format("{}, and we suppose that {} later", first_did, second_did);
  }
  if (dependency.kind == Dependency::Kind::write_read) return first_did + ", and " + second_did;
  if (dependency.kind == Dependency::Kind::read_write) {
    return first_did + " and missed that " + second_did;
  }
  return fmt::format("{}, and {} later, as a read of {} shows", first_did, second_did,
                     name_of(history, *dependency.witness));
}

}  // namespace

Isolation anomaly(const Transactions& history, const Pattern& pattern, std::vector<StepId> steps,
                  const std::string& detail) {
  std::array<std::string, 3> actions;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    actions.at(i) = name_of(history, steps[i]) + " " + to_string(history, steps[i]);
  }
  return {.verdict = Isolation::Verdict::no,
          .anomaly = std::string(pattern.name),
          .proof = {fmt::format(fmt::runtime(pattern.sentence), actions[0], actions[1], actions[2],
                                detail)},
          .phenomenon = std::string(pattern.phenomenon),
          .steps = std::move(steps)};
}

int mildness_of(const Transactions& history, const Cycle& cycle) {
  const int shape = static_cast<int>(shape_of(history, cycle));
  return has(cycle, Dependency::Kind::real_time) ? shape + static_cast<int>(names.size()) : shape;
}

Isolation anomaly(const Transactions& history, const std::vector<Cycle>& cases) {
  Isolation found = classify(history, cases.front());
  std::vector<std::string>& proof = found.proof;
  if (cases.size() > 1) {
    proof = {"No read shows the order of some writes, but every order has a cycle."};
  }

  for (std::size_t i = 0; i < std::min(cases.size(), max_cases); ++i) {
    if (cases.size() > 1) proof.push_back(fmt::format("Case {}:", i + 1));
    for (const Dependency& dependency : cases[i]) proof.push_back(sentence_of(history, dependency));
  }
  if (cases.size() > max_cases) proof.emplace_back("The other cases are not shown.");
  return found;
}

Isolation lost_update(const Transactions& history, const std::vector<StepId>& steps) {
  const StepId first_read = steps[0];
  const StepId first_write = steps[1];
  const StepId second_read = steps[2];
  const StepId second_write = steps[3];
  return anomaly(history, {Cycle{{Dependency::Kind::read_write, first_read, second_write},
                                 {Dependency::Kind::read_write, second_read, first_write}}});
}

Isolation out_of_budget(std::uint64_t budget) {
  return {
      .verdict = Isolation::Verdict::undecided,
      .anomaly = "",
      .proof = {fmt::format(
          "The reads leave the order of the writes open, and the search needs more than {} steps.",
          budget)}};
}

std::string sentence_of(const Transactions& history, const Dependency& dependency) {
  return fmt::format("{0} comes before {1}: {0} {2}.", name_of(history, dependency.from),
                     name_of(history, dependency.to), reason_of(history, dependency));
}

std::string to_string(const Step& step, std::uint64_t value) {
  const bool has_name = step.names && step.names->contains(value);
  return has_name ? printable_line(step.names->at(value)) : std::to_string(value);
}

std::string to_string(const Transactions& history, StepId step_id) {
  const Step& step = step_id.in(history);
  if (step.kind != Step::Kind::read) {
    return fmt::format("{} to {:?}", action_of(history, step_id), step.key);
  }
  const bool has_result = history[step_id.transaction].outcome == Transaction::Outcome::committed;
  return fmt::format("{} from {:?}", has_result ? action_of(history, step_id) : "read", step.key);
}

}  // namespace octet::checker
