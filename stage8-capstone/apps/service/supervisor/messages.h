#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/crash/crash.h"

/// The dashboard sends its supervisor a ProcessRequest, and always receives a ProcessTable.
namespace octet::service::app {

/// The dashboard inherits its end of the connection as stdin.
inline constexpr int supervisor_socket = 0;

enum class ProcessAction : std::uint8_t {
  list,      // changes nothing
  announce,  // the dashboard has started successfully
  start,
  kill,
  pause,
  resume,
  stop,    // asks the process to finish its work and exit
  remove,  // kills the process and forgets it
  isolate,
  reconnect,
  remember,  // keeps a server's settings
};

/// What an operator has chosen for a server. The supervisor keeps it for the next dashboard.
struct OperatorSettings {
  bool is_slow = false;
  bool is_partitioned = false;
  bool is_drained = false;
  bool is_leaving = false;
  std::string algorithm = {};
};

struct ProcessRequest {
  ProcessAction action = ProcessAction::list;
  std::string server = {};
  std::vector<std::string> command = {};  // for `start`
  bool is_for_night = false;              // for `start`
  OperatorSettings settings = {};         // for `remember`
};

struct ProcessState {
  bool is_up = false;  // running or paused
  bool is_paused = false;
  bool is_isolated = false;         // the network drops all of the host's packets
  bool is_for_night = false;        // it was last started in the hall of an opening night
  std::string failure = {};         // why the process has ended, unless it was killed
  std::optional<Crash> crash = {};  // if the process has reported one
  std::optional<OperatorSettings> settings = {};  // if any have been changed

  /// Returns the stage whose code has ended the process, if we know of one.
  std::optional<int> crashed_stage() const { return crash ? crash->stage : std::nullopt; }
};

/// Every server that has been started and not removed, by name.
using ProcessTable = std::map<std::string, ProcessState>;

}  // namespace octet::service::app
