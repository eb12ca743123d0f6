#include "runtime/codec/schema.h"

#include <algorithm>

namespace octet::codec {

void Schema::add(std::string_view name, std::initializer_list<Describe> parts) {
  text.append(name).append("(");
  for (const Describe part : parts) {
    if (std::ranges::find(open, part) != open.end()) continue;
    open.push_back(part);
    part(*this);
    open.pop_back();
  }
  text += ')';
}

void Schema::add(const Names& fields) {
  for (const std::string_view field : fields) text.append(field).append(" ");
}

void Schema::add_number(std::size_t bytes) {
  add(std::to_string(bytes));
}

std::vector<std::string> schemas_of(std::initializer_list<Schema::Describe> types) {
  std::vector<std::string> texts;
  for (const Schema::Describe type : types) {
    Schema schema;
    type(schema);
    texts.push_back(schema.text);
  }
  return texts;
}

}  // namespace octet::codec
