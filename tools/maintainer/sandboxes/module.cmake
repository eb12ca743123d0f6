# We compile more than a game needs, and rely on the linker to drop what it can't reach. That includes all calls into the
# graders' harness, which needs Linux. If a model ever depends on such a call, linking fails and names the function.

# add_engine(): the object library `engine`, with everything that the stages have in common.
function(add_engine)
  set(patterns
    runtime/*.cc runtime/codec/*.cc runtime/model_checker/*.cc runtime/support/print_buffer.cc runtime/text/*.cc
    runtime/trace/*.cc runtime/type_erasure/*.cc graders/harness/text.cc graders/catalog/chosen.cc
    viewer/roles.cc viewer/picture/label.cc tools/student/play/*.cc tools/maintainer/sandboxes/*.cc)
  list(TRANSFORM patterns PREPEND ${CMAKE_SOURCE_DIR}/)
  find_files(sources ${patterns})
  list(FILTER sources EXCLUDE REGEX "/play/(main|child)[.]cc$")  # the server and its child process

  add_library(engine OBJECT ${sources})
  group_by_folder(engine ${sources})
endfunction()

# add_sandbox_module(NUMBER 4 NAME raft ...): takes the arguments of add_stage(), and defines the program stage4.
function(add_sandbox_module)
  cmake_parse_arguments(STAGE "NODES;FILES;SOCKETS" "NUMBER;NAME" "LIBRARIES" ${ARGN})
  set(module stage${STAGE_NUMBER})
  set(grader_folder ${CMAKE_SOURCE_DIR}/graders/${module}-${STAGE_NAME})

  read_sandboxes(parts mutants)
  add_models(${module}.models ${grader_folder} ${parts})
  add_switchable_reference(${module}.reference ${grader_folder} PARTS ${parts} MUTANTS ${mutants})

  # Placeholders stand in for the stage's other parts.
  find_files(interface RECURSE ${CMAKE_CURRENT_SOURCE_DIR}/api/solution.h)
  write_stubs("${interface}" ${CMAKE_CURRENT_BINARY_DIR}/stubs)
  add_executable(${module} ${CMAKE_CURRENT_BINARY_DIR}/stubs/absent.cc)
  target_link_libraries(${module} PRIVATE ${module}.reference ${module}.models engine)
  set_target_properties(${module} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/sandboxes)

  # A page that was opened as a file can load a script, but couldn't fetch a separate .wasm file. Above -O1, Emscripten
  # runs passes that conda-forge's Binaryen lacks.
  target_link_options(${module} PRIVATE
    -O1 --no-entry -sASSERTIONS -sSINGLE_FILE -sMODULARIZE -sEXPORT_NAME=createOctet -sENVIRONMENT=web,node
    -sEXPORTED_FUNCTIONS=_open_part,_answer -sEXPORTED_RUNTIME_METHODS=ccall,ENV)
endfunction()

# read_sandboxes(PARTS MUTANTS): finds this stage's parts that have a sandbox, and the mutants behind their switches.
function(read_sandboxes parts_variable mutants_variable)
  set(parts)
  set(mutants)
  find_files(files RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/lessons/*/sandbox.json)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${files})

  foreach(file IN LISTS files)
    string(REGEX MATCH "[0-9][a-z]" id ${file})
    list(APPEND parts ${id})

    file(READ ${file} json)
    string(REGEX MATCHALL "\"mutant\": *[0-9]+" fields "${json}")
    list(TRANSFORM fields REPLACE "[^0-9]" "")
    list(APPEND mutants ${fields})
  endforeach()

  list(REMOVE_DUPLICATES mutants)
  set(${parts_variable} ${parts} PARENT_SCOPE)
  set(${mutants_variable} ${mutants} PARENT_SCOPE)
endfunction()

# add_models(NAME GRADER_FOLDER PARTS...): an object library with the models of these parts and their helpers.
function(add_models name grader_folder)
  set(models)
  foreach(id IN LISTS ARGN)
    read_part(${id} FOLDER)
    list(APPEND models ${grader_folder}/${part_folder}/model.cc)
  endforeach()
  follow_includes(sources ${grader_folder} ${models})

  add_library(${name} OBJECT ${sources})
  group_by_folder(${name} ${sources})
  target_compile_options(${name} PRIVATE -Wno-c++11-narrowing)  # the helpers assume that a std::size_t has 64 bits
endfunction()

# follow_includes(VARIABLE FOLDER SOURCES...): collects these sources, and those in FOLDER whose headers they include,
# directly or not.
function(follow_includes variable folder)
  file(RELATIVE_PATH prefix ${CMAKE_SOURCE_DIR} ${folder})
  set(open ${ARGN})
  set(found)
  while(open)
    list(POP_FRONT open file)
    if(file IN_LIST found OR NOT EXISTS ${file})
      continue()
    endif()
    list(APPEND found ${file})

    file(STRINGS ${file} lines REGEX "^#include \"${prefix}/")
    foreach(line IN LISTS lines)
      string(REGEX REPLACE ".*\"(.*)[.]h\".*" "\\1" stem "${line}")
      list(APPEND open ${CMAKE_SOURCE_DIR}/${stem}.h ${CMAKE_SOURCE_DIR}/${stem}.cc)
    endforeach()
  endwhile()

  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${found})
  list(FILTER found INCLUDE REGEX "[.]cc$")
  list(SORT found)
  set(${variable} ${found} PARENT_SCOPE)
endfunction()

# add_switchable_reference(NAME GRADER_FOLDER PARTS ... MUTANTS ...): an object library with our solutions to these parts,
# in which OCTET_VARIANT can select one of the mutants (docs/maintain/mutants.md).
function(add_switchable_reference name grader_folder)
  cmake_parse_arguments(WANTED "" "" "PARTS;MUTANTS" ${ARGN})
  set(here ${CMAKE_CURRENT_SOURCE_DIR})
  set(schemata ${CMAKE_CURRENT_BINARY_DIR}/schemata)

  find_files(originals RECURSE ${here}/reference/*.cc ${here}/reference/*.h)
  list(FILTER originals EXCLUDE REGEX "/reference/(tests|plain)/")
  string(REPLACE ${here}/reference/ ${schemata}/ copies "${originals}")
  find_files(catalogs ${grader_folder}/*/mutants.md)
  list(JOIN WANTED_MUTANTS , numbers)
  add_custom_command(
    OUTPUT ${copies}
    COMMAND write_schemata --only=${numbers} ${here} ${schemata} ${catalogs}
    DEPENDS write_schemata ${originals} ${catalogs}
    COMMENT "Writing the mutant schemata of ${name}"
    VERBATIM)

  find_files(adapters RECURSE ${here}/api/adapters/*.cc)
  set(sources ${copies} ${adapters})
  remove_unlinked_parts(sources ${WANTED_PARTS})

  add_library(${name} OBJECT ${sources})
  group_by_folder(${name} ${sources})
  target_compile_options(${name} PRIVATE -idirafter${schemata} -w)
endfunction()

# remove_unlinked_parts(VARIABLE PARTS...): keeps only the solutions and adapters that the programs of PARTS link.
function(remove_unlinked_parts variable)
  set(linked)
  foreach(id IN LISTS ARGN)
    linked_folders(folders ${id})
    list(APPEND linked ${folders})
  endforeach()

  get_directory_property(all_parts OCTET_PARTS)
  foreach(id IN LISTS all_parts)
    read_part(${id} FOLDER)
    if(NOT part_folder IN_LIST linked)
      list(FILTER ${variable} EXCLUDE REGEX "/(schemata|api/adapters)/${part_folder}[./]")
    endif()
  endforeach()
  set(${variable} ${${variable}} PARENT_SCOPE)
endfunction()
