#pragma once

#include <filesystem>
#include <vector>

#include "tools/instructor/exam/deck.h"

namespace octet::exam {

/// Reads the exam bugs of `stages[i].parts`. They come from our graders, unless `own` names a
/// folder with PART/exam.yaml and PART/mutants.md. Throws lab::Failure if that folder is missing or
/// has a subfolder for some other part.
std::vector<Question> read_questions(const std::vector<lab::StageFolder>& stages,
                                     const std::filesystem::path& own = {});

}  // namespace octet::exam
