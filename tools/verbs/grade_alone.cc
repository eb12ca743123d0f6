#include "tools/verbs/verb.h"

namespace octet::lab {

std::span<const Verb> verbs() {
  static constexpr Verb table[] = {{"grade", grade_verb}};
  return table;
}

}  // namespace octet::lab
