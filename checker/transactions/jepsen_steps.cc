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

std::uint64_t value_of(const Form& form) {
  if (const auto integer = integer_of(form)) return *integer;
  throw Unreadable("a value must be an integer of at most 64 bits");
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
  if (!key.longest.agrees_with(text)) key.longest = {};
  key.longest.share(text, step);
  return step;
}

bool StepReader::List::agrees_with(std::string_view other) const {
  if (text.starts_with(other)) return std::ranges::binary_search(ends, other.size());
  return other.starts_with(text) && (other[text.size()] == ' ' || other[text.size()] == ',');
}

void StepReader::List::share(std::string_view other, Step& step) {
  if (other.size() > text.size()) {
    for (FormReader rest(other.substr(text.size())); rest.has_next();) {
      values->push_back(value_of(rest.next()));
      ends.push_back(text.size() + rest.place());
    }
    text = other.substr(0, ends.back());
  }
  step.shared = values;
  step.shared_count = std::ranges::upper_bound(ends, other.size()) - ends.begin() - 1;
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
