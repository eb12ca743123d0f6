#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

/// Coding rules that ./lab test format enforces in addition to formatting.
namespace octet::selftest {

/// Finds EXPECT_* and ASSERT_* calls without a `<<` message to explain the failure.
std::vector<std::string_view> assertions_without_sentence(std::string_view code);

/// Finds string literals that spell out a citation such as "(4b.3)", which would look like one but
/// wouldn't count. Tests have to call cite() instead.
std::vector<std::string_view> citations_in_text(std::string_view code);

/// Finds expressions that draw two random numbers in unspecified order, such as in the arguments of
/// one call. We only recognize choose() and generators named `random` or `random_`, and miss draws
/// hidden inside other functions.
std::vector<std::string_view> unsequenced_draws(std::string_view code);

/// Returns the names of the namespaces that `source` opens, such as "octet::raft".
std::set<std::string> opened_namespaces(std::string_view source);

/// Returns the qualified names of the classes that `source` defines in `namespaces`.
///
/// If a student happens to reuse the name of a class in a grader or demo, the linker will silently
/// pick one of the definitions (an ODR violation).
std::vector<std::string> classes_in(const std::set<std::string>& namespaces,
                                    std::string_view source);

}  // namespace octet::selftest
