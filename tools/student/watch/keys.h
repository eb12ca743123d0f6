#pragma once

#include <optional>
#include <string>

#include "tools/student/watch/result.h"
#include "tools/student/watch/subject.h"

namespace octet::watch {

/// What a key does to fill a sheet.
struct Action {
  lab::Command arguments = {};  // of the ./lab command that the key stands for, if there is one
  std::optional<std::string> text = {};  // what to show; without it, we run the command
  std::string question = {};             // if set, ask this and call action_for() with the answer
  bool opens_browser = false;            // the command prints the name of a web page
};

/// Whether the key is about the latest run, so that it has to wait for one to finish.
bool needs_result(char key);

/// Returns nullopt for a key that opens no sheet. There must be a `result` if the key needs one.
std::optional<Action> action_for(char key, const lab::Project& project, const Subject& subject,
                                 const std::optional<Result>& result,
                                 const std::optional<std::string>& answer = {});

/// Spells out "./lab ARGUMENTS" for a shell.
std::string command_line(const lab::Command& arguments);

}  // namespace octet::watch
