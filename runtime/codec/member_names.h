#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#ifdef __cpp_impl_reflection
#include <meta>
#endif

namespace octet::codec {

/// The names of a class's data members, including private ones, by their position in an object.
/// The list stays empty unless the compiler is Clang or has C++26 reflection.
class MemberNames {
 public:
  MemberNames() = default;

  template <class Class>
  explicit MemberNames(const Class& object) : object_(__builtin_addressof(object)) {
#ifdef __cpp_impl_reflection
    reflect(object, 0);
#elifdef __clang__
    __builtin_dump_struct(__builtin_addressof(object), *this);
#endif
  }

  /// Returns the name of a member that had another value in `other`, or "". We can compare only
  /// integers, enums and the sizes of containers.
  std::string_view find_difference(const MemberNames& other) const;

  /// Returns the name of `member` in `object`, or "" if it is unknown, as for a temporary.
  std::string_view find(const void* object, const void* member, bool is_struct) const;

  // Clang calls these as if they were printf(). It descends into plain structs, announcing each by
  // its name alone, and passes a pointer in place of any member that printf() can't show.
  void operator()(const char*, const char* = "", const char* = "") {}
  void operator()(const char* format, const char* indent, const char* type, const char* name);

  template <class Member>
  void operator()(const char* format, const char* indent, const char*, const char* name,
                  const Member& member) {
    if constexpr (std::is_pointer_v<Member> && std::is_convertible_v<Member, const void*> &&
                  !std::is_void_v<std::remove_pointer_t<Member>>) {
      if (std::string_view(format).contains("*%p")) {
        add_member(std::string_view(indent).size(), name, *member);
        return;
      }
    }
    add_member(std::string_view(indent).size(), name, member);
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
    std::string value = {};  // see find_difference()
  };

#ifdef __cpp_impl_reflection
  // clang-format off
  template <class Class>
  void reflect(const Class& object, std::size_t indent) {
    static constexpr auto members = std::define_static_array(
        std::meta::nonstatic_data_members_of(^^Class, std::meta::access_context::unchecked()));

    template for (constexpr std::meta::info member : members) {
      using Member = [:std::meta::type_of(member):];
      if constexpr (!std::meta::has_identifier(member) || std::meta::is_bit_field(member)) {
        continue;
      } else if constexpr (std::is_class_v<Member> && std::is_aggregate_v<Member>) {
        append(indent, std::meta::identifier_of(member)).is_struct = true;
        reflect(object.[:member:], indent + 1);
      } else {
        add_member(indent, std::meta::identifier_of(member), object.[:member:]);
      }
    }
  }
  // clang-format on
#endif

  template <class Member>
  void add_member(std::size_t indent, std::string_view name, const Member& member) {
    const void* const address =
        const_cast<const std::remove_cv_t<Member>*>(__builtin_addressof(member));
    if constexpr (requires { std::size_t{member.size()}; }) {
      const std::size_t size = member.size();
      add(indent, name, address, &size, sizeof size);
    } else if constexpr (std::is_integral_v<Member> || std::is_enum_v<Member>) {
      add(indent, name, address, address, sizeof(Member));
    } else {
      add(indent, name, address, address, 0);
    }
  }

  void add(std::size_t indent, std::string_view name, const void* member, const void* value,
           std::size_t value_size);
  Name& append(std::size_t indent, std::string_view name);

  const void* object_ = nullptr;  // valid only during construction
  std::vector<Name> names_;
};

}  // namespace octet::codec
