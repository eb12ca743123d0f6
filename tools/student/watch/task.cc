#include "tools/student/watch/task.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <regex>

#include "tools/shared/lessons/lesson.h"
#include "tools/shared/project/sources.h"
#include "tools/shared/submission/classes.h"

namespace octet::watch {
namespace {

namespace fs = std::filesystem;

/// A client and a server may both define a function. With more definitions, we'd only be guessing.
constexpr std::size_t max_definitions = 2;

using Locations = std::multimap<std::string, std::string>;

fs::path lesson_of(const Subject& subject) {
  return subject.stage.folder / subject.part->lesson();
}

fs::path lab_of(const Subject& subject) {
  return lesson_of(subject) / lab::page_with_section(lesson_of(subject), "Build it");
}

std::string from_root(const Subject& subject, const fs::path& file) {
  return file.lexically_normal().lexically_relative(subject.stage.folder.parent_path());
}

/// Returns the student's files in the folders that the part links.
lab::SolutionFiles files_of(const Subject& subject) {
  lab::SolutionFiles files = lab::read_sources(subject.stage.folder / "starter");
  std::erase_if(files, [&](const auto& file) {
    return !std::ranges::contains(subject.part->links, file.first.substr(0, file.first.find('/')));
  });
  return files;
}

/// Several folders can define the same name. We then take the files that the step names, or else
/// the part's own.
std::vector<std::string> definitions_of(const std::string& name, const Locations& all,
                                        const Subject& subject) {
  std::vector<std::string> found;
  const auto [first, last] = all.equal_range(name);
  for (auto each = first; each != last; ++each) found.push_back(each->second);

  const auto is_elsewhere = [&](const std::string& location) {
    const std::string file = fs::path(location.substr(0, location.rfind(':'))).filename();
    return !location.starts_with(subject.part->folder + '/') &&
           !subject.current_step().text.contains(file);
  };
  if (!std::ranges::all_of(found, is_elsewhere)) std::erase_if(found, is_elsewhere);
  return found;
}

bool is_rule(const std::string& anchor) {
  static const std::regex rule(R"((\d[a-z]\.|L)\d+)");
  return std::regex_match(anchor, rule);
}

std::string anchor_of(const std::string& link) {
  return link.contains('#') ? link.substr(link.find('#') + 1) : "";
}

Passage passage_of(const Subject& subject, const fs::path& file, const std::string& anchor) {
  const lab::Passage found = lab::Page::load(file).passage(anchor);
  return {.title = found.title,
          .location = fmt::format("{}:{}", from_root(subject, file), found.first_line + 1),
          .text = found.text};
}

}  // namespace

std::vector<std::string> places_to_edit(const Subject& subject) {
  const lab::SolutionFiles files = files_of(subject);
  const Locations handlers = lab::handler_locations(files);
  const Locations functions = lab::function_locations(files);
  const lab::Page step(subject.current_step().text);

  // Steps write a handler as `on(Reply)`, and any other function as `feed()` or `Log::append()`.
  std::vector<std::string> places;
  for (const std::string& call : step.find_all(R"(`(?:\w+::)?(on\(\w+|\w+\(\))\)?`)")) {
    const std::vector<std::string> found =
        call.ends_with("()") ? definitions_of(call.substr(0, call.find('(')), functions, subject)
                             : definitions_of(call.substr(call.find('(') + 1), handlers, subject);
    if (found.size() > max_definitions) continue;
    for (const std::string& place : found) {
      if (!std::ranges::contains(places, place)) places.push_back(place);
    }
  }

  if (places.empty()) {
    for (const auto& [name, text] : files) {
      if (step.text().contains(fs::path(name).filename().string() + '`')) places.push_back(name);
    }
  }
  if (places.empty()) {
    const std::string names = fmt::to_string(fmt::join(step.find_all("`(\\w+)`"), " "));
    if (const auto place = lab::find_named_class(files, names)) places.push_back(*place);
  }
  if (places.empty()) {
    const bool has_own_folder = exists(subject.stage.folder / "starter" / subject.part->folder);
    places.push_back(has_own_folder ? subject.part->folder + '/' : "");
  }

  for (std::string& place : places) {
    place = from_root(subject, subject.stage.folder / "starter" / place);
  }
  return places;
}

std::vector<Passage> passages_for(const Subject& subject) {
  const fs::path lab = lab_of(subject);
  std::vector<std::string> links = subject.current_step().links;
  if (subject.step == 1)
    links.append_range(lab::Page::load(lab).section("Build it").destinations());

  std::vector<Passage> passages;
  for (const std::string& link : links) {
    const std::string name = link.substr(0, link.find('#'));
    const fs::path file = name.empty() ? lab : lab.parent_path() / name;
    if (link.contains(':') || file.extension() != ".md" || is_rule(anchor_of(link))) continue;

    Passage passage = passage_of(subject, file, anchor_of(link));
    const auto includes_it = [&](const Passage& other) {
      return other.text.contains(passage.text);
    };
    if (!passage.text.empty() && std::ranges::none_of(passages, includes_it)) {
      passages.push_back(std::move(passage));
    }
  }
  return passages;
}

std::vector<std::string> rules_for(const Subject& subject) {
  std::vector<std::string> rules;
  for (const std::string& link : subject.current_step().links) {
    const std::string anchor = anchor_of(link);
    if (is_rule(anchor) && !std::ranges::contains(rules, anchor)) rules.push_back(anchor);
  }
  return rules;
}

Passage whole_chapter(const Subject& subject) {
  return passage_of(subject, subject.stage.folder / subject.part->page(), "");
}

Passage whole_lab(const Subject& subject) {
  return passage_of(subject, lab_of(subject), "");
}

}  // namespace octet::watch
