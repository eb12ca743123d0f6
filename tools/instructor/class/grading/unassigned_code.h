#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "tools/instructor/class/submissions/attempt.h"
#include "tools/shared/project/project.h"
#include "tools/shared/project/sources.h"

/// Deals with code that belongs to parts outside an assignment. In all functions, `stage` is
/// restricted to the assignment's parts.
namespace octet::classroom {

/// Whether `folder` belongs to a part that is neither assigned nor a prerequisite. For example,
/// 4a's program also links the folder of 4f.
bool is_unassigned(const std::string& folder, const lab::StageFolder& stage);

/// Returns the folder of the draft that most likely caused a compile error in `broken_folder`, or
/// "" if there is no draft. A draft is the student's code in an unassigned folder. If the error
/// lies in none, as is usual for the linker, we suspect the latest part that the assignment links.
std::string suspected_draft(const std::string& broken_folder, const lab::SolutionFiles& files,
                            const lab::StageFolder& stage);

/// True if a compile error lies in no part's folder, although a draft may have caused it.
bool has_unclear_origin(const std::string& broken_folder, const lab::SolutionFiles& files,
                        const lab::StageFolder& stage);

/// Replaces one folder of a solution with the starter's version.
lab::SolutionFiles with_starter_folder(lab::SolutionFiles files, const std::string& folder,
                                       const lab::StageFolder& stage);

/// Drops the files whose `folder_of` is `unused`, unless a remaining file has a path through that
/// folder, as in an #include.
lab::SolutionFiles without_unused(const lab::SolutionFiles& files, std::set<std::string> unused,
                                  const std::function<std::string(const std::string&)>& folder_of);

/// Returns the files that can affect the assignment's score. We drop the folders of other parts,
/// unless its programs link them or a remaining file mentions them.
lab::SolutionFiles relevant_files(const lab::SolutionFiles& files, const lab::StageFolder& stage);

/// Returns the code that students are free to copy, apart from the starter: api/, the examples in
/// the stage's lessons, and our solutions of the parts that the assignment builds on. We can't tell
/// whether the course has released those solutions, so we assume that it has.
std::vector<std::string> released_code(const lab::Project& project, const lab::StageFolder& stage);

}  // namespace octet::classroom
