#include "runtime/codec/layout_of.h"

#include <algorithm>
#include <climits>
#include <format>

namespace octet::codec {

Layouts LayoutBuilder::build(Describe variant) {
  LayoutBuilder builder;
  variant(builder);
  return std::move(builder.layouts_);
}

void LayoutBuilder::add_number(std::string_view kind, std::size_t bytes) {
  const bool has_one_size = kind == "bool" || kind == "char";
  add_opaque(has_one_size ? std::string(kind) : std::format("{}{}", kind, bytes * CHAR_BIT));
}

void LayoutBuilder::add_enum(std::string_view name, std::size_t bytes, const Names& enumerators) {
  state(name, std::format("enum {} of {} bits", name, bytes * CHAR_BIT));
  for (std::size_t value = 0; value < enumerators.size(); ++value) {
    if (enumerators[value].empty()) continue;
    layouts_.back().facts[std::format("{} = {}", path_, value)] = enumerators[value];
  }
}

void LayoutBuilder::add_time(std::string_view name, std::intmax_t numerator,
                             std::intmax_t denominator, Describe count) {
  state(name, std::format("{} in units of {}/{} s", name, numerator, denominator));
  visit(".count()", count);
}

void LayoutBuilder::add_struct(std::string_view name, const Names& fields, Parts parts) {
  state(name, std::format("{} {{{:n:}}}", name, fields));
  auto field = fields.begin();
  for (const Describe part : parts) visit(std::format(".{}", *field++), part);
}

void LayoutBuilder::add_variant(Parts alternatives) {
  const bool is_inside_alternative = !path_.empty();
  if (is_inside_alternative) state("variant", "variant");

  std::uint8_t index = 0;
  for (const Describe alternative : alternatives) {
    if (is_inside_alternative) {
      visit(std::format("<{}>", index), alternative);
    } else {
      tag_ += encode(index);
      visit("", alternative);
      tag_.pop_back();
    }
    ++index;
  }
}

void LayoutBuilder::add_tuple(Parts elements) {
  state("tuple", std::format("tuple of {}", elements.size()));
  int index = 0;
  for (const Describe element : elements) visit(std::format(".{}", index++), element);
}

void LayoutBuilder::add_container(std::string_view name, std::size_t size, Describe element) {
  state(name, size == 0 ? std::string(name) : std::format("{} of {}", name, size));
  visit("[]", element);
}

void LayoutBuilder::add_class(std::string_view name, const Names& members,
                              const std::vector<Describe>& parts) {
  state(name, std::format("{}, with {} serialized members", name, parts.size()));
  for (std::size_t index = 0; index < parts.size(); ++index) {
    layouts_.back().facts[std::format("{}.{}'s name", path_, index)] = members[index];
    visit(std::format(".{}", index), parts[index]);
  }
}

void LayoutBuilder::add_opaque(std::string_view name) {
  state(name, std::string(name));
}

/// Notes the description of the current part, and begins a new layout if it is an alternative.
void LayoutBuilder::state(std::string_view name, std::string description) {
  if (path_.empty()) {
    path_ = name;
    layouts_.push_back({.tag = tag_, .name = path_, .facts = {}});
  }
  layouts_.back().facts[path_] = std::move(description);
}

void LayoutBuilder::visit(const std::string& step, Describe part) {
  const std::string outer_path = std::exchange(path_, path_ + step);

  if (const auto outer = std::ranges::find(open_, part); outer != open_.end()) {
    state("", std::format("the type {} levels up", open_.end() - outer));
  } else {
    open_.push_back(part);
    part(*this);
    open_.pop_back();
  }
  path_ = outer_path;
}

}  // namespace octet::codec
