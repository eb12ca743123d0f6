# The suites that are about the whole tree, or need a browser. cmake/tests.cmake has those of each stage.
# The label format installs the tools for JavaScript, which a plain ./lab test does without.
add_suite(format format --only sources ENV OCTET_NO_INSTALL=1 SUITE quick
          READS *.cc *.h *.js *.mjs *.css *.html *.py *.sh *CMakeLists.txt .clang-format pyproject.toml)
register_test(format.javascript COMMAND ${CMAKE_SOURCE_DIR}/tools/maintainer/check-javascript LABELS format
              READS *.js *.mjs *.css biome.json *jsconfig*.json */check-javascript)
add_suite(docs docs READS * LABELS quick)
add_suite(digests digests READS */starter/* *.digests stage*/CMakeLists.txt LABELS quick)
register_test(build COMMAND true BUILDS all LABELS build PROPERTIES COST 2000)

add_suite(view view BUILDS lab view_example PROPERTIES COST 400 RUN_SERIAL ON
          READS whole-lab docs/pictures/* */lessons/*.js */lessons/*.json */lessons/*.yaml
                */raft_sandbox.h graders/stage4-raft/replication/model.cc)
register_test(book COMMAND ${CMAKE_SOURCE_DIR}/tools/student/book/check-all READS * LABELS book axe
              PROPERTIES COST 200 TIMEOUT 1200)

# The book's sandboxes are compared with the programs of ./lab play.
find_files(play_programs RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/stage*/lessons/*/sandbox.json)
list(TRANSFORM play_programs REPLACE ".*/(([0-9])[a-z])-.*" "grade_\\2_reference.\\1.play")
add_lab_test(sandboxes COMMAND ${CMAKE_SOURCE_DIR}/tools/maintainer/sandboxes/check SHARES ${play_programs}
             READS whole-lab whole-stage-2 whole-stage-3 whole-stage-4 whole-stage-5 whole-stage-6 */sandbox.json
                   tools/maintainer/sandboxes/* tools/student/book/* "stage[2-6]*#structure"
                   "docs/learn/introduction.md#structure"
             LABELS sandboxes axe PROPERTIES COST 900 RUN_SERIAL ON TIMEOUT 3600)

add_suite(plots.8 plots 8 BUILDS plots_8 READS lab_staff */lessons/8[jk]-*.svg LABELS stage8 PROPERTIES COST 100)

# Plain prose can break a release only by quoting a solution, which release_test checks.
set(stages 1 2 3 4 5 6 7 8)
list(TRANSFORM stages PREPEND whole-stage-)
add_lab_test(term COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/term 1 8 SHARES lab_staff LABELS term PROPERTIES COST 1500 RUN_SERIAL ON
             READS whole-lab ${stages} */selftest/finale */selftest/term-extras template/*
                   "stage*#structure" "README.md#structure" "docs/*#structure")

set(class READS whole-lab whole-stage-2 graders/attacks/*)
add_suite(class class SHARES grade_2_judge ${class} PROPERTIES COST 300)
add_suite(attacks attacks BUILDS worker_2_attacks SHARES grade_2_judge ${class} PROPERTIES COST 200)

foreach(id 1a 2a 2c 2d 7a)
  string(SUBSTRING ${id} 0 1 n)
  add_lab_test(slips.${id} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/slips/run ${id} LABELS slips ${id} stage${n}
               READS whole-lab whole-stage-${n} */in-copy */slips/run */slips/plant print_variant */slips/${id}-*
               PROPERTIES COST 200 RUN_SERIAL ON)
endforeach()

foreach(suite designs survivors causes debian)
  add_suite(${suite} ${suite} LABELS manual PROPERTIES RUN_SERIAL ON)
endforeach()

# add_visit(NAME PROGRAM ARGUMENTS... LABELS ...): registers an end-to-end test that drives an application on the
# default ports.
function(add_visit name program)
  set(skip)
  if(NOT TARGET ${program} OR "BROWSER-NOTFOUND" IN_LIST ARGN)
    set(skip SKIP "packages are missing: ./lab test all installs them")
  endif()
  add_lab_test(${name} COMMAND ${program} ${ARGN} BUILDS ${program} ${skip} READS whole-lab
               PROPERTIES COST 300 RUN_SERIAL ON TIMEOUT 900)
endfunction()

find_program(BROWSER NAMES chromium chromium-browser google-chrome PATHS ENV PATH)
add_visit(editor visit_editor ${BROWSER} stage7-crdt-bft/apps/editor/tests/editor.js LABELS editor stage7
          READS whole-stage-7 runtime/http/tests/steps.js)
add_visit(service.dashboard visit_service $<TARGET_FILE:lab> ${BROWSER} stage8-capstone/apps/service/tests/browser/dashboard.js
          BUILDS lab demo_8_service_reference READS whole-stage-8 runtime/http/tests/steps.js LABELS service stage8 axe)
add_visit(service.shards shards_trial READS whole-stage-8 LABELS service stage8)
add_visit(service.pieces pieces_test READS whole-stage-8 LABELS service stage8)
add_visit(service.nights nights_test READS whole-stage-8 LABELS service stage8)
add_visit(service.trace purchase_trace_test READS whole-stage-8 LABELS service stage8)
add_visit(service.availability availability_test READS whole-stage-8 LABELS service stage8)
