#pragma once

#include <algorithm>
#include <string_view>
#include <unordered_map>

#include "checker/linearizability/operation.h"

namespace octet::checker {

/// Finds the write of each text, if every value shows the writes that made it. That is so if each
/// text is written to this key only once, begins with one character and ends with another, and
/// contains neither of them in between. Otherwise returns nothing.
using Writers = std::unordered_map<std::string_view, std::size_t>;
Writers writers_of_unique_pieces(const Operations& operations);

/// Calls `visit` with each piece of a value that ends with this character, and with the rest after
/// the last one.
template <class Visit>
void for_each_piece(std::string_view value, char end, const Visit& visit) {
  while (!value.empty()) {
    const std::size_t size = std::min(value.find(end), value.size() - 1) + 1;
    visit(value.substr(0, size));
    value.remove_prefix(size);
  }
}

}  // namespace octet::checker
