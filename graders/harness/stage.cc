#include "graders/harness/stage.h"

#include <nlohmann/json.hpp>

namespace octet::grading {

int Part::visible_weight() const {
  int sum = 0;
  for (const auto& [name, weight] : weights) sum += weight;
  return sum;
}

Points core_points(const Stage& stage) {
  Points sum;
  for (const Part& part : stage.parts) {
    if (!part.challenge) sum += part.points_for(part.visible_weight());
  }
  return sum;
}

Stage parse_stage(const std::string& text) {
  const auto json = nlohmann::json::parse(text);
  Stage stage{.number = json.at("number"), .name = json.at("name"), .parts = {}};
  stage.has_nodes = json.at("nodes") || !json.at("uses").empty();  // the capstone uses Raft nodes

  for (const auto& declared : json.at("parts")) {
    if (declared.at("left_out").get<bool>()) continue;
    stage.parts.push_back({.id = declared.at("id"),
                           .title = declared.at("title"),
                           .points = declared.at("points"),
                           .suites = declared.at("suites"),
                           .challenge = declared.at("challenge"),
                           .page = declared.at("page"),
                           .hidden_weight = declared.at("hidden_weight"),
                           .safety = declared.at("safety"),
                           .cost = declared.at("cost")});
  }
  return stage;
}

}  // namespace octet::grading
