#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "request.h"

namespace octet::shards {

/// The values of one shard's keys. A key that was never written has the empty value.
class Values {
 public:
  kv::Result execute(const kv::Operation& operation);

  std::string get(const std::string& key) const;
  void put(const std::string& key, std::string value);
  std::size_t size() const { return values_.size(); }

  bool operator==(const Values&) const = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(values_);
  }

 private:
  std::map<std::string, std::string> values_;  // without the empty ones
};

}  // namespace octet::shards
