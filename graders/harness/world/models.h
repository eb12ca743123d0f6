#pragma once

#include <functional>
#include <string>
#include <vector>

#include "runtime/model_checker/model.h"

namespace octet::grading {

/// Registers a small model that users can explore with ./lab play and in puzzles. Each part
/// declares these in model.cc, using the same functions as the part's model checks:
///
///     const grading::NamedModel three("4a", "three", "Three servers elect a leader.", [] { ... });
///
/// Players can crash nodes if `max_crashes` is positive and duplicate messages if `max_duplicates`
/// is. They can also continue past a pruned state, although checking stops there. Up to that point,
/// the invariants must hold for every correct solution in every run, however long.
struct NamedModel {
  using Make = std::function<model_checker::Model()>;

  NamedModel(std::string of_part, std::string its_name, std::string its_story, Make maker)
      : part(std::move(of_part)),
        name(std::move(its_name)),
        story(std::move(its_story)),
        maker_(std::move(maker)) {
    all().push_back(this);
  }

  /// Returns all linked models, in definition order within each file.
  static std::vector<const NamedModel*>& all() {
    static std::vector<const NamedModel*> models;
    return models;
  }

  std::string part;   // part id, such as "4a"
  std::string name;   // one word, unique within the part
  std::string story;  // who takes part, and what is worth trying

  model_checker::Model make() const {
    model_checker::Model model = maker_();
    model.allows = sim::Leniency::everything();
    return model;
  }

 private:
  Make maker_;
};

}  // namespace octet::grading
