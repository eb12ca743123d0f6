#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <optional>
#include <regex>
#include <utility>

#include "runtime/content_of.h"
#include "runtime/temporary_folder.h"
#include "tools/project/errors.h"
#include "tools/project/subprocess.h"
#include "tools/testing/suite.h"
#include "tools/testing/texts/shown_commands.h"
#include "tools/testing/texts/terminals.h"
#include "tools/testing/tree_files.h"

namespace octet::selftest {
namespace {

namespace fs = std::filesystem;

/// We run our solution where students run theirs, and shorten what takes long.
std::string adapted(std::string command) {
  static const std::pair<std::regex, const char*> rules[] = {
      {std::regex(R"(\./lab grade 1(?= --(reference|gradescope|seeds)|$))"), "$& --part 1e"},
      {std::regex(R"(\./lab (grade|run|cluster|up|replay) )"), "./lab $1 --reference "},
      {std::regex(R"(\./lab cluster (?!.*--data))"), "./lab cluster --data $$(mktemp -d -p ..) "},
      {std::regex(R"(\./lab bench )"), "./lab bench --quick "},
      {std::regex(" --starter"), ""},
      {std::regex(R"(\./lab compare [^4]$)"), "$& --diff"},  // each would compile a starter again
      {std::regex(R"(\./lab test\b)"), "./lab test --list"},
      {std::regex(R"(--(again|seeds) \d+)"), "--$1 2"},
      {std::regex("^cmake --preset"), "cmake -S $$(dirname $$(readlink lab)) --preset"},
      // The reader has opened the page of ./lab run 6 live, and has seen the first lines.
      {std::regex("^kcat .*:8601 .*"), "curl 127.0.0.1:8600/state; until $&; do sleep 1; done"},
      // The reader has waited for the balancer, and has .lab/ in the current folder.
      {std::regex("^curl --cacert "),
       "curl --fail --retry 60 --retry-delay 1 --retry-all-errors --cacert $$(dirname $$(readlink "
       "lab))/"},
      {std::regex(R"(\./lab plan (?!.*--format))"),
       "$&--format csv "},  // keeps the reader's own plan
      {std::regex(R"(--soak \d+)"), "--soak 0.01"}};
  for (const auto& [shown, run] : rules) command = std::regex_replace(command, shown, run);
  return command;
}

/// What cannot run everywhere, and why.
bool is_for_elsewhere(const std::string& command) {
  static const std::regex all(
      "^sudo "    // asks for a password
      "|--gdb");  // waits for a person in the debugger
  return std::regex_search(command, all);
}

/// ./lab release and what uses its tree needs a tree whose changes are committed.
bool needs_commit(const std::string& command) {
  return command.find("./lab release ") != command.npos ||
         command.find("../course") != command.npos;
}

bool has_changes(const fs::path& root) {
  return !lab::capture({"git", "-C", root, "status", "--porcelain"}).output.empty();
}

/// For root, ./lab has installed all packages that it knows of. So a missing one is our mistake.
bool lacks_rights(const std::string& output) {
  return geteuid() != 0 && output.find("sudo apt-get install") != std::string::npos;
}

/// Some commands fail because they find what the page wants to show.
bool is_news(const std::string& output) {
  static const std::regex news(
      "NOT (linearizable|(strictly )?serializable|snapshot-isolated)|undecided|its trace is "
      "in|your solution passes none of these tests yet|"
      "Nothing is written yet|jail: the program tried");
  return std::regex_search(output, news);
}

bool is_port_taken(const Terminals::Outcome& outcome) {
  return outcome.status != 0 && outcome.output.find("in use") != std::string::npos;
}

/// The last lines say what is wrong.
std::string end_of(const std::string& output) {
  constexpr std::size_t most = 600;
  return output.size() < most ? output : "... " + output.substr(output.size() - most);
}

/// Somebody who tries every command of a page.
class Visitor {
 public:
  explicit Visitor(const fs::path& root) : terminals_(start(folder_.path())) {
    const lab::Captured made = lab::capture(
        {"env", "-C", folder_.path(), "bash", root / "tools/testing/texts/samples.sh", root});
    if (made.status != 0) throw lab::Failure("samples.sh failed: " + made.output);
  }

  /// Returns what is wrong with a command, or nothing if this user cannot install its packages.
  std::optional<std::string> try_out(const std::string& command) {
    Terminals::Outcome outcome = terminals_.type(command);
    // Readers stop an earlier server when a new one needs its port.
    while (is_port_taken(outcome) && terminals_.stop_last()) outcome = terminals_.type(command);
    if (outcome.status == 0 || is_news(outcome.output)) return "";
    if (lacks_rights(outcome.output)) return std::nullopt;
    return fmt::format("it ends with status {}:\n{}", outcome.status, end_of(outcome.output));
  }

 private:
  static std::string start(const fs::path& folder) {
    return fmt::format(
        "export GIT_CONFIG_GLOBAL={0}/gitconfig\n"
        "cd {0}/tree\n"
        "exec <>{0}/keyboard",  // on which nobody types, and which does not end
        folder.string());
  }

  const TemporaryFolder folder_;
  Terminals terminals_;
};

}  // namespace

Checks check_commands(const Request& request) {
  const fs::path& root = request.project.root();
  std::vector<fs::path> pages = tree_files(root, {".md"});
  for (const fs::path& help : tree_files(root / "tools/help", {".txt"})) pages.push_back(help);
  const bool is_changed = has_changes(root);
  if (is_changed) fmt::print("  left out: ./lab release, until you commit your changes\n");
  Checks checks;
  for (const fs::path& page : pages) {
    const std::vector<ShownCommand> commands = shown_commands(content_of(page));
    if (commands.empty() || page.string().find(request.only) == std::string::npos) continue;
    Visitor visitor(root);
    for (const auto& [line, text] : commands) {
      if (is_for_elsewhere(text) || (is_changed && needs_commit(text))) continue;
      const std::string name =
          fmt::format("{}:{} {}", fs::relative(page, root).string(), line, text);
      fmt::print(stderr, "{}\n", name);
      const std::optional<std::string> problem = visitor.try_out(adapted(text));
      if (!problem) {
        fmt::print("  left out: the rest of this page, because packages are missing\n");
        break;
      }
      checks.push_back({name, *problem});
    }
  }
  return checks;
}

}  // namespace octet::selftest
