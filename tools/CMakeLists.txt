add_subdirectory(chaos)
add_subdirectory(jail)
add_subdirectory(variants)
add_subdirectory(release)
add_subdirectory(replay)
add_subdirectory(source)
add_subdirectory(stubs)
add_subdirectory(view)

# What the verbs share: the tree, its builds, its grades.
add_library(octet_lab STATIC
  plan/pace.cc
  plan/schedule.cc
  project/build.cc
  project/compiler_errors.cc
  project/files.cc
  project/grader_program.cc
  project/grades.cc
  project/link.cc
  project/parallel.cc
  project/parts.cc
  project/project.cc
  project/sealed.cc
  project/signs.cc
  project/submission.cc
  project/submission_compiler.cc
  project/subprocess.cc
  project/terminal.cc)
target_include_directories(octet_lab PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(octet_lab
  PUBLIC CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json
  PRIVATE octet_jailed octet_process octet_runtime octet_strict)

add_library(octet_plan_formats STATIC plan/formats.cc)
target_link_libraries(octet_plan_formats PUBLIC octet_lab PRIVATE octet_runtime octet_strict)

add_subdirectory(class)
add_subdirectory(compare)

# ./lab. Students begin with `grade`, so lab_grade has this verb alone. The verbs of the staff are in
# lab_staff, which lab builds when somebody uses them.
add_library(lab_first OBJECT main.cc verbs/grade.cc verbs/status.cc)
target_link_libraries(lab_first PUBLIC octet_lab PRIVATE octet_strict)
add_executable(lab_grade verbs/grade_alone.cc)
target_link_libraries(lab_grade PRIVATE lab_first octet_strict)
add_library(lab_verbs OBJECT
  verbs/bench.cc
  verbs/chaos.cc
  verbs/check_history.cc
  verbs/cluster.cc
  verbs/compare.cc
  verbs/plan.cc
  verbs/replay.cc
  verbs/run.cc
  verbs/up.cc
  verbs/view.cc
  verbs/verbs.cc)
set_target_properties(lab_verbs PROPERTIES UNITY_BUILD OFF)  # each verb has its options
target_link_libraries(lab_verbs
  PUBLIC octet_lab octet_chaos octet_cluster octet_compare octet_history octet_jailed octet_plan_formats octet_replay
         octet_view
  PRIVATE octet_strict)
add_executable(lab verbs/staff.cc)
target_link_libraries(lab PRIVATE lab_first lab_verbs octet_strict)
add_executable(lab_staff verbs/grade_class.cc verbs/release.cc verbs/test.cc)
set_target_properties(lab_staff PROPERTIES UNITY_BUILD OFF)
target_link_libraries(lab_staff PRIVATE lab_first lab_verbs octet_classroom octet_release octet_testing octet_strict)

add_subdirectory(testing)
add_subdirectory(tests)
