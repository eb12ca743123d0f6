#include "checker/transactions/proof.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "runtime/untrusted_text.h"

namespace octet::checker {
namespace {

std::string name_of(const Transactions& history, Place place) {
  return fmt::format("T{}", history[place.transaction].number);
}

/// `appended 2`
std::string action_of(const Transactions& history, Place place) {
  constexpr std::size_t max_shown = 6;
  const Step& step = place.in(history);
  const Values all = step.seen();
  std::string text;
  for (const std::uint64_t value : all.last(std::min(all.size(), max_shown))) {
    text += (text.empty() ? "" : " ") + text_of(step, value);
  }
  if (step.kind == Step::Kind::append) return "appended " + text;
  if (step.kind == Step::Kind::write) return "wrote " + text;
  if (step.is_of_register) return all.empty() ? "read nothing" : "read " + text;
  return fmt::format("read [{}{}]", all.size() > max_shown ? "... " : "", text);
}

/// The names follow Adya 1999, Cerone and Gotsman 2016, and Kingsbury and Alvaro 2020.
Isolation classify(const Transactions& history, const Cycle& cycle) {
  using enum Dependency::Kind;
  const auto count = [&](Dependency::Kind kind) {
    return std::ranges::count(cycle, kind, &Dependency::kind);
  };
  const auto named = [&](std::string name, std::string phenomenon, std::string in_real_time) {
    if (count(real_time) == 0)
      return Isolation{Isolation::Verdict::no, name, {}, phenomenon, cycle};
    return Isolation{Isolation::Verdict::no, in_real_time, {}, phenomenon + "-realtime", cycle};
  };
  if (count(read_write) == 0) {
    if (count(write_read) == 0) return named("dirty write", "G0", "reordered writes");
    return named("circular information flow", "G1c", "read from the future");
  }
  if (count(read_write) == 1) {
    const auto is_on_first_key = [&](const Dependency& one) {
      return one.from.in(history).key == cycle.front().from.in(history).key;
    };
    const bool is_lost = count(real_time) == 0 && count(write_read) == 0 &&
                         std::ranges::all_of(cycle, is_on_first_key);
    return named(is_lost ? "lost update" : "read skew", "G-single", "stale read");
  }
  for (std::size_t i = 0; i < cycle.size(); ++i) {
    if (cycle[i].kind != read_write || cycle[(i + 1) % cycle.size()].kind != read_write) continue;
    return named("write skew", "G2-item", "stale read");
  }
  return named("long fork", "G-nonadjacent", "stale read");
}

std::string reason_of(const Transactions& history, const Dependency& dependency) {
  const std::string second = name_of(history, dependency.to);
  if (dependency.kind == Dependency::Kind::real_time)
    return "returned before " + second + " was called";
  const std::string first_did = text_of(history, dependency.from);
  const std::string second_did = second + " " + action_of(history, dependency.to);
  if (dependency.is_supposed)
    return fmt::format("{}, and we suppose that {} later", first_did, second_did);
  if (dependency.kind == Dependency::Kind::write_read) return first_did + ", and " + second_did;
  if (dependency.kind == Dependency::Kind::read_write)
    return first_did + " and missed that " + second_did;
  return fmt::format("{}, and {} later, as a read of {} shows", first_did, second_did,
                     name_of(history, *dependency.witness));
}

}  // namespace

Isolation anomaly(const Transactions& history, const Pattern& pattern, std::vector<Place> steps,
                  const std::string& detail) {
  std::array<std::string, 3> did;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    did.at(i) = name_of(history, steps[i]) + " " + text_of(history, steps[i]);
  }
  return {.verdict = Isolation::Verdict::no,
          .anomaly = std::string(pattern.name),
          .proof = {fmt::format(fmt::runtime(pattern.sentence), did[0], did[1], did[2], detail)},
          .phenomenon = std::string(pattern.phenomenon),
          .steps = std::move(steps)};
}

Isolation anomaly(const Transactions& history, std::vector<Cycle> cases) {
  // A cycle of supposed writes alone only shows that the supposition is wrong.
  std::ranges::stable_partition(cases, [](const Cycle& cycle) {
    return std::ranges::count(cycle, Dependency::Kind::read_write, &Dependency::kind) > 0;
  });
  Isolation found = classify(history, cases.front());
  std::vector<std::string>& proof = found.proof;
  if (cases.size() > 1)
    proof = {"No read shows the order of some writes, but every order has a cycle."};
  for (std::size_t i = 0; i < std::min(cases.size(), max_cases); ++i) {
    if (cases.size() > 1) proof.push_back(fmt::format("Case {}:", i + 1));
    for (const Dependency& dependency : cases[i]) proof.push_back(sentence_of(history, dependency));
  }
  if (cases.size() > max_cases) proof.emplace_back("The other cases are not shown.");
  return found;
}

Isolation lost_update(const Transactions& history, const std::vector<Place>& steps) {
  Isolation found = anomaly(history, {Cycle{{Dependency::Kind::read_write, steps[0], steps[3]},
                                            {Dependency::Kind::read_write, steps[2], steps[1]}}});
  found.anomaly = "lost update";
  found.phenomenon = "G-single";  // in either order of the two writes
  return found;
}

Isolation out_of_budget(std::uint64_t budget) {
  return {
      Isolation::Verdict::undecided,
      "",
      {fmt::format(
          "The reads leave the order of the writes open, and the search needs more than {} steps.",
          budget)}};
}

std::string sentence_of(const Transactions& history, const Dependency& dependency) {
  return fmt::format("{0} comes before {1}: {0} {2}.", name_of(history, dependency.from),
                     name_of(history, dependency.to), reason_of(history, dependency));
}

std::string text_of(const Step& step, std::uint64_t value) {
  const bool has_name = step.names && step.names->contains(value);
  return has_name ? printable_line(step.names->at(value)) : std::to_string(value);
}

std::string text_of(const Transactions& history, Place place) {
  const Step& step = place.in(history);
  if (step.kind != Step::Kind::read)
    return fmt::format("{} to {:?}", action_of(history, place), step.key);
  const bool has_result = history[place.transaction].outcome == Transaction::Outcome::committed;
  return fmt::format("{} from {:?}", has_result ? action_of(history, place) : "read", step.key);
}

}  // namespace octet::checker
