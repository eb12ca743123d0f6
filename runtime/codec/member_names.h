#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace octet::codec {

/// The names of a class's data members, including private ones, by their position in an object.
/// Only Clang can tell us these, so the list stays empty with other compilers.
class MemberNames {
 public:
  template <class Class>
  explicit MemberNames(const Class& object) : object_(__builtin_addressof(object)) {
#if defined(__clang__) && __clang_major__ >= 15
    __builtin_dump_struct(__builtin_addressof(object), *this);
#endif
  }

  /// Returns the name of `member` in `object`, or "" if it is unknown, as for a temporary.
  std::string_view find(const void* object, const void* member, bool is_struct) const;

  // Clang calls these as if they were printf(). It descends into plain structs, announcing each by
  // its name alone, and passes a pointer in place of any member that printf() can't show.
  void operator()(const char*, const char* = "", const char* = "") {}
  void operator()(const char* format, const char* indent, const char* type, const char* name);

  template <class Member>
  void operator()(const char* format, const char* indent, const char*, const char* name,
                  const Member& member) {
    if constexpr (std::is_pointer_v<Member> && std::is_convertible_v<Member, const void*>) {
      if (std::string_view(format).find("*%p") != std::string_view::npos) {
        add(indent, name, static_cast<const void*>(member));
        return;
      }
    }
    const auto* const address =
        const_cast<const std::remove_cv_t<Member>*>(__builtin_addressof(member));
    add(indent, name, static_cast<const void*>(address));
  }

  /// A bit field comes with its width, and has no address.
  template <class Member>
  void operator()(const char*, const char*, const char*, const char*, std::size_t, const Member&) {}

 private:
  struct Name {
    std::string text;  // such as "log_", or "vote_.term" for a field of a plain struct
    std::size_t indent = 0;
    std::ptrdiff_t offset = -1;  // a plain struct gets that of its first field
    bool is_struct = false;
  };

  void add(std::string_view indent, std::string_view name, const void* member);
  Name& append(std::size_t indent, std::string_view name);

  const void* object_;  // valid only during construction
  std::vector<Name> names_;
};

}  // namespace octet::codec
