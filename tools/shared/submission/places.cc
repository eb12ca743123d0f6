#include "tools/shared/submission/places.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "graders/harness/source/tokens.h"
#include "runtime/read_file.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/project/sources.h"

namespace octet::lab {
namespace {

namespace fs = std::filesystem;

bool is_within(const fs::path& path, const fs::path& folder) {
  return std::mismatch(folder.begin(), folder.end(), path.begin(), path.end()).first ==
         folder.end();
}

bool is_in_a_starter(const fs::path& path) {
  return std::ranges::contains(path, fs::path("starter"));
}

/// We compare places pairwise, so a hostile submission mustn't have thousands.
void check_place_count(std::size_t count) {
  constexpr std::size_t max = 100;
  if (count > max)
    throw DoesNotCompile(fmt::format("more than {} copies of the starter were handed in", max));
}

class Places {
 public:
  Places(const fs::path& folder, const std::vector<fs::path>& files,
         const std::vector<fs::path>& known, const StageFolder& stage)
      : folder_(folder), known_(known), stage_(stage) {
    std::map<fs::path, Sources> all;
    for (const fs::path& file : files) {
      if (file.extension() != ".cc" && file.extension() != ".h") continue;
      const fs::path place = place_of(file);
      all[place].emplace(destination_of(file, place), file);
    }

    std::vector<fs::path> starters;
    for (const auto& [place, sources] : all) {
      if (place.filename() == "starter") starters.push_back(place);
    }
    check_place_count(starters.size());

    // Next to a starter/, folders such as reference/ and drills/ aren't the student's work.
    for (const auto& entry : all) {
      const fs::path& place = entry.first;
      const auto is_inside_it = [&](const fs::path& starter) { return is_within(starter, place); };
      const bool is_eligible =
          starters.empty() || is_in_a_starter(place) || std::ranges::any_of(starters, is_inside_it);
      const bool is_copy = place.filename() == "starter" || has_known_file(entry.second);
      if (is_eligible && is_copy) places_.insert(entry);
    }
    check_place_count(places_.size());
  }

  /// Returns the folder that plays the role of starter/ for this file.
  fs::path place_of(const fs::path& file) const {
    for (fs::path at = file.parent_path(); !at.empty(); at = at.parent_path()) {
      if (at.filename() == "starter") return at;
      if (std::ranges::contains(parts_, at.filename().string(), &Part::folder))
        return at.parent_path();
    }
    return file.parent_path();
  }

  PlaceChoice choose() const {
    if (places_.size() < 2) return {};

    PlaceChoice choice{.chosen = with_work()};
    for (const auto& entry : places_) {
      const fs::path& place = entry.first;
      const auto competes = [&](const fs::path& winner) {
        return place.filename() == "starter" || overlap(place, winner);
      };
      if (!std::ranges::contains(choice.chosen, place) &&
          std::ranges::any_of(choice.chosen, competes))
        choice.ignored.push_back(place);
    }
    choice.is_ambiguous = disagree(choice.chosen);
    return choice;
  }

 private:
  using Sources = std::map<fs::path, fs::path>;  // from the path in starter/ to the submitted file

  fs::path destination_of(const fs::path& file, const fs::path& place) const {
    if (file.parent_path() != place) return place.empty() ? file : file.lexically_relative(place);
    const auto namesake = std::ranges::find(known_, file.filename(), &fs::path::filename);
    return namesake == known_.end() ? file.filename() : *namesake;
  }

  bool has_known_file(const Sources& sources) const {
    return std::ranges::any_of(known_,
                               [&](const fs::path& file) { return sources.contains(file); });
  }

  bool overlap(const fs::path& one, const fs::path& other) const {
    return std::ranges::any_of(known_, [&](const fs::path& file) {
      return places_.at(one).contains(file) && places_.at(other).contains(file);
    });
  }

  /// Returns the documented place if it holds work, and otherwise all places that do.
  std::vector<fs::path> with_work() const {
    const std::vector<fs::path> documented = documented_places();
    for (const fs::path& place : documented) {
      if (has_work(place)) return {place};
    }

    std::vector<fs::path> others;
    for (const auto& [place, sources] : places_) {
      if (has_work(place)) others.push_back(place);
    }
    if (others.empty() && !documented.empty()) return {documented.front()};
    return others;
  }

  std::vector<fs::path> documented_places() const {
    fs::path top = places_.begin()->first;
    for (const auto& [place, sources] : places_) {
      while (!is_within(place, top)) top = top.parent_path();
    }
    if (top.filename() == "starter" && places_.contains(top)) return {top};

    std::vector<fs::path> places = {top / stage_.folder.filename() / "starter", top / "starter",
                                    top};
    std::erase_if(places, [&](const fs::path& place) { return !places_.contains(place); });
    return places;
  }

  /// Comments aren't work, because students keep their starters when an update rewords ours.
  bool has_work(const fs::path& place) const {
    for (const auto& [destination, file] : places_.at(place)) {
      const std::optional<std::string> text = try_read_source(file);
      const std::string given = std::ranges::contains(known_, destination)
                                    ? read_file(stage_.folder / "starter" / destination)
                                    : "";
      if (text && !has_same_code(*text, given)) return true;
    }
    return false;
  }

  bool disagree(const std::vector<fs::path>& places) const {
    std::map<fs::path, fs::path> first_version;
    for (const fs::path& place : places) {
      for (const auto& [destination, file] : places_.at(place)) {
        const auto [first, is_first] = first_version.emplace(destination, file);
        if (!is_first && try_read_source(first->second) != try_read_source(file)) return true;
      }
    }
    return false;
  }

  /// Returns nullopt for links and oversized files, which read_submission() will reject.
  std::optional<std::string> try_read_source(const fs::path& file) const {
    std::error_code unusable;
    const fs::path path = folder_ / file;
    if (!fs::is_regular_file(fs::symlink_status(path, unusable)) ||
        fs::file_size(path, unusable) > max_source_size)
      return std::nullopt;
    return try_read_file(path);
  }

  static bool has_same_code(const std::string& one, const std::string& other) {
    return std::ranges::equal(source::tokens_of(one), source::tokens_of(other), {},
                              &source::Token::text, &source::Token::text);
  }

  const fs::path& folder_;
  const std::vector<fs::path>& known_;
  const StageFolder& stage_;
  const std::vector<Part> parts_ = stage_.compiled_parts();
  std::map<fs::path, Sources> places_;
};

}  // namespace

PlaceChoice choose_place(const fs::path& folder, std::vector<fs::path> files,
                         const std::vector<fs::path>& known, const StageFolder& stage) {
  const Places places(folder, files, known, stage);
  PlaceChoice choice = places.choose();

  const bool has_starter = std::ranges::any_of(files, is_in_a_starter);
  std::erase_if(files, [&](const fs::path& file) {
    const fs::path place = places.place_of(file);
    if (std::ranges::contains(choice.chosen, place)) return false;
    return std::ranges::contains(choice.ignored, place) || (has_starter && !is_in_a_starter(file));
  });
  choice.files = std::move(files);
  return choice;
}

}  // namespace octet::lab
