#include "runtime/codec/member_names.h"

#include <algorithm>
#include <cstdint>
#include <ranges>

namespace octet::codec {
namespace {

std::ptrdiff_t offset_of(const void* member, const void* object) {
  return static_cast<std::ptrdiff_t>(reinterpret_cast<std::uintptr_t>(member) -
                                     reinterpret_cast<std::uintptr_t>(object));
}

}  // namespace

std::string_view MemberNames::find(const void* object, const void* member, bool is_struct) const {
  const std::ptrdiff_t offset = offset_of(member, object);
  const auto found = std::ranges::find_if(names_, [&](const Name& name) {
    return name.offset == offset && name.is_struct == is_struct;
  });
  return found == names_.end() ? std::string_view() : found->text;
}

std::string_view MemberNames::find_difference(const MemberNames& other) const {
  const auto found =
      std::ranges::mismatch(names_, other.names_, {}, &Name::value, &Name::value).in1;
  return found == names_.end() ? std::string_view() : found->text;
}

void MemberNames::operator()(const char*, const char* indent, const char*, const char* name) {
  append(std::string_view(indent).size(), name).is_struct = true;
}

void MemberNames::add(std::size_t indent, std::string_view name, const void* member,
                      const void* value, std::size_t value_size) {
  const std::ptrdiff_t offset = offset_of(member, object_);

  // The structs that have just been announced around this member begin at the same place.
  std::size_t inner = indent;
  for (Name& outer : names_ | std::views::reverse) {
    if (!outer.is_struct || outer.indent >= inner) break;
    outer.offset = offset;
    inner = outer.indent;
  }

  Name& added = append(indent, name);
  added.offset = offset;
  added.value.assign(static_cast<const char*>(value), value_size);
}

MemberNames::Name& MemberNames::append(std::size_t indent, std::string_view name) {
  const auto outer = std::find_if(names_.rbegin(), names_.rend(),
                                  [&](const Name& each) { return each.indent < indent; });
  const bool is_in_struct = outer != names_.rend() && outer->is_struct;
  std::string text = (is_in_struct ? outer->text + "." : "") + std::string(name);
  return names_.emplace_back(Name{.text = std::move(text), .indent = indent});
}

}  // namespace octet::codec
