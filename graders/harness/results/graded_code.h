#pragma once

#include <array>
#include <string>

namespace octet::grading {

/// Identifies the code being graded and how it was built. Reports derive the options of suggested
/// commands from this, to ensure that they run the same code.
struct GradedCode {
  enum class Kind { starter, reference, submission, program, drill };
  static constexpr std::array kind_names = {"starter", "reference", "submission", "program",
                                            "drill"};

  Kind kind = Kind::starter;
  /// The program's command or the submission's folder, quoted for the shell. Empty if whoever reads
  /// the report has the code in their own tree.
  std::string source = {};
  bool on_reference = false;  // uses our solutions to earlier stages
  std::string sanitizer = {};
  bool is_sealed = false;
  bool is_begun = false;  // the student has edited the starter of this stage

  const char* name() const { return kind_names.at(static_cast<std::size_t>(kind)); }

  /// Whether the student is working on this code in the current tree.
  bool is_edited() const { return kind == Kind::starter || kind == Kind::drill; }

  /// Whether the code is in this tree's starter/, reference/ or drill/.
  bool is_in_tree() const { return source.empty(); }
  bool can_be_replayed() const { return is_in_tree() || kind == Kind::program; }
  bool can_add_sanitizer() const {
    return is_in_tree() && kind != Kind::submission && !on_reference && !is_sealed &&
           sanitizer.empty();
  }

  /// Return the options for ./lab play, replay and grade, each with a leading space.
  std::string play_options() const {
    if (kind == Kind::reference || kind == Kind::drill) return std::string(" --") + name();
    if (!is_in_tree()) return std::string(" --") + name() + " " + source;
    return on_reference ? " --on-reference" : "";
  }
  std::string replay_options() const {
    return play_options() + (sanitizer.empty() ? "" : " --sanitizer " + sanitizer);
  }
  std::string grade_options() const { return replay_options() + (is_sealed ? " --sealed" : ""); }
};

}  // namespace octet::grading
