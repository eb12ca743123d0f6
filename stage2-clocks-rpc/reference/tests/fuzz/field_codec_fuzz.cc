// Feeds arbitrary bytes to the reader and checks that any order it decodes survives a round trip.
// We rely on the sanitizers to catch out-of-bounds reads.
#include "encoding/field_codec.h"

#include <cstdint>

#include "runtime/support/fuzz.h"
#include "stage2-clocks-rpc/api/orders.h"

namespace octet::fields::fuzz {
namespace {

using octet::fuzz::require;

template <class Order>
void check(std::string_view bytes) {
  FieldReader reader(bytes);
  Order order;
  if (!decode(reader, order)) return;

  FieldReader skipping(bytes);
  require(skipping.finish(), "decode() reads an order, but finish() alone finds it malformed");

  const std::string written = encode<FieldWriter>(order);
  FieldReader again(written);
  Order same;
  require(decode(again, same) && same == order,
          "an order must not change when it is written and read");
  require(written == encode<FieldWriter>(same), "equal orders must have equal bytes");
}

/// Opens nested messages as long as there is one with this tag.
void descend(FieldReader reader, Tag tag) {
  int depth = 0;
  for (auto inner = reader.message(tag); inner; inner = inner->message(tag)) ++depth;
  require(depth <= max_depth, "a reader must not open more than max_depth nested messages");
}

}  // namespace
}  // namespace octet::fields::fuzz

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace octet::fields;
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  fuzz::check<v1::Order>(bytes);
  fuzz::check<v2::Order>(bytes);
  for (Tag tag = 1; tag < 4; ++tag) fuzz::descend(FieldReader(bytes), tag);
  return 0;
}
