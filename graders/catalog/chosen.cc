#include <cstdlib>

/// The active variant, taken from the environment variable OCTET_VARIANT (0 is the reference).
extern int octet_variant;
int octet_variant = 0;

/// Runs before all other initializers, which may depend on the variant.
__attribute__((constructor(101))) static void choose_variant() {
  if (const char* number = std::getenv("OCTET_VARIANT")) octet_variant = std::atoi(number);
}
