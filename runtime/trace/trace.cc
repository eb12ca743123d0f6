#include "runtime/trace/trace.h"

#include "runtime/text/untrusted_text.h"

namespace octet::trace {

void Trace::set_violation(const Violation& found) {
  violation = {printable(found.text), found.text.mentions};
  rule = found.rule();
  kind = found.kind;
  is_timeout = found.is_timeout;
  witnesses = found.witnesses;
}

}  // namespace octet::trace
