set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tools)

# The command line and `grade`. Every program includes these, since a student has already built them for her first verdict.
add_library(lab_first OBJECT main.cc advice.cc giving_up.cc grade.cc grade_submission.cc gradescope.cc grading_job.cc
            janitor.cc moves.cc status.cc warnings.cc)
target_link_libraries(lab_first PUBLIC octet_progress PRIVATE octet_runtime octet_source octet_strict)
set_target_properties(lab_first PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
link_program(lab_grade lab_first)

# All subcommands for students.
add_library(lab_subcommands INTERFACE)
target_sources(lab_subcommands INTERFACE $<TARGET_OBJECTS:lab_first>)
target_link_libraries(lab_subcommands INTERFACE lab_first)

# add_subcommand(NAME LIBRARIES...): builds NAME.cc into the program lab_NAME, unless this release leaves the file out.
function(add_subcommand name)
  if(NOT EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${name}.cc)
    return()
  endif()

  set(library subcommand_${name})
  add_library(${library} OBJECT EXCLUDE_FROM_ALL ${name}.cc)
  target_link_libraries(${library} PUBLIC octet_lab octet_runtime ${ARGN} PRIVATE octet_strict)
  link_program(lab_${name} lab_first ${library})
  target_sources(lab_subcommands INTERFACE $<TARGET_OBJECTS:${library}>)
  target_link_libraries(lab_subcommands INTERFACE ${library})
endfunction()

add_subcommand(bench octet_service_pieces)
add_subcommand(certificates octet_cluster)
add_subcommand(chaos octet_chaos octet_net)
add_subcommand(check_history octet_history_view octet_pages)
add_subcommand(cluster octet_cluster)
add_subcommand(compare octet_compare)
add_subcommand(drill octet_drill)
add_subcommand(hint octet_hints)
add_subcommand(hosts octet_hosts)
add_subcommand(plan octet_plan)
add_subcommand(play octet_files octet_fleet octet_pages)
add_subcommand(quiz octet_quiz)
add_subcommand(replay octet_replay)
add_subcommand(run)
add_subcommand(up octet_service_pieces)
add_subcommand(view octet_pages)
add_subcommand(watch octet_watch)
