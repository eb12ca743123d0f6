#include "values.h"

#include <utility>

namespace octet::shards {

kv::Result Values::execute(const kv::Operation& operation) {
  struct Execute {
    Values& values;

    kv::Result operator()(const kv::Get& get) const { return kv::Value{values.get(get.key)}; }
    kv::Result operator()(const kv::Put& put) const {
      values.put(put.key, put.value);
      return kv::Stored{};
    }
    kv::Result operator()(const kv::Append& append) const {
      values.put(append.key, values.get(append.key) + append.value);
      return kv::Stored{};
    }
    kv::Result operator()(const kv::Cas& cas) const {
      if (values.get(cas.key) != cas.expected) return kv::Swapped{false};
      values.put(cas.key, cas.value);
      return kv::Swapped{true};
    }
  };
  return std::visit(Execute{*this}, operation);
}

std::string Values::get(const std::string& key) const {
  const auto found = values_.find(key);
  return found == values_.end() ? "" : found->second;
}

void Values::put(const std::string& key, std::string value) {
  if (value.empty()) {
    values_.erase(key);
  } else {
    values_[key] = std::move(value);
  }
}

}  // namespace octet::shards
