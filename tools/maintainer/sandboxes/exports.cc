// The functions through which a page runs our solutions inside the browser, in place of the server
// in tools/student/play/main.cc. viewer/page/game/sandbox/engine.mjs calls them, and
// discards the instance if one of them throws.

#include <memory>
#include <string>

#include "tools/student/play/session.h"

namespace {

std::unique_ptr<octet::play::Session> session;

}  // namespace

/// Must be called first.
extern "C" void open_part(const char* part, const char* title) {
  using namespace octet::play;
  session = std::make_unique<Session>(Games{.title = title, .models = models_of(part)});
}

/// Returns the table for a request (session.h). The text is valid until the next call.
extern "C" const char* answer(const char* request) {
  static std::string table;
  session->play(request);
  table = session->table();
  return table.c_str();
}
