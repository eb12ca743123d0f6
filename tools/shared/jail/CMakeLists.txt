import_library(Seccomp::seccomp seccomp.h libseccomp.a seccomp)

# The jail launcher runs twice per jail, and static linking halves the startup time.
add_executable(octet_jail
  entrance.cc guard.cc jail.cc landlock.cc main.cc permissions.cc syscall_filter.cc stream.cc isolation.cc)
target_link_libraries(octet_jail
  PRIVATE octet_process octet_strict CLI11::CLI11 Seccomp::seccomp)
if(SECCOMP_LIBRARY MATCHES "[.]a$")
  target_link_options(octet_jail PRIVATE -static)
endif()
target_compile_definitions(octet_jail PRIVATE OCTET_CONDA="${CMAKE_SOURCE_DIR}/.conda"
  OCTET_GCC_PREFIX="${gcc_prefix}" OCTET_GCC_MACHINE="${gcc_machine}")
compile_alone(octet_jail)

# Library for running commands in a jail. Users must also depend on octet_jail.
add_library(octet_jailed STATIC jail.cc)
target_link_libraries(octet_jailed PRIVATE octet_process octet_strict)
foreach(target octet_jail octet_jailed)
  target_compile_definitions(${target} PRIVATE OCTET_JAIL="$<TARGET_FILE:octet_jail>")
endforeach()

add_unit_tests(jail_test tests/jail_test.cc LIBRARIES octet_jailed octet_process PROGRAMS AS_MACHINE=as_machine)
if(TARGET jail_test)
  add_dependencies(jail_test octet_jail)
  add_executable(as_machine tests/as_machine.cc)
  target_link_libraries(as_machine PRIVATE octet_strict Seccomp::seccomp)
  compile_alone(as_machine)
endif()
