#pragma once

#include <chrono>
#include <filesystem>
#include <optional>
#include <string>

#include "runtime/process/child_process.h"
#include "runtime/temporary_folder.h"
#include "runtime/terminal/screen.h"
#include "tools/shared/process/subprocess.h"

namespace octet::watch {

/// A command that runs while the screen stays responsive. Destroying it stops all of its processes.
class BackgroundCommand {
 public:
  /// If there is a `room`, the command fits its output to that size.
  BackgroundCommand(const lab::Command& command, std::optional<Screen> room);
  ~BackgroundCommand();
  BackgroundCommand(const BackgroundCommand&) = delete;
  BackgroundCommand& operator=(const BackgroundCommand&) = delete;

  /// Returns the exit status as a shell would, or nullopt while the command is running.
  std::optional<int> status();

  /// What the command has printed so far.
  std::string output() const;
  std::string errors() const;

 private:
  TemporaryFolder folder_;
  ChildProcess process_;
};

}  // namespace octet::watch
