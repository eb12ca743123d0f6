#pragma once

#include <string>
#include <vector>

/// A jail around a program that nobody trusts: a student's solution, or the compiler that reads it.
namespace octet::jail {

using Command = std::vector<std::string>;

/// Begins each line on stderr about a refused system call or a stopped program.
inline constexpr const char* incident_prefix = "jail: the program ";

/// What a jailed program may see and use. Besides that it sees the programs and libraries of the
/// system, which it cannot change, and an empty /tmp of its own.
struct Jail {
  std::vector<std::string> readable = {};     // files and folders that it can read
  std::vector<std::string> writable = {};     // folders in which it can write
  bool shares_files = false;                  // it can write in the caller's TMPDIR
  std::string folder = "/tmp";                // where it starts
  std::vector<std::string> environment = {};  // "NAME=value"; it inherits no variables
  bool sockets = false;        // it may open network sockets; they reach only the jail's loopback
  bool same_network = false;   // its sockets reach the caller's network instead
  bool processes = false;      // it may start processes; otherwise only threads
  int max_tasks = 64;          // processes and threads at a time
  int max_memory_mb = 2048;    // of each process
  int max_file_mb = 64;        // of each file, and of /tmp; 0: it can write no file
  int max_written_mb = 2048;   // to files, by all processes together
  int max_output_mb = 64;      // on stdout and stderr
  int max_cpu_seconds = 60;    // of each process
  int max_wall_seconds = 600;  // the last resort, for a program that sleeps
  bool best_effort = false;    // run it even if this machine cannot protect everything
  bool quiet = false;          // do not say what is not protected; weakness() has said it
};

/// The command that runs `command` in a jail. It can be started like any other command:
///
/// - Its output, and the open descriptors that it inherits, are those of the jailed program.
/// - Its exit status is the program's, or 128 plus the signal that killed the program. It is 125 if
///   this machine cannot make the jail.
/// - When it has ended, by itself or by SIGTERM, every process in the jail is dead. SIGKILL kills
///   them, too, but perhaps a moment later.
/// - It starts several processes. The program itself is the innermost: measure and kill that one.
/// - It adds lines that begin with "jail: " to stderr: one for each kind of system call that it has
///   refused, one if it has stopped the program, and one if something is not protected. After much
///   output, it says again which calls it has refused.
///
/// When root starts a jail without writable folders, the program runs as a user of its own. If the
/// machine hides no files, a jail with such folders also runs as another user, who then owns them.
/// From then on, every user may read the `readable` files.
Command jailed(const Command& command, const Jail& jail);

/// What this machine cannot protect, as one sentence for people. Empty if the jail is complete.
/// Tries it once for all callers.
const std::string& weakness();

}  // namespace octet::jail
