# Finds the default GCC, whose standard library we use with Clang, too. It may be installed outside /usr, where neither
# Clang, the dynamic linker nor the submission jail would look for it.
#
#   gcc_folder    PREFIX/lib/gcc/MACHINE/VERSION
#   gcc_prefix    PREFIX
#   gcc_machine   MACHINE, such as x86_64-linux-gnu
#   gcc_runtime   the folder of libstdc++.so.6
find_program(OCTET_GCC g++ HINTS ENV PATH REQUIRED)

# ask_gcc(VARIABLE OPTION)
function(ask_gcc variable option)
  execute_process(COMMAND ${OCTET_GCC} ${option} OUTPUT_VARIABLE answer OUTPUT_STRIP_TRAILING_WHITESPACE)
  set(${variable} ${answer} PARENT_SCOPE)
endfunction()

ask_gcc(gcc_version -dumpfullversion)
if(NOT gcc_version VERSION_GREATER_EQUAL 16)
  # The leading space keeps CMake from wrapping the text.
  message(FATAL_ERROR " Octet requires GCC 16, but ${OCTET_GCC} has version ${gcc_version}; see docs/learn/setup.md")
endif()
ask_gcc(gcc_machine -dumpmachine)

ask_gcc(libgcc -print-libgcc-file-name)
file(REAL_PATH ${libgcc} libgcc)
cmake_path(GET libgcc PARENT_PATH gcc_folder)
file(REAL_PATH ${gcc_folder}/../../../.. gcc_prefix)

ask_gcc(standard_library -print-file-name=libstdc++.so)
file(REAL_PATH ${standard_library} standard_library)
cmake_path(GET standard_library PARENT_PATH gcc_runtime)
