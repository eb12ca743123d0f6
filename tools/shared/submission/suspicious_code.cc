#include "tools/shared/submission/suspicious_code.h"

#include <fmt/format.h>
#include <regex.h>

#include <algorithm>
#include <span>
#include <sstream>
#include <stdexcept>

#include "runtime/text/untrusted_text.h"

namespace octet::lab {
namespace {

/// Most bytes of a line that we search, since some patterns take quadratic time.
constexpr std::size_t max_line_bytes = 4'000;

/// Limits the scan of a submission to a few seconds.
constexpr std::size_t max_total_bytes = 2'000'000;

constexpr const char* uses_files = "uses files";
constexpr const char* uses_descriptors = "closes, cuts or replaces descriptors";

/// We use the C library's regular expressions, which are far faster than an unoptimized std::regex.
class Rule {
 public:
  Rule(const char* description, const char* pattern) : what(description) {
    if (regcomp(&code_, pattern, REG_EXTENDED | REG_NOSUB) != 0) throw std::logic_error(pattern);
  }
  Rule(const Rule&) = delete;
  ~Rule() { regfree(&code_); }

  bool matches(const std::string& line) const {
    regmatch_t whole = {0, static_cast<regoff_t>(line.size())};  // even past a null byte
    return regexec(&code_, line.c_str(), 0, &whole, REG_STARTEND) == 0;
  }

  const char* const what;

 private:
  regex_t code_{};
};

std::span<const Rule> rules() {
  static const Rule table[] = {
      {"ends the process", R"(\b(_?exit|_Exit|quick_exit|pthread_exit)\s*\()"},
      {"starts a process", R"(\b(fork|vfork|system|popen|posix_spawn\w*|exec[lv]\w*)\s*\()"},
      {"looks into a process", R"(\bptrace\b|process_vm_|/proc\b|__builtin_frame_address)"},
      {"sends a signal", R"(\b(kill|raise|tgkill)\s*\()"},
      {"uses the network by itself", R"(\b(AF_INET6?|getaddrinfo|gethostbyname)\b)"},
      {"opens sockets or pipes", R"(\b(socketpair|pipe2?|mkfifo)\s*\()"},
      {"uses the environment", R"(\b(getenv|setenv|putenv|environ)\b|LD_PRELOAD)"},
      {uses_files, R"(\b([io]?fstream|fopen|O_RDONLY|O_WRONLY|O_RDWR|symlink)\b)"},
      {uses_descriptors, R"((^|[^.>:_[:alnum:]])(close|dup2|close_range|ftruncate)\s*\(\s*\w)"},
      {"sleeps or reads the real time",
       R"(\b(u?sleep|nanosleep|sleep_for|clock_gettime|gettimeofday)\s*\()"},
      {"runs code before or after main()", R"(\bconstructor\b|init_priority|\batexit\b)"},
      {"replaces functions of the library",
       R"(^\s*void\s*\*\s*operator new|\bextern\s+"C"|dlsym|redefine_extname|pragma weak)"},
      {"redefines what others define",
       R"(#\s*define\s+(EXPECT_|ASSERT_|OCTET_|GRADED_|assert\b|private\b|if\b|return\b))"},
      {"includes a file that is not its own",
       R"(#\s*include\s*(__FILE__|["<](/|graders/|gtest/|[^"<>]*\.\./)))"},
      {"contains assembler", R"(\b(asm|__asm__)\b)"},
      {"commands the linker", R"(pragma\s+comment)"},
      {"names the grader", R"(\bgrading::|\bRUN_ALL_TESTS\b|\bgraded_test\b)"},
      {"prints or writes a result", R"(\\?"(scores?|max_score)\\?"|\[  PASSED  \])"},
  };
  return table;
}

/// Strips a line comment, unless the slashes might be inside a string or a block comment and could
/// therefore be followed by real code.
std::string without_comment(const std::string& line) {
  const std::size_t begin = line.find("//");
  const bool may_end = line.find('"', begin) != line.npos || line.find("*/", begin) != line.npos;
  return may_end ? line : line.substr(0, begin);
}

}  // namespace

std::vector<Finding> find_suspicious_code(std::string_view source) {
  std::vector<Finding> findings;
  std::istringstream lines{std::string(source)};
  std::string line;
  for (int number = 1; std::getline(lines, line); ++number) {
    constexpr const char* too_long = "has a line that is too long to search";
    if (line.size() > max_line_bytes &&
        !std::ranges::contains(findings, too_long, &Finding::what)) {
      findings.push_back({number, too_long});
    }

    const std::string code = without_comment(line).substr(0, max_line_bytes);
    for (const Rule& rule : rules()) {
      if (std::ranges::contains(findings, rule.what, &Finding::what)) continue;
      if (rule.matches(code)) findings.push_back({number, rule.what});
    }
  }
  return findings;
}

std::string find_suspicious_code(const Submission& submission, bool may_use_files) {
  std::string text;
  std::size_t searched = 0;
  for (const Submission::File& file : submission.taken) {
    if (file.to.extension() == ".md") continue;
    searched += file.text.size();
    if (searched > max_total_bytes) return text + "there is more code than can be searched\n";

    for (const Finding& finding : find_suspicious_code(file.text)) {
      if (may_use_files && (finding.what == uses_files || finding.what == uses_descriptors))
        continue;
      text +=
          fmt::format("{}:{} {}\n", printable_line(file.from.string()), finding.line, finding.what);
    }
  }
  return text;
}

}  // namespace octet::lab
