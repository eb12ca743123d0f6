#include "checker/transactions/jepsen_steps.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace octet::checker {
namespace {

constexpr const char* no_step = "a step looks like [:append key 1], [:w key 1] or [:r key result]";

std::optional<Step::Kind> kind_of(std::string_view name) {
  if (name == "r") return Step::Kind::read;
  if (name == "w") return Step::Kind::write;
  return name == "append" ? std::optional(Step::Kind::append) : std::nullopt;
}

}  // namespace

bool StepReader::is_next(FormReader forms) {
  return forms.enter_list() && forms.enter_list() && !forms.leave_list() &&
         kind_of(forms.next().text);
}

std::vector<Step> StepReader::read(FormReader& forms) {
  has_begun_ = true;
  std::vector<Step> steps;
  forms.enter_list();
  while (!forms.leave_list()) steps.push_back(read_step(forms));
  return steps;
}

void StepReader::describe(Transactions& history) const {
  const auto names = std::make_shared<std::map<std::uint64_t, std::string>>();
  for (const auto& [name, number] : numbers_) names->emplace(number, name);
  for (Transaction& transaction : history) {
    for (Step& step : transaction.steps) {
      const auto key = keys_.find(step.key);
      step.is_of_register = key != keys_.end() && key->second.is_list == false;
      step.names = names;
    }
  }
}

Step StepReader::read_step(FormReader& forms) {
  const auto part = [&] {
    if (forms.leave_list()) throw Unreadable(no_step);
    return forms.next();
  };
  if (!forms.enter_list()) throw Unreadable(forms.has_next() ? no_step : "the text ends too early");
  const std::optional<Step::Kind> kind = kind_of(part().text);
  const Form name = part();
  if (!kind) throw Unreadable(no_step);
  Step step{*kind, std::string(name.text), {}};
  const bool reads = kind == Step::Kind::read;
  if (reads && forms.leave_list()) return step;  // a call may leave out the result
  const Form value = forms.skip('[') ? Form{Form::Kind::list, forms.until(']')} : part();
  if (!forms.leave_list()) throw Unreadable(forms.has_next() ? no_step : "the text ends too early");
  if (reads && is_nil(value)) return step;

  Key& key = keys_[name.text];
  const bool reads_list = reads && value.kind == Form::Kind::list;
  const bool is_list = reads_list || kind == Step::Kind::append;
  if (key.is_list == !is_list) {
    throw Unreadable(
        fmt::format("the key {:?} is used both as a list and as a register", name.text));
  }
  key.is_list = is_list;
  if (!reads_list) {
    step.values = {value_of(value)};
    return step;
  }
  const std::string_view text = value.text.substr(0, value.text.find_last_not_of(" ,\t\r\n") + 1);
  share(key.longest, text, step);
  return step;
}

bool StepReader::List::agrees_with(std::string_view other) const {
  if (text.starts_with(other)) return std::ranges::binary_search(ends, other.size());
  return other.starts_with(text) && (other[text.size()] == ' ' || other[text.size()] == ',');
}

void StepReader::share(List& list, std::string_view text, Step& step) {
  if (!list.agrees_with(text)) list = {};
  if (text.size() > list.text.size()) {
    for (FormReader rest(text.substr(list.text.size())); rest.has_next();) {
      list.values->push_back(value_of(rest.next()));
      list.ends.push_back(list.text.size() + rest.place());
    }
    list.text = text.substr(0, list.ends.back());
  }
  step.shared = list.values;
  step.shared_count = std::ranges::upper_bound(list.ends, text.size()) - list.ends.begin() - 1;
}

std::uint64_t StepReader::value_of(const Form& form) {
  constexpr std::uint64_t first_named = 1ULL << 63;
  if (const auto integer = integer_of(form); integer >= 0) return *integer;
  if (is_nil(form) || form.kind == Form::Kind::list || form.kind == Form::Kind::map) {
    throw Unreadable("a value must be a number, a string or a keyword");
  }
  const char* const quote = form.kind == Form::Kind::text ? "\"" : "";
  return numbers_
      .try_emplace(fmt::format("{0}{1}{0}", quote, form.text), first_named + numbers_.size())
      .first->second;
}

bool is_nil(const Form& form) {
  return form.kind == Form::Kind::nil || (form.kind == Form::Kind::word && form.text == "null");
}

std::optional<std::int64_t> integer_of(const Form& form) {
  if (form.kind != Form::Kind::word) return std::nullopt;
  std::int64_t integer = 0;
  const char* const end = form.text.data() + form.text.size();
  const auto [stop, error] = std::from_chars(form.text.data(), end, integer);
  return stop == end && error == std::errc() ? std::optional(integer) : std::nullopt;
}

}  // namespace octet::checker
