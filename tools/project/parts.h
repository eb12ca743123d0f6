#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "tools/project/project.h"
#include "tools/project/submission.h"

/// Which parts have to be compiled, and what they need.
namespace octet::lab {

using Folders = std::set<std::string>;

/// The parts with these ids in which a test can match one of these patterns ("Election.*"). An
/// empty list selects everything. Patterns that all begin with "My." select the student's own
/// tests.
std::vector<Part> select_parts(const StageFolder& stage, const std::vector<std::string>& ids,
                               const std::vector<std::string>& patterns = {});

/// Whether select_parts() has returned the student's own tests. They never come with another part.
bool are_my_tests(const std::vector<Part>& parts);

/// Reads the C++ files in a folder such as starter/, and in the folders below it.
SolutionFiles read_sources(const std::filesystem::path& folder);

/// The folders of a solution that these parts need: their own, those that their declarations name,
/// and those from which any of these includes a header. Some names in the result may be no folders.
Folders solution_folders(const StageFolder& stage, const std::vector<Part>& parts,
                         const SolutionFiles& files);

/// The same for the stage's folder in graders/. The result also names the libraries of GRADED_WITH
/// that these tests include: "octet_history".
Folders grader_folders(const StageFolder& stage, const std::vector<Part>& parts);

/// The text of api/starter.digests if the stage's starter is unchanged: a line for each part.
std::string starter_digests(const StageFolder& stage);

/// The parts whose files in starter/ differ from api/starter.digests, and the parts that extend
/// them. No other part can have a point.
std::vector<Part> started_parts(const StageFolder& stage);

}  // namespace octet::lab
