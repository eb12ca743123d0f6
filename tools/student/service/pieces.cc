#include "tools/student/service/pieces.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "tools/shared/building/build.h"
#include "tools/shared/console/errors.h"
#include "tools/shared/project/parts.h"

namespace octet::lab {
namespace {

/// A program that stage8-capstone/apps/service/stages/CMakeLists.txt declares.
struct ServicePiece {
  std::string name;
  const char* variable;
  int stage = 0;
  std::vector<std::string> parts;
};

std::vector<ServicePiece> service_pieces() {
  return {{"collector", "OCTET_COLLECTOR", 1, {"1a"}},
          {"membership", "OCTET_MEMBERSHIP", 5, {"5b"}},
          {"books", "OCTET_BOOKS", 6, {"6a", "6b"}},
          {"audience", "OCTET_AUDIENCE", 7, {"7a", "7b"}}};
}

/// Returns the program's path, or an empty string after explaining that it doesn't compile.
std::string build_piece(const Project& project, const ServicePiece& piece, SolutionKind kind,
                        const std::string& preset) try {
  BuildRequest request = solution_request(project.stage(std::to_string(piece.stage)), kind);
  request.preset = preset;
  request.target = fmt::format("piece_{}_{}", piece.name, name_of(kind));

  build(project, request);
  return build_folder(project, preset) / project.stage("8").folder.filename() / request.target;
} catch (const DoesNotCompile& error) {
  fmt::print(stderr, "continuing without stage {}, because {}\n", piece.stage, error.what());
  return "";
}

}  // namespace

SolutionKind solution_for_service(const Project& project, const std::vector<std::string>& parts,
                                  bool wants_ours) {
  const auto is_released = [&](const std::string& part) { return has_reference(project, part); };
  return wants_ours && std::ranges::all_of(parts, is_released) ? SolutionKind::reference
                                                               : SolutionKind::starter;
}

bool has_begun(const Project& project, const std::vector<std::string>& parts) {
  return std::ranges::all_of(parts, [&](const std::string& part) {
    return std::ranges::contains(edited_parts(project.stage(part.substr(0, 1))), part, &Part::id);
  });
}

std::vector<int> provide_pieces(const Project& project, bool wants_ours,
                                const std::string& preset) {
  // Without the service's packages, CMake declares none of its programs.
  install_packages(project, {project.stage("8").folder / "apps/service/packages.txt"});

  const std::vector<StageFolder> stages = project.stages();
  std::vector<int> borrowed;

  for (const ServicePiece& piece : service_pieces()) {
    unsetenv(piece.variable);
    if (!std::ranges::contains(stages, piece.stage, &StageFolder::number)) continue;

    const SolutionKind kind = solution_for_service(project, piece.parts, wants_ours);
    if (kind == SolutionKind::starter && !has_begun(project, piece.parts)) continue;

    const std::string program = build_piece(project, piece, kind, preset);
    if (program.empty()) continue;
    setenv(piece.variable, program.c_str(), /*replace=*/1);
    if (kind == SolutionKind::reference) borrowed.push_back(piece.stage);
  }
  return borrowed;
}

}  // namespace octet::lab
