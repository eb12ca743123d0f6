#include "tools/maintainer/selftest/texts/quotes.h"

#include <algorithm>
#include <cctype>
#include <iterator>
#include <regex>
#include <set>
#include <sstream>

#include "tools/shared/files/files.h"

namespace octet::selftest {
namespace {

std::multiset<std::string> words_in(std::string line) {
  std::ranges::replace_if(line, [](unsigned char c) { return std::isalnum(c) == 0; }, ' ');
  std::istringstream in(line);
  return {std::istream_iterator<std::string>(in), std::istream_iterator<std::string>()};
}

/// If `quoted` was cut short with dots, cuts `line` at the same column.
std::string shortened_like(const std::string& quoted, const std::string& line) {
  const std::string dots = " ...";
  if (!quoted.ends_with(dots) || line.size() <= quoted.size()) return line;
  return line.substr(0, quoted.size() - dots.size()) + dots;
}

/// Returns the fraction of words that the two lines share (the Dice coefficient), or 0 if that is
/// less than half.
double similarity_of(const std::string& quoted, const std::string& line) {
  const auto before = words_in(quoted);
  const auto after = words_in(shortened_like(quoted, line));
  if (before.empty()) return 0;
  std::vector<std::string> common;
  std::ranges::set_intersection(before, after, std::back_inserter(common));
  const double dice =
      2 * static_cast<double>(common.size()) / static_cast<double>(before.size() + after.size());
  return dice < 0.5 ? 0 : dice;
}

}  // namespace

std::vector<QuotedFailure> quoted_failures(const std::string& page) {
  static const std::regex failure(R"(FAILED (\w+\.\w+)[^`]*?\n +at (\S+:\d+)\n)");
  std::vector<QuotedFailure> found;
  for (std::sregex_iterator at(page.begin(), page.end(), failure), end; at != end; ++at) {
    const auto begin = static_cast<std::size_t>(at->position());
    found.push_back({at->str(1), at->str(2), page.substr(begin, page.find("```", begin) - begin)});
  }
  return found;
}

Requoted requote(const std::string& excerpt, const std::string& output) {
  const std::vector<std::string> quoted = lab::lines_of(excerpt);
  const std::vector<std::string> lines = lab::lines_of(output);
  // Sequence alignment: best[q][l] is the highest total similarity that we can get by pairing
  // quoted[q..] with lines[l..] in order.
  std::vector best(quoted.size() + 1, std::vector<double>(lines.size() + 1));
  // The best total if quoted[q] is paired with lines[l], or -1 if they are too different.
  const auto paired = [&](std::size_t q, std::size_t l) {
    const double similarity = similarity_of(quoted[q], lines[l]);
    return similarity > 0 ? similarity + best[q + 1][l + 1] : -1;
  };
  for (std::size_t q = quoted.size(); q-- > 0;) {
    for (std::size_t l = lines.size(); l-- > 0;) {
      best[q][l] = std::max({paired(q, l), best[q + 1][l], best[q][l + 1]});
    }
  }

  Requoted result{.text = "", .similarity = best[0][0]};
  for (std::size_t q = 0, next = 0; q < quoted.size(); ++q) {
    std::size_t l = next;
    while (l < lines.size() && paired(q, l) < best[q][next]) ++l;
    if (l < lines.size()) {
      result.text += shortened_like(quoted[q], lines[l]) + '\n';
      next = l + 1;
    } else {
      result.text += quoted[q] + '\n';
      if (!words_in(quoted[q]).empty()) result.lost.push_back(quoted[q]);
    }
  }
  return result;
}

}  // namespace octet::selftest
