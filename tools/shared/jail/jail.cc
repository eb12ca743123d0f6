#include "tools/shared/jail/jail.h"

#include <string_view>

#include "runtime/process/child_process.h"
#include "tools/shared/jail/options.h"

namespace octet::jail {
namespace {

void add_option(Command& words, const std::string& name, bool value) {
  if (value) words.push_back(name);
}

void add_option(Command& words, const std::string& name, int value) {
  words.push_back(name + "=" + std::to_string(value));
}

void add_option(Command& words, const std::string& name, const std::string& value) {
  words.push_back(name + "=" + value);
}

void add_option(Command& words, const std::string& name, const std::vector<std::string>& values) {
  for (const std::string& value : values) add_option(words, name, value);
}

std::string find_weakness() {
  constexpr std::string_view prefix = "jail: ";
  ChildProcess probe({.command = jailed({"true"}, {.best_effort = true}),
                      .output = Launch::Output::discard,
                      .errors = Launch::Output::pipe});

  std::string sentence;
  while (const auto line = probe.read_line()) {
    if (line->starts_with(prefix)) sentence += line->substr(prefix.size());
  }
  return sentence;
}

}  // namespace

Command jailed(const Command& command, const Jail& jail) {
  Command words = {OCTET_JAIL};
  for_each_option(jail, [&](const char* name, const auto& value, const char*) {
    add_option(words, name, value);
  });
  words.emplace_back("--");
  words.insert(words.end(), command.begin(), command.end());
  return words;
}

const std::string& weakness() {
  static const std::string sentence = find_weakness();
  return sentence;
}

}  // namespace octet::jail
