#include "bench/stage2/encodings.h"

namespace octet::bench {
namespace {

/// Avro encodes all integers as signed zigzag varints, with seven bits per byte.
std::size_t size_of_long(std::int64_t value) {
  std::uint64_t zigzag =
      static_cast<std::uint64_t>(value) << 1 ^ static_cast<std::uint64_t>(value >> 63);
  std::size_t size = 1;
  while ((zigzag >>= 7) != 0) ++size;
  return size;
}

std::size_t size_of_long(std::uint64_t value) {
  return size_of_long(static_cast<std::int64_t>(value));
}

std::size_t size_of_text(const std::string& text) {
  return size_of_long(text.size()) + text.size();
}

/// We assume one block, prefixed by the item count and followed by an empty terminating block.
template <class Item, class SizeOf>
std::size_t size_of_array(const std::vector<Item>& items, SizeOf size_of) {
  std::size_t size = 1;
  if (!items.empty()) size += size_of_long(items.size());
  for (const Item& item : items) size += size_of(item);
  return size;
}

std::size_t size_of_item(const fields::v2::Item& item) {
  return size_of_text(item.name) + size_of_long(item.count) + size_of_long(item.discount_cents);
}

}  // namespace

/// Records concatenate their fields without tags, and an optional field is a union with null, which
/// costs one byte for the branch index.
std::size_t avro_size(const Order& order) {
  constexpr std::size_t branch_index = 1;

  std::size_t size = size_of_long(order.id);
  size += branch_index + (order.note ? size_of_text(*order.note) : 0);
  size += size_of_text(order.customer);
  size += size_of_array(order.coupons, [](std::uint64_t coupon) { return size_of_long(coupon); });
  size += size_of_long(order.balance_cents);
  size += size_of_array(order.items, size_of_item);
  size += branch_index + (order.due_day ? size_of_long(*order.due_day) : 0);
  size += size_of_array(order.labels, size_of_text);
  return size;
}

}  // namespace octet::bench
