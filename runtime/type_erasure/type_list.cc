#include "runtime/type_erasure/type_list.h"

#include <cxxabi.h>

#include <cstdlib>
#include <memory>

#include "runtime/node.h"

namespace octet {

std::string name_of(const std::type_info& type) {
  const std::unique_ptr<char, decltype(&std::free)> demangled(
      abi::__cxa_demangle(type.name(), nullptr, nullptr, nullptr), &std::free);
  std::string name = demangled ? demangled.get() : type.name();

  constexpr std::string_view anonymous = "(anonymous namespace)::";
  while (name.contains(anonymous)) name.erase(name.find(anonymous), anonymous.size());

  for (std::size_t end = name.find("::"); end != name.npos; end = name.find("::")) {
    const std::size_t begin = name.find_last_of("< ", end) + 1;  // 0 if there is none
    name.erase(begin, end + 2 - begin);
  }
  return name;
}

std::string names_of(TypeList types) {
  std::string names;
  for (const std::type_info* const type : types) {
    if (*type != typeid(Never)) names += (names.empty() ? "" : ", ") + name_of(*type);
  }
  return names.empty() ? "nothing" : names;
}

}  // namespace octet
