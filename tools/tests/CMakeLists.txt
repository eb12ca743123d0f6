find_files(tests RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_test.cc)
add_unit_tests(tools_test ${tests} ../student/subcommands/moves.cc ../student/subcommands/warnings.cc
  LIBRARIES octet_lab octet_chaos octet_plan octet_replay octet_source octet_text_table
  PROGRAMS OCTET_LAB=lab_staff)
target_compile_definitions(tools_test PRIVATE OCTET_ROOT="${CMAKE_SOURCE_DIR}" OCTET_BUILD="${CMAKE_BINARY_DIR}"
  OCTET_COMPILER="${CMAKE_CXX_COMPILER}")

# ./lab grade 4 --program.
find_program(PYTHON python3)
set(skip)
if(NOT PYTHON)
  set(skip SKIP "Python is missing: ./lab test program installs it")
endif()
foreach(cases Commands Mistakes Python Etcd)
  set(labels program stage4)
  if(NOT cases STREQUAL Commands)
    list(APPEND labels soak)
  endif()
  add_lab_test(program.${cases} ${skip} LABELS ${labels} BUILDS lab grade_4_program probe_4_program
               COMMAND ${PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/program_test.py ${CMAKE_BINARY_DIR} ${cases})
endforeach()

# ./lab watch in a pseudo-terminal. Only Debian's own Python finds the terminal emulator.
set(python /usr/bin/python3 -B)
add_lab_test(watch.screen COMMAND ${python} tools/tests/watch/screen_test.py $<TARGET_FILE:lab_watch> BUILDS lab_watch
             LABELS watch tools quick)
add_lab_test(watch.sitting COMMAND ${CMAKE_SOURCE_DIR}/tools/maintainer/selftest/in-copy ${python}
             tools/tests/watch/sitting_test.py
             LABELS watch tools PROPERTIES RESOURCE_LOCK copy)

# The build, as her own tools see it.
set(scripts ${CMAKE_CURRENT_SOURCE_DIR}/scripts)
register_test(own-tools.contents COMMAND ${scripts}/build-by-contents LABELS own-tools tools)
register_test(own-tools.damage COMMAND ${scripts}/lab-after-damage LABELS own-tools tools)
add_lab_test(own-tools.cmake COMMAND ${scripts}/plain-cmake LABELS own-tools tools)
add_lab_test(own-tools.clangd COMMAND ${scripts}/clangd-on-starters LABELS own-tools tools)

# The package and the containers. .github/workflows/package.yml tries a real package.
register_test(package.import COMMAND ${scripts}/import-precompiled LABELS package tools)
register_test(package.command COMMAND ${scripts}/octet-command LABELS package tools)
register_test(package.containers COMMAND ${scripts}/container-scripts LABELS package tools)
