#pragma once

#include <cstddef>
#include <functional>
#include <string>

#include "stage2-clocks-rpc/api/orders.h"

namespace octet::bench {

using Order = fields::v2::Order;

/// One order in one encoding. Encoding begins, and decoding ends, with the objects that a program
/// would use: for Protocol Buffers its generated classes, for the others an Order.
struct Encoding {
  std::string name;
  std::function<std::string()> encode;
  std::function<bool(const std::string&)> decode;  // decodes into a new object; returns success
};

Encoding octet_encoding(const Order& order);
Encoding protobuf_encoding(const Order& order);
Encoding cereal_encoding(const Order& order);
Encoding json_encoding(const Order& order);

/// Computes the size of an order in Avro's binary encoding, by the rules of its specification
/// (1.11, "Binary encoding"). Avro itself is not used.
std::size_t avro_size(const Order& order);

}  // namespace octet::bench
