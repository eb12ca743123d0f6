#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace octet::service::app {

/// Who has an order's seat, according to the store.
enum class Holder : std::uint8_t {
  no_one,  // a new customer could buy it
  this_order,
  another_order,
};

struct StoreContents {
  std::set<std::uint32_t> taken;            // in the seat maps, numbered as by hall_seat_of()
  std::map<std::uint64_t, Holder> holders;  // for each order in question
};

/// Returns the value of a key in the store.
using ReadKey = std::function<std::string(const std::string& key)>;

/// Finds out what the store says about the hall, and about each of `orders`.
///
/// Since the student has chosen the data model, only her box office can interpret the store. Its
/// running servers won't do, because they may answer from memory. We therefore start new ones in
/// the simulator, which know nothing but what they read, as after a crash of every machine (8k.3).
/// Their writes go to a private copy of the store and their charges go nowhere, which lets us test
/// a seat by trying to buy it.
///
/// Throws SolutionError if the box office fails or doesn't answer, and passes on any exception
/// from `read_key`.
StoreContents audit_store(const ReadKey& read_key, const std::vector<std::uint64_t>& orders);

}  // namespace octet::service::app
