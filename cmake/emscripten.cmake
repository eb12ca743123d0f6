# The `browser` preset uses the toolchain file of whichever Emscripten is on PATH.
execute_process(COMMAND em-config EMSCRIPTEN_ROOT OUTPUT_VARIABLE emscripten_root OUTPUT_STRIP_TRAILING_WHITESPACE)
if(NOT emscripten_root)
  message(FATAL_ERROR "Emscripten is not on PATH; docs/maintain/sandboxes.md explains how to install it")
endif()
include(${emscripten_root}/cmake/Modules/Platform/Emscripten.cmake)
