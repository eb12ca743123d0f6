# embed_page(FOLDER): generates embedded_page.cc by substituting a web page for @page@ in FOLDER/page.cc.in. The
# page is FOLDER/page/page.html, with its style sheets and modules inlined.
function(embed_page folder)
  set(inline_page ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/inline-page)
  find_files(files RECURSE ${folder}/page/*.html ${folder}/page/*.css ${folder}/page/*.js)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${inline_page} ${files})

  execute_process(COMMAND bash ${inline_page} ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/page
                  OUTPUT_VARIABLE page COMMAND_ERROR_IS_FATAL ANY)
  configure_file(${folder}/page.cc.in embedded_page.cc @ONLY)
  set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/embedded_page.cc PROPERTIES
    COMPILE_OPTIONS -Wno-overlength-strings
    SKIP_UNITY_BUILD_INCLUSION ON)  # keeps rebuilds fast after editing the page
endfunction()
