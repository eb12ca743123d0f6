#include "tools/instructor/class/reports/closing_list.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace octet::classroom {

constexpr const char* unscored = "No score yet, even after closing";

bool is_on_closing_list(const GradebookEntry& entry) {
  return entry.is_blocked || !entry.questions.empty();
}

ClosingList closing_list(const plan::ByStudent<GradebookEntry>& entries) {
  // The first four are in the order of Question::Kind.
  ClosingList list = {{"Absent"},
                      {"Dates that we couldn't verify"},
                      {"Changes that we didn't grade"},
                      {"Work that is shared outside a declared team"},
                      {unscored}};

  for (const auto& [name, entry] : entries) {
    if (entry.is_blocked) list.back().items[entry.waits_for][name] = std::nullopt;
    for (const Question& question : entry.questions)
      list.at(static_cast<std::size_t>(question.kind)).items[question.text][name] =
          entry.points_if_closed;
  }

  std::erase_if(list, [](const ClosingSection& section) { return section.items.empty(); });
  return list;
}

std::string closing_advice(const ClosingList& list) {
  if (list.front().title == unscored) return {};
  return "Collect what is missing, and add a correction where you disagree.\n"
         "To confirm the points in parentheses, grade this assignment with --close.";
}

std::string as_text(const ClosingList& list, const std::string& assignment) {
  if (list.empty()) return {};

  std::string text = fmt::format("\nThese grades of {} wait for you:\n", assignment);
  for (const ClosingSection& section : list) {
    text += "\n" + section.title + "\n";
    for (const auto& [reason, students] : section.items) {
      std::vector<std::string> names;
      for (const auto& [name, points] : students)
        names.push_back(points ? fmt::format("{} ({})", name, *points) : name);
      text += fmt::format("  {}\n    {}\n", fmt::join(names, ", "), reason);
    }
  }

  const std::string advice = closing_advice(list);
  return advice.empty() ? text : text + "\n" + advice + "\n";
}

}  // namespace octet::classroom
