#include "graders/dsl/stage.h"

#include <nlohmann/json.hpp>

namespace octet::grading {

Stage parse_stage(const std::string& text) {
  const auto json = nlohmann::json::parse(text);
  Stage stage{.number = json.at("number"), .name = json.at("name"), .parts = {}};
  for (const auto& declared : json.at("parts")) {
    const std::string id = declared.at("id");
    const int kept_back = declared.at("kept_back");
    const Part part{.id = id,
                    .title = declared.at("title"),
                    .points = declared.at("points").get<int>() + kept_back,
                    .suites = declared.at("suites"),
                    .challenge = declared.at("challenge"),
                    .page = id + "-" + declared.at("folder").get<std::string>() + ".md",
                    .kept_back = kept_back};
    if (!declared.at("left_out").get<bool>()) {
      stage.parts.push_back(part);
    } else if (!part.challenge) {
      stage.left_out += part.points;
    }
  }
  return stage;
}

}  // namespace octet::grading
