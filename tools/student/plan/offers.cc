#include "tools/student/plan/offers.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>

#include "runtime/read_file.h"
#include "tools/shared/building/borrowing.h"
#include "tools/shared/files/files.h"
#include "tools/shared/lessons/lesson.h"
#include "tools/shared/project/parts.h"
#include "tools/student/compare/measures.h"
#include "tools/student/drill/drills.h"
#include "tools/student/plan/route.h"

namespace octet::plan {
namespace {

using lab::Part;
using lab::Project;
using lab::StageFolder;

constexpr auto borrow_option = " --on-reference";

// Pages, relative to their stage.
constexpr auto demos_page = "lessons/try-it.md";
constexpr auto walkthrough_page = "reference/README.md";
constexpr auto closing_page = "lessons/real-systems/README.md";

std::string offer(const char* label, const std::string& text) {
  return text.empty() ? "" : fmt::format("  {:<13}{}\n", label, text);
}

/// Refers to a section by its heading and its page, or returns "" if the page has no such section.
std::string offer_section(const char* label, const StageFolder& stage, const std::string& page,
                          const std::string& heading) {
  if (lab::Page::load(stage.folder / page).section(heading).text().empty()) return "";
  return offer(label, fmt::format("see \"{}\"", heading)) +
         offer("", "in " + (stage.folder.filename() / page).string());
}

/// Where a demo can get another part that it runs.
enum class Source { student, reference, nowhere };

Source source_of(const Project& project, const StageFolder& stage, const std::string& id) {
  const StageFolder home = project.stage(id.substr(0, 1));
  const std::vector<Part> assigned = select_parts(home, {id});
  if (!assigned.empty() && is_done(project, assigned.front())) return Source::student;

  // Within a stage, --on-reference never replaces a draft, however incomplete it is.
  const bool is_draft =
      home.number == stage.number && std::ranges::contains(edited_parts(home), id, &Part::id);
  return !is_draft && has_reference(project, id) ? Source::reference : Source::nowhere;
}

/// Returns "" unless the part has a demo for which every other part is written or can be borrowed.
std::string offer_demo(const Project& project, const StageFolder& stage, const Part& part,
                       bool borrows) {
  const std::optional<Demo> demo = declared_demo(project, part);
  if (!demo) return "";

  for (const std::string& id : demo->needs) {
    const Source source = source_of(project, stage, id);
    if (source == Source::nowhere) return "";
    borrows |= source == Source::reference;
  }

  // Whatever follows "--" belongs to the demo rather than to ./lab.
  std::string command = "./lab " + demo->command;
  if (borrows) command.insert(std::min(command.find(" -- "), command.size()), borrow_option);

  std::string description = offer_section("", stage, demos_page, demo->section);
  if (description.empty()) {
    const std::string page = lab::page_with_section(stage.folder / part.lesson(), demo->section);
    description = offer_section("", stage, part.lesson() + '/' + page, demo->section);
  }
  return offer("run it", command) + description;
}

/// Whether ./lab compare has our solution, or at least its costs.
bool can_compare(const Project& project, const StageFolder& stage, const Part& part) {
  return has_reference(project, part.id) ||
         (exists(stage.grader() / part.folder / lab::measures_file) &&
          exists(stage.folder / compare::released_file));
}

/// Names the stage's remaining recommended electives, once its parts on the main path are done.
std::string electives_after(const Project& project, const StageFolder& stage, const Part& part) {
  if (!part.on_main_path) return "";

  std::vector<std::string> electives;
  for (const Part& other : stage.parts) {
    if (is_done(project, other)) continue;
    if (other.on_main_path) return "";
    if (other.is_recommended) electives.push_back(other.id + " " + other.title);
  }
  return fmt::format("{}", fmt::join(electives, ", or "));
}

}  // namespace

std::optional<Demo> declared_demo(const Project& project, const Part& part) {
  // Each line has the form "PART|COMMAND|SECTION|NEEDS" (cmake/app.cmake).
  const std::string all = try_read_file(project.root() / "build/dev/demos.txt").value_or("");
  for (const std::string& line : lab::lines_of(all)) {
    std::istringstream fields(line);
    std::string id;
    std::getline(fields, id, '|');
    if (id != part.id) continue;

    Demo demo;
    std::getline(fields, demo.command, '|');
    std::getline(fields, demo.section, '|');
    while (fields >> id) demo.needs.push_back(id);
    return demo;
  }
  return std::nullopt;
}

std::string things_to_try(const Project& project, const StageFolder& stage, const Part& part) {
  const bool builds_on_others = !part.needs.empty() || !borrowable_for_tests(stage, part).empty();
  const bool borrows = builds_on_others && is_borrowing(project, stage, part);
  const std::string arguments = part.id + (borrows ? borrow_option : "");

  // A game needs only the code that has just passed its tests.
  std::string text = offer_demo(project, stage, part, borrows);
  if (project.has_model(stage, part)) text += offer("play it", "./lab play " + arguments);

  if (can_compare(project, stage, part)) text += offer("compare it", "./lab compare " + arguments);
  text += offer_section("read ours", stage, walkthrough_page, part.id + " " + part.title);
  if (has_reference(project, part.id) &&
      exists(drill::pool_folder(stage, part) / drill::practice_file)) {
    text += offer("try a drill", "./lab drill " + part.id);
  }

  text += offer("go further", electives_after(project, stage, part));
  if (ends_main_path(stage, part)) {
    text += offer("read on", (stage.folder.filename() / closing_page).string());
  }
  return text;
}

bool ends_main_path(const StageFolder& stage, const Part& part) {
  const auto comes_later = [&](const Part& other) {
    return other.on_main_path && other.id > part.id;
  };
  return part.on_main_path && exists(stage.folder / closing_page) &&
         std::ranges::none_of(stage.compiled_parts(), comes_later);
}

}  // namespace octet::plan
