#include "checker/transactions/jepsen_history.h"

#include <fmt/format.h>

#include <algorithm>

#include "checker/transactions/jepsen_steps.h"

namespace octet::checker {
namespace {

/// A call or a return.
struct Entry {
  Form process = {Form::Kind::word, "0"};
  Form index = {};
  Form type = {};
  Form function = {};
  Form value = {};  // set if the :value isn't a list of steps
  std::vector<Step> steps = {};

  bool has_other_value() const {
    return !is_nil(value) && (value.kind != Form::Kind::list || FormReader(value.text).has_next());
  }

  bool has_known_type() const {
    return type.text == "invoke" || type.text == "ok" || type.text == "fail" || type.text == "info";
  }

  /// Returns true for fault injections and for client initialization without data.
  bool is_ignored() const {
    const bool has_no_data = steps.empty() && (is_nil(value) || value.kind == Form::Kind::word);
    return process.text == "nemesis" || (function.text == "init" && has_no_data);
  }
};

void read_value(FormReader& forms, StepReader& steps, Entry& entry) {
  if (entry.process.text != "nemesis" && StepReader::is_next(forms)) {
    entry.steps = steps.read(forms);
  } else {
    entry.value = forms.next();
  }
}

/// Parses a line of history.txt, such as "1 :invoke :txn [[:r :x nil]]", ignoring any trailing
/// error.
Entry read_columns(FormReader columns, StepReader& steps) {
  const auto column = [&] { return columns.has_next() ? columns.next() : Form(); };
  Entry entry{.process = column(), .type = column(), .function = column()};
  if (!entry.has_known_type()) {
    throw ParseError("expected a map such as {:process 1, :type :invoke, :value [[:r :x nil]]}");
  }
  if (entry.process.text != "nemesis") read_value(columns, steps, entry);
  return entry;
}

Entry read_entry(FormReader& forms, StepReader& steps) {
  if (!forms.skip('{')) return read_columns(FormReader(forms.line()), steps);

  Entry entry;
  while (!forms.skip('}')) {
    const Form field = forms.next();
    if (field.kind == Form::Kind::text) forms.skip(':');  // JSON separator
    std::string_view name = field.text;
    if (name.starts_with("jepsen")) name.remove_prefix(name.rfind('/') + 1);  // :jepsen.op/type

    if (name == "value") {
      read_value(forms, steps, entry);
      continue;
    }

    const Form value = forms.next();
    if (name == "process") entry.process = value;
    if (name == "index") entry.index = value;
    if (name == "type") entry.type = value;
    if (name == "f") entry.function = value;
  }
  return entry;
}

bool is_same_request(const Step& one, const Step& other) {
  return one.kind == other.kind && one.key == other.key &&
         (one.kind == Step::Kind::read || one.values == other.values);
}

/// Builds transactions by matching calls with returns.
class Pairing {
 public:
  void take(Entry entry) {
    ++now_;
    const std::optional<std::int64_t> process = integer_of(entry.process);
    const bool is_client = process || !entry.steps.empty() || entry.function.text == "txn" ||
                           clients_.contains(entry.process.text);
    if (!is_client || entry.is_ignored()) return;

    const std::string_view type = entry.type.text;
    if (!entry.has_known_type()) {
      throw ParseError(fmt::format("{:?} is not a :type; use invoke, ok, fail or info", type));
    }

    const std::uint64_t id = process.value_or(first_named_id + clients_.size());
    Client& client = clients_.try_emplace(entry.process.text, Client{id}).first->second;
    const bool is_new = type == "invoke" || client.open.empty();
    if (entry.has_other_value() && (type == "ok" || is_new)) {
      throw ParseError("a :value must be a list of steps, such as [[:append :x 1] [:r :y nil]]");
    }

    if (is_new) {
      client.open.push_back(history_.size());
      history_.push_back(
          {.client = client.id,
           .called = type == "invoke" ? now_ : client.last_return + 1,
           .steps = entry.steps,
           .number = static_cast<std::size_t>(integer_of(entry.index).value_or(now_ - 1))});
    }
    if (type != "invoke") end(client, std::move(entry));
  }

  Transactions history() && {
    std::ranges::stable_sort(history_, {}, &Transaction::called);  // inferred calls are backdated
    return std::move(history_);
  }

 private:
  // First id assigned to processes that have a name rather than a number.
  static constexpr std::uint64_t first_named_id = 1000;

  struct Client {
    std::uint64_t id = 0;
    std::vector<std::size_t> open = {};  // transactions awaiting a return
    std::size_t last_return = 0;
  };

  void end(Client& client, Entry entry) {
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

    client.open.erase(call);
    client.last_return = now_;
    transaction.returned = now_;
    if (entry.type.text == "fail") transaction.outcome = Transaction::Outcome::aborted;
    if (entry.type.text != "ok") return;

    if (entry.steps.empty() && !transaction.steps.empty()) {
      throw ParseError("the :value of :ok must repeat the steps, with the results of the reads");
    }
    transaction.outcome = Transaction::Outcome::committed;
    transaction.steps = std::move(entry.steps);
  }

  Transactions history_;
  std::unordered_map<std::string_view, Client> clients_;
  std::size_t now_ = 0;
};

std::string_view without_byte_order_mark(std::string_view text) {
  constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";
  return text.substr(text.starts_with(byte_order_mark) ? byte_order_mark.size() : 0);
}

}  // namespace

Transactions read_transactions(std::string_view text) {
  text = without_byte_order_mark(text);
  FormReader forms(text);
  StepReader steps;
  Pairing pairing;
  std::size_t begin = 0;  // offset of the current entry

  try {
    bool is_in_brackets = forms.enter_list();
    if (!is_in_brackets && !forms.has_next()) throw ParseError("the history is empty");
    while (forms.has_next()) {
      begin = forms.offset();
      if (is_in_brackets && forms.leave_list()) {
        is_in_brackets = false;
      } else {
        pairing.take(read_entry(forms, steps));
      }
    }
    if (is_in_brackets) throw ParseError("unexpected end of input");
  } catch (const ParseError& problem) {
    const auto line = std::ranges::count(text.substr(0, begin), '\n') + 1;
    throw ParseError(fmt::format("line {}: {}", line, problem.what()));
  }

  Transactions history = std::move(pairing).history();
  steps.describe(history);
  return history;
}

bool has_transactions(std::string_view text) {
  FormReader forms(without_byte_order_mark(text));
  StepReader steps;
  forms.enter_list();

  try {
    for (;;) {
      const Entry entry = read_entry(forms, steps);
      if (entry.is_ignored()) continue;
      if (!entry.steps.empty() || entry.function.text == "txn") return true;
      if (integer_of(entry.process) && (entry.has_other_value() || is_nil(entry.type))) {
        return false;
      }
    }
  } catch (const ParseError&) {
    return steps.has_begun();
  }
}

}  // namespace octet::checker
