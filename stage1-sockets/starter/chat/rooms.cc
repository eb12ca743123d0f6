#include "rooms.h"

#include "runtime/check.h"

namespace octet::sockets {

Rooms::Rooms(ChatConfig config) {}

ChatEffects Rooms::on_line(ConnectionId client, std::string_view line) {
  YOUR_CODE_HERE;
}

ChatEffects Rooms::on_disconnect(ConnectionId client) {
  YOUR_CODE_HERE;
}

}  // namespace octet::sockets
