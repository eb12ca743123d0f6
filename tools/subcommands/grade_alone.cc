#include "tools/subcommands/subcommand.h"

namespace octet::lab {

std::span<const Subcommand> subcommands() {
  static constexpr Subcommand table[] = {{"grade", grade_subcommand}};
  return table;
}

}  // namespace octet::lab
