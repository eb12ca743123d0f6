#include "tools/instructor/class/grading/unassigned_code.h"

#include <algorithm>

#include "tools/shared/lessons/lesson.h"
#include "tools/shared/project/plain.h"
#include "tools/shared/submission/submission.h"

namespace octet::classroom {
namespace {

/// Returns `parts` along with their direct and indirect prerequisites in `stages`.
std::vector<lab::Part> with_prerequisites(std::vector<lab::Part> parts,
                                          const std::vector<lab::StageFolder>& stages) {
  for (std::size_t i = 0; i < parts.size(); ++i) {
    for (const lab::StageFolder& stage : stages) {
      for (const lab::Part& other : stage.compiled_parts()) {
        const bool is_new = !std::ranges::contains(parts, other.id, &lab::Part::id);
        if (is_new && std::ranges::contains(parts[i].needs, other.id)) parts.push_back(other);
      }
    }
  }
  return parts;
}

/// Returns the folders of the parts that are neither assigned nor prerequisites, in course order.
std::vector<std::string> unassigned_folders(const lab::StageFolder& stage) {
  const std::vector<lab::Part> required = with_prerequisites(stage.parts, {stage});
  std::vector<std::string> folders;
  for (const lab::Part& part : stage.left_out) {
    if (!std::ranges::contains(required, part.id, &lab::Part::id)) folders.push_back(part.folder);
  }
  return folders;
}

bool mentions_folder(const std::string& code, const std::string& folder) {
  // The name has to be a whole component, or "stage2-clocks-rpc/" would count as a mention of rpc.
  return std::ranges::any_of(std::string_view("\"</"),
                             [&](char before) { return code.contains(before + folder + "/"); });
}

}  // namespace

bool is_unassigned(const std::string& folder, const lab::StageFolder& stage) {
  return std::ranges::contains(unassigned_folders(stage), folder);
}

std::string suspected_draft(const std::string& broken_folder, const lab::SolutionFiles& files,
                            const lab::StageFolder& stage) {
  if (is_unassigned(broken_folder, stage) &&
      with_starter_folder(files, broken_folder, stage) != files)
    return broken_folder;

  const std::set<std::string> edited = lab::folders_with_own_code(files, stage);
  std::set<std::string> linked;
  for (const lab::Part& part : stage.parts) linked.insert(part.links.begin(), part.links.end());
  std::string latest;
  for (const std::string& folder : unassigned_folders(stage)) {
    if (edited.contains(folder) && linked.contains(folder)) latest = folder;
  }
  return latest;
}

bool has_unclear_origin(const std::string& broken_folder, const lab::SolutionFiles& files,
                        const lab::StageFolder& stage) {
  return broken_folder.empty() && !suspected_draft(broken_folder, files, stage).empty();
}

lab::SolutionFiles with_starter_folder(lab::SolutionFiles files, const std::string& folder,
                                       const lab::StageFolder& stage) {
  std::erase_if(files, [&](const auto& file) { return file.first.starts_with(folder + "/"); });
  files.merge(lab::with_starter_files({}, stage));
  return files;
}

lab::SolutionFiles without_unused(const lab::SolutionFiles& files, std::set<std::string> unused,
                                  const std::function<std::string(const std::string&)>& folder_of) {
  lab::SolutionFiles relevant;
  for (bool has_grown = true; has_grown;) {
    has_grown = false;
    for (const auto& file : files) {
      if (unused.contains(folder_of(file.first)) || !relevant.insert(file).second) continue;

      const auto is_mentioned = [&](const std::string& folder) {
        return mentions_folder(file.second, folder);
      };
      has_grown |= std::erase_if(unused, is_mentioned) > 0;
    }
  }
  return relevant;
}

lab::SolutionFiles relevant_files(const lab::SolutionFiles& files, const lab::StageFolder& stage) {
  std::set<std::string> unused;
  for (const lab::Part& part : stage.left_out) unused.insert(part.folder);
  for (const lab::Part& part : stage.parts) {
    for (const std::string& linked : part.links) unused.erase(linked);
  }
  return without_unused(files, unused,
                        [](const std::string& file) { return file.substr(0, file.find('/')); });
}

std::vector<std::string> released_code(const lab::Project& project, const lab::StageFolder& stage) {
  std::vector<std::string> code;
  const auto add_folder = [&](const std::filesystem::path& folder) {
    for (const auto& [name, text] : lab::read_sources(folder)) code.push_back(text);
  };
  add_folder(stage.folder / "api");
  for (const lab::Part& part : stage.compiled_parts())
    code.append_range(lab::load_lesson(stage.folder / part.lesson()).code_blocks("cpp"));

  const std::vector<lab::StageFolder> stages = project.stages();
  std::set<std::string> folders;
  for (const lab::Part& part : with_prerequisites(stage.parts, stages))
    folders.insert(part.links.begin(), part.links.end());
  // A solution is released with all that it links, so one that links an assigned part is still
  // secret.
  for (const lab::Part& part : stage.parts) {
    folders.erase(part.folder);
    for (const lab::Part& other : stage.compiled_parts()) {
      if (std::ranges::contains(other.links, part.folder)) folders.erase(other.folder);
    }
  }
  for (const lab::StageFolder& each : stages) {
    for (const std::string& folder : folders) {
      add_folder(each.folder / "reference" / folder);
      add_folder(plain_reference(each) / folder);
    }
  }
  return code;
}

}  // namespace octet::classroom
