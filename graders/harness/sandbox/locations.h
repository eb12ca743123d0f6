#pragma once

/// The paths that depend on where a tree is. They are defined apart from the harness, so that its
/// compiled code can serve any tree (cmake/precompiled).
namespace octet::grading {

/// Stack traces show only the frames in this folder, with paths relative to it.
extern const char* const source_folder;

/// The program that explains a failed run (viewer/explain/).
extern const char* const explainer_program;

}  // namespace octet::grading
