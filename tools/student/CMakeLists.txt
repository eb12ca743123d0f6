# The minimum that lab_grade needs besides its subcommands, kept small because it delays a student's first grade.
add_library(octet_progress STATIC compare/measures.cc plan/offers.cc plan/pace.cc plan/route.cc plan/schedule.cc)
target_link_libraries(octet_progress PUBLIC octet_lab PRIVATE octet_runtime octet_strict)

add_folders(chaos compare drill hints plan play quiz service view watch subcommands)
