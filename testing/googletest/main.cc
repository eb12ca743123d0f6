// The main() of a test program that has no other. It is GoogleTest's, with short names for the
// options that you need most. We call nothing that differs between versions of GoogleTest.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/support/exit_status.h"

namespace {

struct Alias {
  std::string_view name;
  std::string_view flag;  // to which we append the value
};

constexpr std::array aliases = {Alias{"--list", "--gtest_list_tests"},
                                Alias{"--test", "--gtest_filter="},
                                Alias{"--seed", "--gtest_random_seed="},
                                Alias{"--seeds", "--gtest_repeat="},
                                Alias{"--junit", "--gtest_output=xml:"},
                                Alias{"--json", "--gtest_output=json:"},
                                Alias{"--jobs", ""}};

constexpr const char* help = R"(Besides GoogleTest's options, which follow, this program takes:
  --list        List the tests
  --test NAME   Run only these tests; * matches anything; repeatable
  --seed S      The first seed (default: 1)
  --seeds N     Run each test with N seeds
  --junit FILE  Write the results as JUnit XML
  --json FILE   Write the results as JSON
  --jobs N      Has no effect; ctest -j N runs tests in parallel

)";

std::vector<std::string> translated(const std::vector<std::string>& arguments) {
  std::vector<std::string> flags;
  std::string filter;
  for (auto argument = arguments.begin(); argument != arguments.end(); ++argument) {
    const auto* const alias = std::ranges::find(aliases, *argument, &Alias::name);
    const bool takes_value = alias != aliases.end() && alias->name != "--list";
    if (alias == aliases.end() || (takes_value && argument + 1 == arguments.end())) {
      flags.push_back(*argument);
      continue;
    }

    std::string value = takes_value ? *++argument : "";
    if (alias->name == "--test") value = filter += (filter.empty() ? "" : ":") + value;
    if (alias->name != "--jobs") flags.push_back(std::string(alias->flag) + value);
  }
  return flags;
}

}  // namespace

int main(int argc, char** argv) {
  std::vector<std::string> flags = translated({argv, argv + argc});
  const bool wants_help = std::ranges::contains(flags, "--help");
  if (wants_help) std::fputs(help, stdout);

  std::vector<char*> arguments;
  arguments.reserve(flags.size() + 1);
  for (std::string& flag : flags) arguments.push_back(flag.data());
  int count = static_cast<int>(arguments.size());
  arguments.push_back(nullptr);

  testing::InitGoogleTest(&count, arguments.data());
  if (count > 1 && !wants_help) {
    std::fprintf(stderr, "%s: invalid or incomplete option; see --help\n", arguments[1]);
    return octet::exit_status::invalid_input;
  }

  const int status = RUN_ALL_TESTS();
  const bool is_listing = std::ranges::contains(flags, "--gtest_list_tests");
  if (status != 0 || wants_help || is_listing ||
      testing::UnitTest::GetInstance()->test_to_run_count() > 0)
    return status;

  std::fputs("no test has run\n", stderr);
  return octet::exit_status::invalid_input;
}
