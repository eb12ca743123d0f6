#pragma once

#include <nlohmann/json.hpp>

#include "runtime/violation.h"

namespace octet {

inline void to_json(nlohmann::json& json, const Violation& violation) {
  std::vector<std::uint32_t> nodes;
  for (const NodeId node : violation.text.mentions.nodes) nodes.push_back(node.value);

  json = {{"rule", violation.rule()},
          {"rules", violation.rules},
          {"kind", violation.kind ? to_string(*violation.kind) : ""},
          {"is_timeout", violation.is_timeout},
          {"property", violation.property},
          {"location", violation.location},
          {"witnesses", violation.witnesses},
          {"nodes", nodes},
          {"values", violation.text.mentions.values},
          {"text", std::string(violation.text)}};
}

inline void from_json(const nlohmann::json& json, Violation& violation) {
  json.at("rules").get_to(violation.rules);
  violation.kind = parse_failure_kind(json.at("kind").get<std::string>());
  json.at("is_timeout").get_to(violation.is_timeout);
  json.at("property").get_to(violation.property);
  json.at("location").get_to(violation.location);
  json.at("witnesses").get_to(violation.witnesses);

  Mentions mentions{.values = json.at("values")};
  for (const std::uint32_t node : json.at("nodes")) mentions.nodes.emplace_back(node);
  violation.text = {json.at("text").get<std::string>(), std::move(mentions)};
}

}  // namespace octet
