# Captures call stacks and resolves them to source lines, both for the graders and for the reporter.
add_library(octet_call_stack STATIC throw_hook.cc call_stack.cc symbolizer.cc)
target_include_directories(octet_call_stack PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(octet_call_stack PRIVATE octet_strict ${CMAKE_DL_LIBS})
target_compile_options(octet_call_stack PRIVATE -g0)  # keeps its own frames out of every stack trace
compile_alone(octet_call_stack)

# Lets a process that runs a solution report its own crash.
add_library(octet_crash_report STATIC channel.cc crash.cc reporter.cc)
target_link_libraries(octet_crash_report PUBLIC octet_runtime PRIVATE octet_call_stack octet_strict)
