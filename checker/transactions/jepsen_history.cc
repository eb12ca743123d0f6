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
  Form value = {};  // unless it has steps
  std::vector<Step> steps = {};

  bool has_other_value() const {
    return !is_nil(value) && (value.kind != Form::Kind::list || FormReader(value.text).has_next());
  }
};

Entry read_entry(FormReader& forms, StepReader& steps) {
  if (!forms.skip('{'))
    throw Unreadable("expected a map such as {:process 1, :type :invoke, :value [[:r :x nil]]}");
  Entry entry;
  while (!forms.skip('}')) {
    const Form field = forms.next();
    if (field.kind == Form::Kind::text) forms.skip(':');  // of JSON
    const std::string_view name = field.text.substr(field.text.rfind('/') + 1);
    if (name == "value" && StepReader::is_next(forms)) {
      entry.steps = steps.read(forms);
      continue;
    }
    const Form value = forms.next();
    if (name == "process") entry.process = value;
    if (name == "index") entry.index = value;
    if (name == "type") entry.type = value;
    if (name == "f") entry.function = value;
    if (name == "value") entry.value = value;
  }
  return entry;
}

bool is_same_request(const Step& one, const Step& other) {
  return one.kind == other.kind && one.key == other.key &&
         (one.kind == Step::Kind::read || one.values == other.values);
}

/// Joins each call with its return.
class Pairing {
 public:
  void take(Entry entry) {
    ++now_;
    const std::optional<std::int64_t> process = integer_of(entry.process);
    if (!process && entry.steps.empty()) return;  // such as :nemesis
    if (!process) throw Unreadable("the :process of a transaction must be an integer");
    const std::string_view type = entry.type.text;
    if (type != "invoke" && type != "ok" && type != "fail" && type != "info") {
      throw Unreadable(fmt::format("{:?} is no :type; there are invoke, ok, fail and info", type));
    }
    Client& client = clients_[*process];
    const bool is_new = type == "invoke" || client.open.empty();
    if (entry.has_other_value() && (type == "ok" || is_new)) {
      throw Unreadable("a :value must be a list of steps, such as [[:append :x 1] [:r :y nil]]");
    }
    if (is_new) {
      client.open.push_back(history_.size());
      history_.push_back(
          {.client = static_cast<std::uint64_t>(*process),
           .called = type == "invoke" ? now_ : client.last_return + 1,
           .steps = entry.steps,
           .number = static_cast<std::size_t>(integer_of(entry.index).value_or(now_ - 1))});
    }
    if (type != "invoke") end(client, std::move(entry));
  }

  Transactions history() && {
    std::ranges::stable_sort(history_, {}, &Transaction::called);  // some calls may be missing
    return std::move(history_);
  }

 private:
  struct Client {
    std::vector<std::size_t> open;  // its transactions without a return
    std::size_t last_return = 0;
  };

  void end(Client& client, Entry entry) {
    const auto call = std::ranges::find_if(client.open, [&](std::size_t index) {
      return client.open.size() == 1 ||
             std::ranges::equal(history_[index].steps, entry.steps, is_same_request);
    });
    if (call == client.open.end()) throw Unreadable("this return fits no open call of its process");
    Transaction& transaction = history_[*call];
    client.open.erase(call);
    client.last_return = now_;
    transaction.returned = now_;
    if (entry.type.text == "fail") transaction.outcome = Transaction::Outcome::aborted;
    if (entry.type.text != "ok") return;
    if (entry.steps.empty() && !transaction.steps.empty()) {
      throw Unreadable("the :value of :ok must repeat the steps, with the results of the reads");
    }
    transaction.outcome = Transaction::Outcome::committed;
    transaction.steps = std::move(entry.steps);
  }

  Transactions history_;
  std::unordered_map<std::int64_t, Client> clients_;
  std::size_t now_ = 0;
};

std::string_view without_byte_order_mark(std::string_view text) {
  return text.substr(text.starts_with("\xef\xbb\xbf") ? 3 : 0);
}

}  // namespace

Transactions read_transactions(std::string_view text) {
  text = without_byte_order_mark(text);
  FormReader forms(text);
  StepReader steps;
  Pairing pairing;
  std::size_t begin = 0;  // of the current entry
  try {
    bool is_in_brackets = forms.enter_list();
    if (!is_in_brackets && !forms.has_next()) throw Unreadable("the history is empty");
    while (forms.has_next()) {
      begin = forms.place();
      if (is_in_brackets && forms.leave_list()) {
        is_in_brackets = false;
      } else {
        pairing.take(read_entry(forms, steps));
      }
    }
    if (is_in_brackets) throw Unreadable("the text ends too early");
  } catch (const Unreadable& problem) {
    const auto line = std::ranges::count(text.substr(0, begin), '\n') + 1;
    throw Unreadable(fmt::format("line {}: {}", line, problem.what()));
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
      if (!entry.steps.empty() || entry.function.text == "txn") return true;
      if (integer_of(entry.process) && (entry.has_other_value() || is_nil(entry.type)))
        return false;
    }
  } catch (const Unreadable&) {
    return steps.has_begun();
  }
}

}  // namespace octet::checker
