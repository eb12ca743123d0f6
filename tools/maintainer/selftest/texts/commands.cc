#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <optional>
#include <regex>
#include <utility>

#include "runtime/temporary_folder.h"
#include "tools/maintainer/selftest/suite.h"
#include "tools/maintainer/selftest/texts/shown_commands.h"
#include "tools/maintainer/selftest/texts/terminals.h"
#include "tools/shared/files/tree_files.h"
#include "tools/shared/process/subprocess.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// True for a released student tree. The term test (../term) has already copied our solution into
/// such a tree's starter.
bool is_release(const fs::path& tree) {
  return !exists(tree / "tools/maintainer");
}

std::string with_our_solution(std::string command) {
  static const std::pair<std::regex, const char*> rules[] = {
      {std::regex(R"(\./lab (grade|run|cluster|up|replay|play|quiz) (?!.*--(program|submission)))"),
       "./lab $1 --reference "},
      {std::regex("starter/(python|tls)"), "reference/$1"},
      {std::regex(" --starter"), ""}};
  for (const auto& [shown, run] : rules) command = std::regex_replace(command, shown, run);
  return command;
}

/// Adapts a documented command for testing. Rules can change ports, folders or durations, but must
/// not change the code path being exercised.
std::string adapted(std::string command) {
  static const std::pair<std::regex, const char*> rules[] = {
      // Run the example for three laptops on this machine, using separate loopback ports.
      {std::regex(R"((\d) \w+\.local:7700)"), "$1 127.0.0.1:2$01700"},
      {std::regex("--here ([23])$"), "$& --resp 740$1"},
      // Run cmake in our own tree, whose build folder the temporary clone shares.
      {std::regex("^cmake "), "env -C $$(dirname $$(readlink lab)) flock .lab/lock $&"},
      {std::regex(R"(\./lab bench (?!build))"), "./lab bench --quick "},
      {std::regex(R"(--(again|seeds) \d+)"), "--$1 2"},
      {std::regex(R"(--soak \d+)"), "--soak 0.01"},
      // Move the course into the past, because solutions can be released only after their
      // deadlines.
      {std::regex("2027(?=.* --format yaml)"), "2021"},
      {std::regex(".*--gdb.*"), "echo quit | $&"},
      // Fetch the live page's state first, as a reader's browser would, and stop kcat after five
      // messages.
      {std::regex("^kcat .*:8601 .*"),
       "curl 127.0.0.1:8600/state; until $& -c 5; do sleep 1; done"}};
  for (const auto& [shown, run] : rules) command = std::regex_replace(command, shown, run);
  return command;
}

/// Returns a syntax-only replacement for a command that can't run here, or "" for other commands.
std::string syntax_check(const std::string& command) {
  static const std::pair<std::regex, const char*> rules[] = {
      {std::regex(R"(\./lab test\b(?! --list))"),
       "./lab test --list"},  // avoids running this suite recursively
      {std::regex("^ctest "), "env -C $$(dirname $$(readlink lab)) ctest --show-only "},
      // Only parse sudo and docker commands, which need a password or a registry.
      {std::regex(R"(^(sudo|docker (build|push)) [\s\S]*)"), "bash -n <<'END'\n$&\nEND"}};
  for (const auto& [shown, run] : rules) {
    if (std::regex_search(command, shown)) return std::regex_replace(command, shown, run);
  }
  return "";
}

/// True if `command` needs a clean work tree, because it makes or uses a release.
bool needs_commit(const std::string& command) {
  return command.find("./lab release ") != command.npos ||
         command.find("../course") != command.npos;
}

/// True if a command failed only for lack of privileges, in which case we skip it. A missing
/// package is no excuse when running as root, because ./lab should have installed it.
bool lacks_rights(const std::string& output) {
  return (geteuid() != 0 && output.find("apt-get install") != output.npos) ||
         output.find("cannot make hosts in network namespaces") != output.npos;
}

/// Recognizes failures that a page demonstrates on purpose.
bool is_expected_failure(const std::string& output) {
  static const std::regex pattern(
      "NOT (linearizable|(strictly )?serializable|snapshot-isolated)|undecided|its trace is "
      "in|jail: the program tried|drills come with our solutions");
  return std::regex_search(output, pattern);
}

bool is_port_taken(const Terminals::Outcome& outcome) {
  return outcome.status != 0 && outcome.output.find("in use") != std::string::npos;
}

std::string tail_of(const std::string& output) {
  constexpr std::size_t max = 600;
  return output.size() < max ? output : "... " + output.substr(output.size() - max);
}

/// Runs a page's commands the way a reader would.
class CommandRunner {
 public:
  explicit CommandRunner(const fs::path& tree)
      : is_solved_(is_release(tree)), terminals_(start(folder_.path())) {
    lab::must_run({"env", "-C", folder_.path(), "bash",
                   fs::read_symlink("/proc/self/exe").replace_filename("samples.sh"), tree});
  }

  /// Returns "" on success, an error message on failure, or nullopt if the user lacks the necessary
  /// packages or privileges.
  std::optional<std::string> run(const std::string& command) {
    Terminals::Outcome outcome = terminals_.type(command);
    // If the port is taken, stop an earlier server and retry, as a reader would.
    while (is_port_taken(outcome) && terminals_.stop_last()) outcome = terminals_.type(command);

    static const std::regex unsolved("you have not begun stage|[Nn]ot(hing is)? written yet");
    if (!is_solved_ && regex_search(outcome.output, unsolved)) return "";
    if (outcome.status == 0 || is_expected_failure(outcome.output)) return "";
    if (lacks_rights(outcome.output)) return std::nullopt;
    return fmt::format("exited with status {}:\n{}", outcome.status, tail_of(outcome.output));
  }

 private:
  static std::string start(const fs::path& folder) {
    return fmt::format(
        "export GIT_CONFIG_GLOBAL={0}/gitconfig LAB_STATE={0}/tree/.lab CURL_HOME={0}\n"
        "cd {0}/tree\n"
        "exec <>{0}/keyboard",  // stdin blocks forever without reaching EOF
        folder.string());
  }

  const bool is_solved_;
  const TemporaryFolder folder_;
  Terminals terminals_;
};

/// True if the request selects this page. Naming a stage, as in `./lab test commands 4`, selects
/// only that stage's pages.
bool is_wanted(const Request& request, const PageCommands& page) {
  const auto has_page = [&](const lab::StageFolder& stage) {
    return page.name.starts_with(stage.folder.filename().string());
  };
  return request.has_name(page.name) &&
         (request.parts.empty() || std::ranges::any_of(request.stages, has_page));
}

void run_page(const fs::path& tree, const PageCommands& page, Checks& checks) {
  CommandRunner runner(tree);
  for (const auto& [line, text] : page.commands) {
    if (is_release(tree) && text.starts_with("./lab bench ")) continue;
    if (needs_commit(text) && lab::has_changes(tree)) {
      checks.push_back(skipped(text + ", until you commit your changes"));
      continue;
    }

    const std::string name = fmt::format("{}:{} {}", page.name, line, text);
    const std::string syntax = syntax_check(text);
    fmt::print(syntax.empty() ? stderr : stdout, "{}{}\n",
               syntax.empty() ? "" : "  syntax only: ", name);
    const std::optional<std::string> problem = runner.run(
        syntax.empty() ? adapted(is_release(tree) ? text : with_our_solution(text)) : syntax);

    if (!problem) {
      checks.push_back(
          skipped("the rest of " + page.name + ", because packages or rights are missing"));
      break;
    }
    checks.push_back({name, *problem});
  }
}

}  // namespace

Checks check_commands(const Request& request) {
  const fs::path& root = request.project.root();
  Checks checks;
  for (const PageCommands& page : pages_with_commands(root)) {
    if (is_wanted(request, page)) run_page(root, page, checks);
  }
  return checks;
}

}  // namespace octet::selftest
