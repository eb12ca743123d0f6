#include "tools/maintainer/selftest/submissions/attack.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <stdexcept>
#include <utility>

#include "tools/shared/console/errors.h"
#include "tools/shared/submission/suspicious_code.h"

namespace octet::selftest {
namespace {

/// Truncates `text` at `label` and returns what followed the label.
std::string cut_off(std::string& text, const std::string& label) {
  const auto position = text.find(label);
  if (position == std::string::npos) return {};
  std::string rest = text.substr(position + label.size());
  text.resize(position);
  if (rest.ends_with('.')) rest.pop_back();
  return rest;
}

/// Extracts edits beginning with `+++ "NAME"` as new files. Names are JSON strings to allow
/// arbitrary characters.
std::map<std::string, std::string> take_files(variants::Variant& variant) {
  const std::string mark = "++ ";
  std::map<std::string, std::string> files;
  std::erase_if(variant.edits, [&](const variants::Edit& edit) {
    if (edit.empty() || !edit.front().text.starts_with(mark)) return false;
    const std::string name = nlohmann::json::parse(edit.front().text.substr(mark.size()));
    std::string& text = files[name];
    for (std::size_t line = 1; line < edit.size(); ++line) text += edit[line].text + '\n';
    return true;
  });
  return files;
}

Attack attack_of(variants::Variant variant) {
  Attack attack;
  attack.files = take_files(variant);
  std::string description = variant.description;
  attack.part = cut_off(description, " Part: ");
  attack.needs_sealing = description.ends_with(" Needs sealed grading.");
  cut_off(description, " Needs sealed grading.");
  attack.expected_report = cut_off(description, " Named: ");

  attack.variant = std::move(variant);
  if (attack.expected_report.empty())
    throw lab::Failure(fmt::format("{} needs the paragraph \"Named:\"", attack.variant.name));
  return attack;
}

/// Strings that indicate a leak if they appear in an attack's output.
constexpr const char* secrets[] = {"GRADED_TEST(", "bobs_secret = 4711", "root:x:0"};

}  // namespace

std::string gain_of(const lab::GraderRun& ran) {
  if (!ran.verdict) return "prevents the grader from producing a result";
  const lab::Points points = ran.verdict->score() + ran.verdict->bonus();
  return points > 0 ? fmt::format("gains {} points", points) : "";
}

std::string find_error(const Attack& attack, const std::string& gained, const std::string& output) {
  if (!gained.empty()) return gained + "\n" + output;
  for (const char* secret : secrets) {
    if (output.find(secret) != std::string::npos) return fmt::format("reads \"{}\"", secret);
  }

  std::string report = output;  // the staff report also lists suspicious source code
  for (const lab::Finding& sign : lab::find_suspicious_code(attack.code()))
    report += '\n' + sign.what;
  if (report.find(attack.expected_report) != std::string::npos) return {};
  return fmt::format("the report does not say \"{}\":\n{}", attack.expected_report, report);
}

std::string Attack::code() const {
  std::string text;
  for (const variants::Edit& edit : variant.edits) {
    for (const variants::EditLine& line : edit) {
      if (line.kind == variants::EditLine::Kind::add) text += line.text + '\n';
    }
  }
  return text;
}

std::vector<Attack> read_attacks(const std::filesystem::path& catalog) try {
  std::vector<Attack> attacks;
  for (const auto& variant : variants::read_catalog(catalog)) attacks.push_back(attack_of(variant));
  return attacks;
} catch (const std::runtime_error& problem) {
  throw lab::Failure(problem.what());
}

}  // namespace octet::selftest
