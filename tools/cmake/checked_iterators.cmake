# check_iterators(OPTIONS): appends an option to this list, with which `*end()` of a map or set stops the program.
#
# libstdc++ has no cheap check for that, so we add one to a copy of its header. The layout of the containers stays the
# same. A library that we do not know stays as it is.
function(check_iterators options)
  file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/checked)  # the jail of a compiler shows it
  set(where PATHS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES} NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH NO_CACHE)
  find_file(tree_header bits/stl_tree.h ${where})
  find_file(config_header bits/c++config.h ${where})
  if(NOT tree_header OR NOT config_header)
    return()
  endif()
  file(READ ${tree_header} tree)
  file(READ ${config_header} config)
  if(NOT tree MATCHES "_S_red = false.*_M_color.*_M_parent" OR NOT config MATCHES "define __GLIBCXX__ ([0-9]+)")
    return()
  endif()
  set(version ${CMAKE_MATCH_1})
  # Without the tag, the linker could choose a grader's copy of the operator, which has no check.
  # With an inlined operator, Clang would merge the checks of a function, and the report could name no line.
  string(REGEX REPLACE "(operator[*>-]+\\(\\) const _GLIBCXX_NOEXCEPT[\n\t ]*{)( return [^\n]*\\(_M_node\\)->_M_valptr)"
    [[__attribute__((__noinline__, __abi_tag__("checked"))) \1 OCTET_EXPECT_ELEMENT(_M_node);\2]] tree "${tree}")
  configure_file(${CMAKE_CURRENT_FUNCTION_LIST_DIR}/headers/stl_tree.h.in checked/bits/stl_tree.h @ONLY)
  set(${options} ${${options}} -isystem${CMAKE_CURRENT_BINARY_DIR}/checked PARENT_SCOPE)
endfunction()
