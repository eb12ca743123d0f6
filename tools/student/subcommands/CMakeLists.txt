set(first main.cc grade.cc grade_submission.cc gradescope.cc grading_job.cc status.cc)
add_library(lab_first OBJECT ${first})
target_link_libraries(lab_first PUBLIC octet_progress PRIVATE octet_runtime octet_strict)

find_files(others RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cc)
list(REMOVE_ITEM others ${first} watch.cc staff.cc)
add_library(lab_subcommands OBJECT ${others})
existing(of_nodes octet_cluster octet_history octet_quiz octet_replay octet_view)
target_link_libraries(lab_subcommands
  PUBLIC octet_chaos octet_compare octet_drill octet_hints octet_hosts octet_jailed octet_net octet_plan
         octet_service_pieces ${of_nodes}
  PRIVATE octet_strict)
target_compile_definitions(lab_subcommands PRIVATE OCTET_HAS_VIEW=$<TARGET_EXISTS:octet_view>)
set_target_properties(lab_subcommands PROPERTIES UNITY_BUILD OFF)  # each file defines its own Options
