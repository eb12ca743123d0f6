#include "runtime/trace/content_limit.h"

#include <string>
#include <string_view>

namespace octet::trace {
namespace {

std::size_t content_bytes(const Event& event) {
  return event.json.size() + event.state.size() + event.printed.size();
}

void blank_contents(Event& event) {
  constexpr std::string_view left_out = "\"left out, because this trace is too long\"";
  for (std::string* const content : {&event.json, &event.state, &event.printed}) {
    if (content->size() <= left_out.size()) continue;
    std::string(left_out).swap(*content);  // unlike an assignment, this frees the memory
  }
}

}  // namespace

void ContentLimit::apply(Events& events) {
  for (; counted_ < events.size(); ++counted_) bytes_ += content_bytes(events[counted_]);

  for (; bytes_ > max_bytes && blanked_ < counted_; ++blanked_) {
    bytes_ -= content_bytes(events[blanked_]);
    blank_contents(events[blanked_]);
  }
}

}  // namespace octet::trace
