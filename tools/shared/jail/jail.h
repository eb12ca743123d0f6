#pragma once

#include <string>
#include <vector>

#include "graders/harness/sandbox/jail_incident.h"

/// Sandbox for untrusted programs, namely a student's solution and the compiler that processes it.
namespace octet::jail {

using Command = std::vector<std::string>;

/// Prefix of the stderr lines that report a denied system call or an exceeded limit.
inline constexpr const char* incident_prefix = grading::jail_incident_prefix;

/// Permissions and limits for a jailed program. In addition, the program has read-only access to
/// system binaries and libraries, and a private, empty /tmp.
struct Jail {
  std::vector<std::string> readable = {};     // read-only files and folders
  std::vector<std::string> writable = {};     // writable folders
  bool shares_files = false;                  // makes the caller's TMPDIR writable
  std::string folder = "/tmp";                // working directory
  std::vector<std::string> environment = {};  // "NAME=value"; none are inherited
  bool sockets = false;                       // allows network sockets, on a private loopback
  bool same_network = false;                  // uses the caller's network instead
  bool processes = false;                     // allows child processes as well as threads
  int max_tasks = 64;                         // concurrent processes and threads
  int max_memory_mb = 2048;                   // per process
  int max_file_mb = 64;                       // per file and for all of /tmp; 0 forbids writing
  int max_written_mb = 2048;                  // total written to files by all processes
  int max_output_mb = 64;                     // on stdout and stderr
  int max_cpu_seconds = 60;                   // per process
  int max_wall_seconds = 600;                 // backstop for a program that sleeps
  bool best_effort = false;                   // runs even if full isolation is unavailable
  bool quiet = false;                         // suppresses the warning about weak isolation
};

/// Returns a wrapper command that runs `command` in a jail. Start the wrapper as you would any
/// other command. It behaves as follows:
///
/// - Output and inherited descriptors are passed through.
/// - The exit status is the program's own, or 128 plus the number of the signal that killed it. If
///   the jail can't be created, the status is 125.
/// - Once the wrapper exits, normally or on SIGTERM, every jailed process is dead. If you kill the
///   wrapper with SIGKILL, jailed processes can briefly outlive it.
/// - The wrapper starts a chain of nested processes. To measure or kill the program itself, use the
///   innermost one.
/// - Lines starting with "jail: " on stderr report each kind of denied system call, an exceeded
///   limit, or weak isolation. After long output, the reports of denied calls are printed again.
///
/// When root starts a jail without writable folders, the program runs as a dedicated user. If
/// namespaces are unavailable, a jail with writable folders also switches to another user, who
/// becomes the owner of those folders. Whenever the jail switches users, it makes the `readable`
/// files world-readable, and they stay that way afterward.
Command jailed(const Command& command, const Jail& jail);

/// Describes what this machine's jails can't protect, or returns "" if they are fully isolated. The
/// first call runs a probe, whose result is cached.
const std::string& weakness();

}  // namespace octet::jail
