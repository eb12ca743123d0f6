# check_iterators(OPTIONS): appends a compiler option that makes dereferencing end() of a map or set a fatal error.
#
# Since libstdc++ has no cheap check for this, we patch a copy of the header without changing the container layout.
# Unrecognized standard libraries are left unchecked.
function(check_iterators options)
  file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/checked)  # exposed in the compiler's jail
  set(where PATHS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES} NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH NO_CACHE)
  find_file(tree_header bits/stl_tree.h ${where})
  find_file(config_header bits/c++config.h ${where})
  set(tree "")
  set(config "")
  if(tree_header AND config_header)
    file(READ ${tree_header} tree)
    file(READ ${config_header} config)
  endif()
  string(REGEX MATCH "define __GLIBCXX__ ([0-9]+)" version "${config}")
  set(version ${CMAKE_MATCH_1})
  # The ABI tag prevents the linker from choosing the grader's unchecked copy of the operator. We disable inlining
  # because Clang would merge a function's checks and lose their line numbers.
  string(REGEX REPLACE "(operator[*>-]+\\(\\) const _GLIBCXX_NOEXCEPT[\n\t ]*{)( return [^\n]*\\(_M_node\\)->_M_valptr)"
    [[__attribute__((__noinline__, __abi_tag__("checked"))) \1 OCTET_EXPECT_ELEMENT(_M_node);\2]] tree "${tree}")
  if(NOT version OR NOT tree MATCHES "_S_red = false.*_M_color.*_M_parent" OR NOT tree MATCHES OCTET_EXPECT_ELEMENT)
    # The leading space keeps CMake from wrapping the text, of which ./lab shows only one line.
    message(WARNING " unchecked iterators: the check does not fit this standard library. "
                    "So `*end()` of a map or set may pass a test here, and fail it on another machine.")
    return()
  endif()
  configure_file(${CMAKE_CURRENT_FUNCTION_LIST_DIR}/headers/stl_tree.h.in checked/bits/stl_tree.h @ONLY)
  set(${options} ${${options}} -isystem${CMAKE_CURRENT_BINARY_DIR}/checked PARENT_SCOPE)
endfunction()
