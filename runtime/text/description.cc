#include "runtime/text/description.h"

#include <algorithm>
#include <ostream>

#include "runtime/codec/json.h"

namespace octet {
namespace {

template <class T>
void add_new(std::vector<T>& list, const std::vector<T>& more) {
  for (const T& each : more) {
    const bool is_new = std::ranges::find(list, each) == list.end();
    if (is_new && list.size() < Mentions::max_count) list.push_back(each);
  }
}

}  // namespace

void Mentions::add(const Mentions& more) {
  add_new(nodes, more.nodes);
  add_new(values, more.values);
  add_new(fields, more.fields);
  add_new(traffic, more.traffic);
  add_new(sizes, more.sizes);
}

void PrintTo(const Description& description, std::ostream* out) {
  *out << '"' << description << '"';
}

Description mention(NodeId node) {
  return {codec::id_text(node), {.nodes = {node}}};
}

Description quote(std::string_view value) {
  return {'"' + std::string(value) + '"', {.values = {std::string(value)}}};
}

Description describe_json(std::string json) {
  Mentions strings;
  for (std::size_t at = json.find('"'); at < json.size(); at = json.find('"', at + 1)) {
    const std::size_t begin = ++at;
    while (at < json.size() && json[at] != '"') at += json[at] == '\\' ? 2 : 1;
    if (at < json.size() && json[at + 1] != ':')
      strings.add({.values = {json.substr(begin, at - begin)}});
  }
  return {std::move(json), std::move(strings)};
}

}  // namespace octet
