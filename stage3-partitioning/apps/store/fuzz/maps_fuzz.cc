// Checks that any line of a maps file is either rejected or read as a map that survives a round
// trip.
#include "stage3-partitioning/apps/store/maps.h"

#include "runtime/support/fuzz.h"

extern "C" int LLVMFuzzerTestOneInput(const char* data, std::size_t size) {
  using namespace octet::slots::demo;
  const auto map = map_of({data, size});
  if (map) octet::fuzz::require(map_of(to_string(*map)) == map, "a map has changed");
  return 0;
}
