#include "tools/student/drill/drills.h"

#include "graders/catalog/checkpoints.h"
#include "graders/catalog/mutant_schemata.h"
#include "tools/shared/files/files.h"
#include "tools/shared/files/yaml_value.h"
#include "tools/shared/lessons/page.h"
#include "tools/shared/project/graded_tests.h"
#include "tools/shared/project/plain.h"
#include "tools/shared/project/sources.h"

#include <algorithm>

namespace octet::drill {
namespace {

namespace fs = std::filesystem;

/// Holds the diffs that had to be rewritten to match the plain reference.
constexpr auto plain_catalog = "plain.md";

/// Deletes the lines of assertions. without_assertions() merely empties them, which would split a
/// paragraph in two.
std::string without_assertion_lines(const std::string& source) {
  const std::vector<std::string> original = lab::lines_of(source);
  const std::vector<std::string> emptied = lab::lines_of(variants::without_assertions(source));

  std::string text;
  for (std::size_t i = 0; i < emptied.size(); ++i) {
    if (emptied[i] == original[i]) text += original[i] + '\n';
  }
  return text;
}

/// Whether a programmer might leave a blank line in a function between `text` and the code `next`.
bool can_begin_paragraph(std::string_view text, std::string_view next) {
  const bool follows_statement = text.ends_with(";\n") || text.ends_with("}\n");
  return follows_statement && !next.starts_with('}') && !next.starts_with("else ");
}

/// Strips comments from function bodies. Paragraphs stay, but only single blank lines between two
/// statements survive, since any other gap would show where a bug's edit removed or added code.
std::string without_remarks(const std::string& source, bool is_header) {
  std::string text;
  bool follows_blank = false;
  for (std::string line : lab::lines_of(source)) {
    const std::size_t begin = line.find_first_not_of(' ');
    if (begin == line.npos) {
      follows_blank = true;
      continue;
    }

    const bool is_in_body = begin > (is_header ? 2 : 0);
    if (is_in_body && line.compare(begin, 3, "// ") == 0) continue;
    if (is_in_body) line.erase(std::min(line.find("  // "), line.size()));
    line.erase(line.find_last_not_of(' ') + 1);

    const std::string code = line.substr(begin);
    const bool is_separate =
        code.starts_with('/') || (is_in_body ? can_begin_paragraph(text, code) : code != "}");
    if (follows_blank && is_separate) text += '\n';
    follows_blank = false;
    text += line + '\n';
  }
  return text;
}

/// Reads a part's mutants and alternatives, taking their diffs from the plain catalog if it has
/// any.
std::vector<variants::Variant> read_variants(const fs::path& folder) {
  std::vector<variants::Variant> all = variants::read_catalog(folder / "mutants.md");
  std::ranges::move(variants::read_catalog(folder / "alternatives.md"), std::back_inserter(all));
  for (const variants::Variant& ported : variants::read_catalog(folder / plain_catalog)) {
    const auto original = std::ranges::find(all, ported.name, &variants::Variant::name);
    if (original != all.end()) original->edits = ported.edits;
  }
  return all;
}

}  // namespace

Pool read_pool(const lab::StageFolder& stage, const lab::Part& part, const char* file) {
  const fs::path folder = pool_folder(stage, part);
  Pool pool = read_pool_file(folder / file);
  if (folder == stage.grader() / part.folder) return pool;

  const std::set<std::string> tests = lab::tests_of(stage.folder.parent_path(), stage);
  std::erase_if(pool.drills, [&](const Drill& drill) { return !tests.contains(drill.test); });
  return pool;
}

Pool read_pool_file(const fs::path& file) {
  if (!exists(file)) return {};

  const std::vector<variants::Variant> known = read_variants(file.parent_path());
  const auto variant = [&](const lab::YamlValue& name) {
    const auto found = std::ranges::find(known, name.text(), &variants::Variant::name);
    if (found == known.end()) name.must_be("the name of an entry in this part's catalogs");
    return *found;
  };

  const lab::YamlValue top = lab::YamlValue::load(file);
  Pool pool;
  for (const lab::YamlValue& entry : top.or_empty("drills").list()) {
    entry.entries({"mutant", "difficulty", "test", "rule", "report", "explanation", "source"});
    Drill drill{.bug = variant(entry.at("mutant")),
                .test = entry.at("test").text(),
                .rule = "",
                .report = entry.at("report").text(),
                .explanation = entry.at("explanation").text()};
    if (const auto rule = entry.find("rule")) drill.rule = rule->text();
    if (const auto source = entry.find("source")) drill.explanation += "\n" + source->text();
    if (const auto difficulty = entry.find("difficulty")) {
      drill.difficulty = difficulty->text();
      if (!std::ranges::contains(difficulties, drill.difficulty))
        difficulty->must_be("easy, medium or hard");
    }
    pool.drills.push_back(drill);
  }

  for (const lab::YamlValue& name : top.or_empty("hunt").list()) pool.hunt.push_back(variant(name));
  return pool;
}

void release_pool(const lab::StageFolder& stage, const lab::Part& part, const fs::path& tree) {
  auto [drills, needed] = read_pool(stage, part);
  if (drills.empty()) return;
  for (const Drill& drill : drills) needed.push_back(drill.bug);

  const fs::path ours = stage.grader() / part.folder;
  std::map<std::string, std::string> files = {{practice_file, read_file(ours / practice_file)}};
  for (const variants::Variant& each : needed) {
    const char* const catalog = each.is_alternative ? "alternatives.md" : "mutants.md";
    std::string entry = lab::Page::load(ours / plain_catalog).section(each.name).text();
    if (entry.empty()) entry = lab::Page::load(ours / catalog).section(each.name).text();
    files[catalog] += fmt::format("## {}\n\n{}\n\n{}", each.name, each.description,
                                  entry.substr(entry.find("```")));
  }

  const fs::path theirs =
      lab::grader_of(tree / stage.folder.filename()) / released_folder / part.folder;
  for (const auto& [name, text] : files) lab::write_with_folders(theirs / name, text);
}

variants::Sources finished_sources(const lab::StageFolder& stage, const lab::Part& part) {
  variants::Sources ours = lab::read_sources(reference_for(stage, part));
  std::erase_if(ours, [&](const auto& file) {
    return !std::ranges::contains(part.links, file.first.substr(0, file.first.find('/')));
  });
  for (auto& [name, text] : ours) text = without_assertion_lines(text);
  return ours;
}

variants::Sources sources_with(const lab::StageFolder& stage, const lab::Part& part,
                               const variants::Variant& bug) {
  variants::Sources all = with_variant(bug, finished_sources(stage, part));
  for (auto& [name, text] : all)
    text = without_remarks(variants::without_assertions(text), name.ends_with(".h"));
  return all;
}

variants::Sources sources_with_all(const lab::StageFolder& stage, const lab::Part& part,
                                   const std::vector<variants::Variant>& all) {
  variants::Sources sources = sources_with(stage, part);
  std::map<std::string, std::map<int, std::string>> changed;
  for (const variants::Variant& variant : all) {
    for (const auto& [name, text] : sources_with(stage, part, variant)) {
      if (text != sources[name]) changed[name][variant.number()] = text;
    }
  }

  for (const auto& [name, texts] : changed)
    sources[name] = variants::make_schema(sources[name], texts);
  return sources;
}

}  // namespace octet::drill
