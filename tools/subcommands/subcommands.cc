#include "tools/subcommands/subcommand.h"

namespace octet::lab {

std::span<const Subcommand> subcommands() {
  static constexpr Subcommand table[] = {
      {"bench", bench_subcommand},     {"certificates", certificates_subcommand},
      {"chaos", chaos_subcommand},     {"check-history", check_history_subcommand},
      {"cluster", cluster_subcommand}, {"compare", compare_subcommand},
      {"grade", grade_subcommand},     {"grade-class", grade_class_subcommand},
      {"hint", hint_subcommand},       {"hosts", hosts_subcommand},
      {"plan", plan_subcommand},       {"release", release_subcommand},
      {"replay", replay_subcommand},   {"run", run_subcommand},
      {"test", test_subcommand},       {"up", up_subcommand},
      {"view", view_subcommand},
  };
  return table;
}

}  // namespace octet::lab
