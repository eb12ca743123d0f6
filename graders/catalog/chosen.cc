#include <cstdio>
#include <cstdlib>

/// The active variant, taken from the environment variable OCTET_VARIANT (0 is the reference).
extern int octet_variant;
int octet_variant = 0;

static const char* mark = nullptr;

/// Every function that the active variant changes begins with this call. If OCTET_MARK is set, we
/// print it, so that a trace shows which steps have run the variant's code.
void octet_mark_step();
void octet_mark_step() {
  if (mark != nullptr) std::fputs(mark, stdout);
}

/// Runs before all other initializers, which may depend on the variant.
__attribute__((constructor(101))) static void choose_variant() {
  if (const char* number = std::getenv("OCTET_VARIANT")) octet_variant = std::atoi(number);
  mark = std::getenv("OCTET_MARK");
}
