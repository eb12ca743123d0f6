#pragma once

#include <cstddef>

#include "runtime/operators.h"

/// The chat protocol. A line ends with "\n" or "\r\n".
///
///     a client sends        the server sends             to
///     NAME <name>           WELCOME <name>               this client
///     JOIN <room>           JOINED <room> <name>         every member, this client included
///     SAY <room> <text>     MSG <room> <name> <text>     every member, this client included
///     LEAVE <room>          LEFT <room> <name>           every member, this client included
///     WHO <room>            MEMBERS <room> <name> ...    this client; names in byte order
///     QUIT                  BYE                          this client; then the server closes
///     anything else         ERROR <reason>               this client; nothing else happens
///
/// Words are separated by a single space, and commands are uppercase. <text> is the rest of the
/// line: at least one byte of any value. A name or a room has 1 to 32 letters, digits, '-' or '_'.
///
/// Rule 1c.7 lists the mistakes that get ERROR. Rule 1c.5 says what the other members see when a
/// connection ends, and rule 1c.3 what happens to a member that does not read.
namespace octet::sockets {

using operators::operator==, operators::operator<<;

/// What the server does when a line does not fit into the queue of a slow member.
enum class SlowConsumer {
  disconnect,   // resets the connection; the other members see the member leave
  drop_oldest,  // drops whole lines from the front of the queue until the new line fits
  drop_newest,  // drops the new line
};

struct ChatConfig {
  std::size_t max_line = 4096;               // in bytes, excluding the line terminator
  std::size_t max_rooms = 256;               // rooms that one connection can be in at a time
  std::size_t max_queued_bytes = 256 << 10;  // bytes that can be queued for one connection
};

}  // namespace octet::sockets
