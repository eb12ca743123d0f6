#include "tools/shared/submission/too_new.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>

#include "graders/harness/source/tokens.h"

namespace octet::lab {
namespace {

/// Shell patterns for library names that Debian 12 lacks, each with advice on what to use instead.
/// docs/maintain/packages.md explains how to find such names.
constexpr std::pair<const char*, const char*> newer_names[] = {
    {"<fmt/base.h>|fmt::?(v)println", "use fmt::print from <fmt/format.h>, or std::println"},
    {"@(asio::|<asio/)@(deferred|append|prepend|consign|cancel_a[ft]|?(co_)composed|"
     "any_completion_|*immediate|buffer_literals|no_error|disposition)*",
     "use asio::use_awaitable, with asio::as_tuple or asio::redirect_error for errors"},
};

/// Returns the qualified name ("fmt::print") or header ("<asio.hpp>") at the start of `code`, or
/// "".
std::string leading_name(source::Tokens code) {
  const std::string_view text = code[0].text;
  if (code.size() > 2 && code[1].text == "::") return fmt::format("{}::{}", text, code[2].text);
  const std::size_t open = text.find('<');
  if (!text.starts_with('#') || open >= text.find('/')) return {};
  return std::string(text.substr(open, text.find('>') + 1 - open));
}

}  // namespace

std::expected<void, std::string> check_library_names(const SolutionFiles& files,
                                                     const std::vector<std::string>& folders) {
  for (const auto& [file, text] : files) {
    const bool is_code = file.ends_with(".cc") || file.ends_with(".h") || file.ends_with(".hpp");
    if (!is_code || !std::ranges::contains(folders, file.substr(0, file.find('/')))) continue;

    const std::vector<source::Token> tokens = source::tokens_of(text);
    for (source::Tokens rest = tokens; !rest.empty(); rest = rest.subspan(1)) {
      const std::string name = leading_name(rest);
      if (name.empty()) continue;
      for (const auto& [names, advice] : newer_names) {
        if (fnmatch(fmt::format("@({})", names).c_str(), name.c_str(), FNM_EXTMATCH) != 0) continue;
        return std::unexpected(fmt::format(
            "{}:{}: {} does not compile on Debian 12, where classes are graded; {}", file,
            1 + std::count(text.data(), rest[0].text.data(), '\n'), name, advice));
      }
    }
  }
  return {};
}

}  // namespace octet::lab
