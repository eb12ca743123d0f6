#pragma once

#include <string>

#include "tools/jail/jail.h"

namespace octet::jail {

/// How much of the machine is hidden from a jailed program. Some kernels and containers do not
/// allow everything.
enum class Isolation {
  complete,     // it sees only its own files, processes and network
  shared_proc,  // it also sees which other processes there are
  none,         // nothing is hidden; only its limits and the refused system calls are left
};

/// The command that runs `command` with this isolation, which bubblewrap provides.
Command isolated(Isolation isolation, const Command& command, const Jail& jail);

/// What this isolation does not protect, as a sentence.
std::string weakness_of(Isolation isolation);

}  // namespace octet::jail
