#include "checker/transactions/jepsen_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "checker/transactions/jepsen_steps.h"

namespace octet::checker {
namespace {

/// A call or a return, with its steps parsed.
struct StepsEntry : Entry {
  std::vector<Step> steps = {};
  bool omits_a_result = false;  // some read has the form [:r key]

  /// A history of a single client doesn't have to name it.
  Form client() const { return process.value_or(Form{Form::Kind::word, "0"}); }

  bool has_no_value() const { return steps.empty() && (!value || is_nil(*value)); }

  /// Returns true if the :value is neither missing nor a list of steps, which can be empty.
  bool has_other_value() const {
    if (has_no_value() || !steps.empty()) return false;
    return value->kind != Form::Kind::list || FormReader(value->text).has_next();
  }

  /// Returns true for fault injections and for client initialization without data.
  bool is_ignored() const {
    const bool has_no_data = has_no_value() || (steps.empty() && value->kind == Form::Kind::word);
    return is_nemesis() || (calls("init") && has_no_data);
  }
};

/// Parses steps in the same pass as their entries, because they make up most of a history.
class StepsEntryReader {
 public:
  StepsEntryReader(std::string_view text, StepReader& steps)
      : steps_(steps), entries_(text, std::bind_front(&StepsEntryReader::read_value, this)) {}

  std::optional<StepsEntry> next() {
    const std::optional<Entry> entry = entries_.next();
    if (!entry) return std::nullopt;
    return StepsEntry{*entry, std::exchange(pending_, {}), std::exchange(omits_a_result_, false)};
  }

  std::size_t line() { return entries_.line(); }

 private:
  Form read_value(FormReader& forms, const Entry& entry) {
    if (entry.is_nemesis() || !StepReader::is_next(forms)) return forms.next();
    pending_ = steps_.read(forms);
    omits_a_result_ = steps_.has_omitted_a_result();
    return {};
  }

  StepReader& steps_;
  EntryReader entries_;
  std::vector<Step> pending_;  // of the entry that is being read
  bool omits_a_result_ = false;
};

bool is_same_request(const Step& one, const Step& other) {
  return one.kind == other.kind && one.key == other.key &&
         (one.kind == Step::Kind::read || one.values == other.values);
}

/// Builds transactions by matching calls with returns.
class Pairing {
 public:
  explicit Pairing(Chronology::Scope scope) : chronology_(scope) {}

  void take(StepsEntry entry) {
    ++now_;
    if (entry.is_ignored()) return;
    entry.check_type();

    const Form name = entry.client();
    const std::optional<std::int64_t> process = integer_of(name);
    const bool is_client =
        process || !entry.steps.empty() || entry.calls("txn") || clients_.contains(name.text);
    if (!is_client && entry.is("info")) return;  // a nemesis under another name
    chronology_.add(entry);

    const std::uint64_t id = process.value_or(first_named_id + clients_.size());
    Client& client = clients_.try_emplace(name.text, Client{id}).first->second;
    const bool is_new = entry.is("invoke") || client.open.empty();
    if (entry.has_other_value() && (entry.is("ok") || is_new)) {
      throw ParseError("a :value must be a list of steps, such as [[:append :x 1] [:r :y nil]]");
    }

    if (is_new && !entry.is("invoke")) check_has_no_call(entry);
    if (is_new) begin(client, entry);
    if (!entry.is("invoke")) end(client, std::move(entry));
  }

  Transactions history() && {
    std::ranges::stable_sort(history_, {}, &Transaction::called);  // inferred calls are backdated
    return std::move(history_);
  }

 private:
  // First id assigned to processes that have a name rather than a number.
  static constexpr std::uint64_t first_named_id = 1000;

  // Each return is compared with all open calls of its process.
  static constexpr std::size_t max_open_calls = 1000;

  struct Client {
    std::uint64_t id = 0;
    std::vector<std::size_t> open = {};  // transactions awaiting a return
    std::size_t last_return = 0;
  };

  /// A history can omit calls, but a return with the steps of another process's open call suggests
  /// a wrong :process. We would count that transaction twice and forget when it began.
  void check_has_no_call(const StepsEntry& entry) const {
    for (const std::size_t index : open_) {
      const std::vector<Step>& steps = history_[index].steps;
      if (steps.empty() || !std::ranges::equal(steps, entry.steps, is_same_request)) continue;
      throw ParseError("this process has no open call, but another one has called these steps");
    }
  }

  void begin(Client& client, const StepsEntry& entry) {
    if (client.open.size() == max_open_calls) {
      throw ParseError(
          fmt::format("this process has too many open calls; the limit is {}", max_open_calls));
    }

    const auto number = integer_of(entry.index.value_or(Form())).value_or(now_ - 1);
    client.open.push_back(history_.size());
    open_.insert(history_.size());
    history_.push_back({.client = client.id,
                        .called = entry.is("invoke") ? now_ : client.last_return + 1,
                        .steps = entry.steps,
                        .number = static_cast<std::size_t>(number)});
  }

  void end(Client& client, StepsEntry entry) {
    const auto call = std::ranges::find_if(client.open, [&](std::size_t index) {
      return client.open.size() == 1 ||
             std::ranges::equal(history_[index].steps, entry.steps, is_same_request);
    });
    if (call == client.open.end()) {
      throw ParseError("this return matches none of the process's calls");
    }

    Transaction& transaction = history_[*call];
    if (transaction.steps.empty()) transaction.steps = entry.steps;
    if (!entry.steps.empty() &&
        !std::ranges::equal(transaction.steps, entry.steps, is_same_request)) {
      throw ParseError("a return must have the same steps as its call, except for the results");
    }

    open_.erase(*call);
    client.open.erase(call);
    client.last_return = now_;
    transaction.returned = now_;
    if (entry.is("fail")) transaction.outcome = Transaction::Outcome::aborted;
    if (!entry.is("ok")) return;

    const bool omits_steps = entry.steps.size() < transaction.steps.size();
    if (entry.has_no_value() || omits_steps || entry.omits_a_result) {
      throw ParseError("the :value of :ok must repeat the steps, with the results of the reads");
    }
    transaction.outcome = Transaction::Outcome::committed;
    transaction.steps = std::move(entry.steps);
  }

  Chronology chronology_;
  Transactions history_;
  std::unordered_map<std::string_view, Client> clients_;
  std::set<std::size_t> open_;  // of all clients
  std::size_t now_ = 0;
};

}  // namespace

Transactions read_transactions(std::string_view text, Chronology::Scope scope) {
  StepReader steps;
  StepsEntryReader entries(text, steps);
  Pairing pairing(scope);

  try {
    while (std::optional<StepsEntry> entry = entries.next()) pairing.take(std::move(*entry));
  } catch (const ParseError& problem) {
    throw ParseError(fmt::format("line {}: {}", entries.line(), problem.what()));
  }

  Transactions history = std::move(pairing).history();
  steps.describe(history);
  return history;
}

bool has_transactions(std::string_view text) {
  StepReader steps;
  StepsEntryReader entries(text, steps);

  try {
    while (const std::optional<StepsEntry> entry = entries.next()) {
      if (entry->is_ignored()) continue;
      if (!entry->steps.empty() || entry->calls("txn")) return true;
      if (integer_of(entry->client()) && (entry->has_other_value() || !entry->type)) return false;
    }
    return false;
  } catch (const ParseError&) {
    return steps.has_begun();
  }
}

}  // namespace octet::checker
