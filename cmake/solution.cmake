# Compiles a stage's solutions, using the same code generation for starters, references, submissions and mutants.

# add_solution(NAME WHOSE starter EARLIER reference HEADER nodes [SANITIZER address] [BORROWED ...] PARTS ... LIBRARIES ...)
#
# Compiles the parts in the folder WHOSE, and the parts that they use in the folder EARLIER of their stages. The
# parts in BORROWED come from EARLIER as well. Defines:
#
#   NAME.FOLDER  object library: the files of a part, with its adapters
#   NAME.common  object library: the files of api/adapters/ that belong to no part
#   NAME         static library with all of these, for demos and tests
function(add_solution name)
  cmake_parse_arguments(SOLUTION "" "WHOSE;EARLIER;HEADER;SANITIZER" "PARTS;BORROWED;LIBRARIES" ${ARGN})
  include_options(includes ${CMAKE_CURRENT_SOURCE_DIR}/${SOLUTION_WHOSE} ${SOLUTION_EARLIER} ${SOLUTION_PARTS})
  prefer_borrowed_headers(includes ${SOLUTION_BORROWED})

  add_library(${name} STATIC EXCLUDE_FROM_ALL)
  compile_alone(${name})
  target_compile_options(${name} INTERFACE ${includes})
  target_link_libraries(${name} INTERFACE ${SOLUTION_LIBRARIES} $<TARGET_NAME_IF_EXISTS:common_code>)
  set(how HEADER ${SOLUTION_HEADER} SANITIZER ${SOLUTION_SANITIZER} OPTIONS ${includes} LIBRARIES ${SOLUTION_LIBRARIES})

  find_files(common RECURSE ${CMAKE_CURRENT_SOURCE_DIR}/api/adapters/*.cc)
  foreach(id IN LISTS SOLUTION_PARTS)
    read_part(${id} FOLDER OPTIMIZED)
    if(id IN_LIST SOLUTION_BORROWED)
      available_solution(whose ${id} ${SOLUTION_EARLIER})
    else()
      available_solution(whose ${id} ${SOLUTION_WHOSE})
    endif()
    find_sources(sources ${id} ${whose})

    # Each part takes its own adapters, and those that remain belong to no part.
    set(adapters ${common})
    list(FILTER adapters INCLUDE REGEX "/api/adapters/${part_folder}[./]")
    list(REMOVE_ITEM common ${adapters})
    add_solution_folder(${name} ${part_folder} ${whose} ${how} OPTIMIZED ${part_optimized} SOURCES ${sources} ${adapters})
  endforeach()
  add_solution_folder(${name} common reference ${how} SOURCES ${common})

  # The parts of earlier stages that this one uses.
  used_parts(used ${SOLUTION_PARTS})
  foreach(id IN LISTS used)
    read_part(${id} FOLDER)
    available_solution(whose ${id} ${SOLUTION_EARLIER})
    find_sources(sources ${id} ${whose})
    add_solution_folder(${name} ${part_folder} ${whose} ${how} SOURCES ${sources})
  endforeach()
endfunction()

# Student files are compiled separately, while ours use a unity build.
function(add_solution_folder solution folder whose)
  cmake_parse_arguments(FOLDER "" "HEADER;SANITIZER;OPTIMIZED" "OPTIONS;LIBRARIES;SOURCES" ${ARGN})
  if(NOT FOLDER_SOURCES)
    return()  # the part only changes the files of others
  endif()

  set(target ${solution}.${folder})
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${FOLDER_SOURCES})
  target_compile_options(${target} PRIVATE ${FOLDER_OPTIONS})
  target_link_libraries(${target} PRIVATE ${FOLDER_LIBRARIES})
  string(JOIN _ header ${FOLDER_HEADER} ${FOLDER_SANITIZER})
  if(FOLDER_OPTIMIZED AND header STREQUAL sockets)
    set(header sockets_optimized)
  endif()
  use_header(${target} ${header})

  if(whose MATCHES ^reference)
    set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
    target_link_libraries(${target} PRIVATE octet_strict)

    # With Clang's DWARF 5, addr2line attributes the first file of a unity build to the unity file itself.
    target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:Clang>:-fdebug-default-version=4>)
  elseif(whose STREQUAL drill)
    set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
    target_compile_options(${target} PRIVATE -w)  # a warning could give the bug away
  else()
    set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
    target_link_libraries(${target} PRIVATE octet_student)
  endif()

  # By default we omit variable debug info for nodes, since it costs a fifth of the compile time and most of their
  # variables are optimized away.
  if(OCTET_DEBUG OR FOLDER_SANITIZER STREQUAL debug OR NOT (whose MATCHES ^reference OR FOLDER_HEADER STREQUAL nodes))
    target_link_libraries(${target} PRIVATE octet_debuggable)
  endif()

  target_sources(${solution} PRIVATE $<TARGET_OBJECTS:${target}>)
endfunction()

# available_solution(VARIABLE PART WHOSE): selects WHOSE. The full and the plain reference stand in for each other, and
# if the release has neither for this part, we fall back to the student's code.
function(available_solution variable id whose)
  read_part(${id} STAGE FOLDER)
  find_files(found RELATIVE ${part_stage} ${part_stage}/starter/${part_folder} ${part_stage}/reference/${part_folder}
             ${part_stage}/reference/plain/${part_folder})

  if("${found}" STREQUAL starter/${part_folder})
    string(REGEX REPLACE "^reference(/plain)?" starter whose ${whose})
  elseif(found AND whose STREQUAL reference AND NOT reference/${part_folder} IN_LIST found)
    set(whose reference/plain)
  elseif(whose STREQUAL reference/plain AND NOT ${whose}/${part_folder} IN_LIST found)
    set(whose reference)
  endif()
  set(${variable} ${whose} PARENT_SCOPE)
endfunction()

# find_sources(VARIABLE PART WHOSE): the .cc files of a part, in the starter or in the reference.
function(find_sources variable id whose)
  read_part(${id} STAGE FOLDER HAS_FOLDERS)
  set(patterns ${part_stage}/${whose}/${part_folder}/*.cc)
  if(part_has_folders)
    list(APPEND patterns ${part_stage}/${whose}/${part_folder}/*/*.cc)
  endif()
  find_files(sources ${patterns})
  set(${variable} "${sources}" PARENT_SCOPE)
endfunction()

# include_options(VARIABLE FOLDER EARLIER PARTS...): computes the include path for the solution in FOLDER. That folder
# is searched last so that a solution can't shadow runtime or system headers.
function(include_options variable folder earlier)
  set(options -idirafter${folder})
  set(last)  # the starter, whose headers must not hide those of the plain reference

  foreach(id IN LISTS ARGN)
    read_part(${id} STAGE FOLDER HAS_FOLDERS)
    used_parts(part_uses ${id})

    # If the release lacks the full reference of a part, the plain one or the starter provides its headers.
    set(parent ${folder})
    available_solution(whose ${id} reference)
    if(NOT whose STREQUAL reference)
      set(parent ${part_stage}/${whose})
    endif()
    if(whose STREQUAL starter)
      set(last -idirafter${parent})
    elseif(whose STREQUAL reference/plain)
      list(APPEND options -idirafter${parent})
    endif()

    if(part_has_folders)
      list(APPEND options -idirafter${parent}/${part_folder})
    endif()

    foreach(used IN LISTS part_uses)
      read_part(${used} STAGE)
      available_solution(whose ${used} ${earlier})
      list(APPEND options -I${part_stage}/${whose})
    endforeach()
  endforeach()
  set(${variable} ${options} ${last} PARENT_SCOPE)
endfunction()

# prefer_borrowed_headers(VARIABLE PARTS...): puts our headers of these parts at the front of an include path. Adding all
# of reference/ would hide the student's other parts, so each part gets a directory with a link to just its folder.
function(prefer_borrowed_headers variable)
  set(options)
  foreach(id IN LISTS ARGN)
    read_part(${id} STAGE FOLDER HAS_FOLDERS)
    available_solution(whose ${id} reference)

    set(parent ${CMAKE_CURRENT_BINARY_DIR}/borrowed/${whose}/${id})
    file(MAKE_DIRECTORY ${parent})
    file(CREATE_LINK ${part_stage}/${whose}/${part_folder} ${parent}/${part_folder} SYMBOLIC)

    list(APPEND options -idirafter${parent})
    if(part_has_folders)
      list(APPEND options -idirafter${parent}/${part_folder})
    endif()
  endforeach()
  set(${variable} ${options} ${${variable}} PARENT_SCOPE)
endfunction()

# add_schemata_solution(NAME HEADER nodes CATALOGS ... PARTS ... LIBRARIES ...)
#
# An object library: the reference with the variants of these catalogs. The environment variable OCTET_VARIANT chooses
# one (graders/catalog/).
function(add_schemata_solution name)
  cmake_parse_arguments(SCHEMATA "" "HEADER" "CATALOGS;PARTS;LIBRARIES" ${ARGN})
  set(here ${CMAKE_CURRENT_SOURCE_DIR})
  set(schemata ${CMAKE_CURRENT_BINARY_DIR}/schemata/${name})

  # Copy the reference, with the variants written into it.
  find_files(files RECURSE RELATIVE ${here}/reference ${here}/reference/*)
  list(FILTER files EXCLUDE REGEX "^(README.md$|tests/|plain/)")
  list(TRANSFORM files PREPEND ${schemata}/ OUTPUT_VARIABLE sources)
  list(TRANSFORM files PREPEND ${here}/reference/)
  add_custom_command(
    OUTPUT ${sources}
    COMMAND write_schemata ${here} ${schemata} ${SCHEMATA_CATALOGS}
    DEPENDS write_schemata ${files} ${SCHEMATA_CATALOGS}
    COMMENT "Writing the mutant schemata of ${name}"
    VERBATIM)

  # The parts of earlier stages and the adapters are compiled unchanged.
  used_parts(used ${SCHEMATA_PARTS})
  foreach(id IN LISTS used)
    find_sources(earlier ${id} reference)
    list(APPEND sources ${earlier})
  endforeach()
  find_files(adapters RECURSE ${here}/api/adapters/*.cc)

  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${sources} ${adapters})
  group_by_folder(${name} ${sources} ${adapters})
  use_header(${name} ${SCHEMATA_HEADER})
  include_options(includes ${schemata} reference ${SCHEMATA_PARTS})
  target_compile_options(${name} PRIVATE ${includes} -g0 -w)
  target_link_libraries(${name} PUBLIC ${SCHEMATA_LIBRARIES} octet_chosen_variant)
endfunction()

# Starter code has parameters and members that are still unused.
add_library(octet_student INTERFACE)
get_target_property(warnings octet_warnings INTERFACE_COMPILE_OPTIONS)  # they must come before their exceptions
list(FILTER warnings EXCLUDE REGEX -Wno-shadow)  # only unity builds need this
target_compile_options(octet_student INTERFACE ${warnings} -Wno-unused-parameter $<$<CXX_COMPILER_ID:Clang>:-Wno-unused-private-field>)

# These warnings often point to a bug.
target_compile_options(octet_student INTERFACE -Wimplicit-fallthrough -Wtype-limits
  "$<$<CXX_COMPILER_ID:Clang>:-Wconditional-uninitialized;-Wloop-analysis>")

# These keep the student's line in a stack trace. With Clang's DWARF 5, addr2line can't follow an inlined function such as
# map::at() back to its caller, and two calls that are merged into one have no line at all.
if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
  target_compile_options(octet_student INTERFACE -fdebug-default-version=4 "SHELL:-mllvm -enable-tail-merge=false")
endif()

# These options let Clang report which of the jail's resource limits was exceeded.
target_compile_options(octet_student INTERFACE "$<$<CXX_COMPILER_ID:Clang>:-fno-integrated-cc1;-fno-crash-diagnostics>")

# Without -fstandalone-debug, gdb cannot print a std::string.
add_library(octet_debuggable INTERFACE)
target_compile_options(octet_debuggable INTERFACE $<$<CONFIG:Debug>:-g2> $<$<CXX_COMPILER_ID:Clang>:-fstandalone-debug>)
