# Feeds codecs of a stage's reference what a fuzzer makes up: the same inputs on every run.
#
# add_fuzzers(CODECS echo/frame_codec kv/resp_codec DEPENDS ../../../api/resp.h)
#
# For PART/CODEC there is CODEC_fuzz.cc, which is linked with reference/PART/CODEC.cc, and the folder
# corpus/CODEC to begin with. SOURCES names other files of the tree that they need, LIBRARIES what they link,
# and DEPENDS the headers that they include. IN names another folder than the reference.
#
# libFuzzer comes with Clang, so these programs are built with it, whatever builds the rest.
function(add_fuzzers)
  cmake_parse_arguments(FUZZ "" "IN" "CODECS;SOURCES;LIBRARIES;DEPENDS" ${ARGN})
  find_fuzzer()
  folder_label(label)

  set(here ${CMAKE_CURRENT_SOURCE_DIR})
  set(reference ${here}/../..)
  if(FUZZ_IN)
    set(reference ${here}/${FUZZ_IN})
  endif()

  list(TRANSFORM FUZZ_LIBRARIES PREPEND -l REGEX "^[^/]")
  list(TRANSFORM FUZZ_DEPENDS PREPEND ${here}/)
  list(APPEND FUZZ_SOURCES runtime/check.cc)  # any codec may assert its invariants
  list(TRANSFORM FUZZ_SOURCES PREPEND ${CMAKE_SOURCE_DIR}/)

  foreach(source ${FUZZ_CODECS})
    cmake_path(GET source FILENAME codec)
    if(NOT FUZZ_LINKS)
      register_test(fuzz.${codec} LABELS fuzz ${label} soak
        SKIP "packages are missing: Clang and its runtime libraries; ./lab doctor lists them")
      continue()
    endif()

    set(fuzzer ${CMAKE_CURRENT_BINARY_DIR}/${codec}_fuzz)
    set(findings ${CMAKE_CURRENT_BINARY_DIR}/${codec}_findings)
    add_custom_command(
      OUTPUT ${fuzzer}
      COMMAND ${FUZZ_CXX} ${fuzz_options} -std=c++23 -O1 -g
              -fno-sanitize-recover=all -I${CMAKE_SOURCE_DIR} -I${reference}
              ${here}/${codec}_fuzz.cc ${reference}/${source}.cc ${FUZZ_SOURCES} ${FUZZ_LIBRARIES}
              -o ${fuzzer}
      DEPENDS ${codec}_fuzz.cc ${reference}/${source}.cc ${reference}/${source}.h ${FUZZ_DEPENDS}
      COMMENT "Building the fuzzer of ${codec}"
      VERBATIM)
    add_custom_target(fuzz_${codec} DEPENDS ${fuzzer})

    register_test(fuzz.${codec} BUILDS fuzz_${codec} LABELS fuzz ${label} soak
      COMMAND ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/run-fuzzer ${fuzzer} ${here}/corpus/${codec} ${findings})
  endforeach()
endfunction()

# Sets FUZZ_CXX and fuzz_options, and FUZZ_LINKS when it has libFuzzer.
macro(find_fuzzer)
  set(fuzz_options -fsanitize=fuzzer,address,undefined --gcc-install-dir=${gcc_folder} -Wl,-rpath,${gcc_runtime})
  find_program(FUZZ_CXX NAMES clang++-22 clang++)
  if(FUZZ_CXX AND NOT DEFINED FUZZ_LINKS)
    execute_process(COMMAND ${FUZZ_CXX} -print-resource-dir OUTPUT_VARIABLE resources OUTPUT_STRIP_TRAILING_WHITESPACE)
    file(GLOB fuzzer_libraries ${resources}/lib/*/libclang_rt.fuzzer*.a)
    if(fuzzer_libraries)
      set(FUZZ_LINKS ON CACHE INTERNAL "FUZZ_CXX has libFuzzer")
    endif()
  endif()
endmacro()
