# The tests that are about the whole tree, or need a browser. cmake/tests.cmake has those of each stage.
add_suite(format format --only sources SUITE quick)
add_suite(format.scripts format --only "ruff|javascript" LABELS gate)  # Debian lacks their tools
add_suite(docs docs LABELS quick)
add_suite(digests digests LABELS quick)
register_test(build COMMAND true BUILDS all LABELS build)
add_lab_test(latest COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/latest LABELS latest PROPERTIES COST 1000 TIMEOUT 3600)

add_suite(view view BUILDS lab view_example PROPERTIES RESOURCE_LOCK ports)
register_test(book COMMAND ${CMAKE_SOURCE_DIR}/tools/student/book/check-all LABELS book axe PROPERTIES RESOURCE_LOCK book)

# The book's sandboxes are compared with the programs of ./lab play.
find_files(play_programs RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/stage*/lessons/*/sandbox.json)
list(TRANSFORM play_programs REPLACE ".*/(([0-9])[a-z])-.*" "grade_\\2_reference.\\1.play")
add_lab_test(sandboxes COMMAND ${CMAKE_SOURCE_DIR}/tools/maintainer/sandboxes/check BUILDS ${play_programs}
             LABELS sandboxes axe soak PROPERTIES RUN_SERIAL ON TIMEOUT 3600)

add_suite(plots.8 plots 8 BUILDS plots_8 LABELS stage8)

# A page's commands may open a drill, serve the book or run opening night, which has no result on a busy machine.
set(alone PROPERTIES RUN_SERIAL ON TIMEOUT 7200)
add_suite(commands.start commands --only "^(README|docs/learn/start)" ${alone})
add_suite(commands.common commands --only "^(?!README|docs/learn/start|stage)" LABELS soak ${alone})
add_suite(lint.common lint --only "^(?!.*stage[1-8])" LABELS soak PROPERTIES TIMEOUT 7200)
foreach(n RANGE 1 8)
  add_suite(commands.${n} commands ${n} LABELS stage${n} soak ${alone})
  add_suite(lint.${n} lint --only stage${n} LABELS stage${n} soak PROPERTIES TIMEOUT 7200)
endforeach()

add_lab_test(term COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/term 1 8 BUILDS lab_staff LABELS term soak
             PROPERTIES RUN_SERIAL ON TIMEOUT 14400)
add_lab_test(term.extras COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/term-extras LABELS term)
add_suite(class class BUILDS grade_2_judge)
add_suite(attacks attacks BUILDS worker_2_attacks grade_2_judge)

foreach(id 1a 2a 2c 2d 7a)
  string(SUBSTRING ${id} 0 1 n)
  add_lab_test(slips.${id} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/slips/run ${id} LABELS slips ${id} stage${n} soak
               PROPERTIES RESOURCE_LOCK copy)
endforeach()

# add_visit(NAME PROGRAM ARGUMENTS... LABELS ...): registers an end-to-end test that drives an application on the
# default ports.
function(add_visit name program)
  set(skip)
  if(NOT TARGET ${program} OR "BROWSER-NOTFOUND" IN_LIST ARGN)
    set(skip SKIP "packages are missing: ./lab test all installs them")
  endif()
  add_lab_test(${name} COMMAND ${program} ${ARGN} BUILDS ${program} ${skip} PROPERTIES RUN_SERIAL ON)
endfunction()

find_program(BROWSER NAMES chromium chromium-browser google-chrome PATHS ENV PATH)
add_visit(editor visit_editor ${BROWSER} stage7-crdt-bft/apps/editor/tests/editor.js LABELS editor stage7)
add_visit(service.dashboard visit_service $<TARGET_FILE:lab> ${BROWSER} stage8-capstone/apps/service/tests/browser/dashboard.js
          BUILDS lab demo_8_service_reference LABELS service stage8 axe)
add_visit(service.pieces pieces_test LABELS service stage8)
add_visit(service.nights nights_test LABELS service stage8 soak)
add_visit(service.shards shards_trial LABELS service stage8 soak)
add_visit(service.trace purchase_trace_test LABELS service stage8 soak)
add_visit(service.availability availability_test LABELS service stage8 soak)
