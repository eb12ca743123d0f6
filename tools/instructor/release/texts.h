#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/shared/project/project.h"

namespace octet::release {

/// Rewrites a tree's pages and help files for students. This reveals the content between the lines
/// "<!-- students" and "students -->", and removes:
///
/// - content between "<!-- staff -->" and "<!-- /staff -->",
/// - content between "<!-- stage 4 -->" and "<!-- /stage -->", unless that stage is released,
/// - list items and table rows in README.md and the introduction that mention an unreleased stage,
/// - the --reference option from demo commands, unless our solution is released,
/// - example commands that can't work in this tree, along with their output,
/// - links to absent files, keeping the link text and adding a note if the part is left out,
/// - images that no page uses.
///
/// The line "<!-- needs 1c, which this demo runs. -->" becomes a notice if that part is left out.
/// The marker "<!-- left out -->" above the notice tells our tests to skip the commands below it.
void write_for_students(const std::filesystem::path& tree,
                        const std::vector<lab::StageFolder>& stages);

/// True if the tree contains every subcommand, stage, part, test and solution that the `./lab`
/// commands in `line` require.
bool can_run(const std::string& line, const std::filesystem::path& tree,
             const std::vector<lab::StageFolder>& stages);

}  // namespace octet::release
