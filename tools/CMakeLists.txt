import_library(Cmark::cmark cmark-gfm.h cmark-gfm)
import_library(Magic::magic magic.h magic)
import_library(Yaml::yaml yaml-cpp/yaml.h yaml-cpp)

# link_like_grader(NAME GRADER MAIN): a program beside GRADER, with the same tests and solution but the main() of a tool.
function(link_like_grader name grader main)
  get_target_property(libraries ${grader} LINK_LIBRARIES)
  get_target_property(folder ${grader} BINARY_DIR)
  link_program(${name} ${libraries} MAIN ${main})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${folder})
endfunction()

# Each layer may include and link only the layers before it (README.md).
add_folders(shared student instructor/class instructor/exam instructor/release maintainer/variants maintainer/puzzles
            maintainer/causes maintainer/selftest maintainer/diagrams maintainer/sandboxes tests)

option(OCTET_PACKAGE "Declare the Debian package, for tools/package/build" OFF)
if(OCTET_PACKAGE)
  add_subdirectory(package)
endif()

# Besides the program of each subcommand (student/subcommands/), there are two that combine them. Our tests use `lab`,
# which has all of the students' subcommands, and lab_staff adds those of the staff.
link_program(lab lab_subcommands)
set_target_properties(lab lab_grade PROPERTIES EXCLUDE_FROM_ALL OFF)
if(TARGET octet_selftest)
  add_executable(lab_staff instructor/class/grade_class.cc instructor/release/release.cc maintainer/selftest/test.cc)
  target_link_libraries(lab_staff PRIVATE lab_subcommands octet_classroom octet_exam octet_selftest octet_strict)
  set_target_properties(lab_staff PROPERTIES UNITY_BUILD OFF)
endif()
