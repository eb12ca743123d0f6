add_folders(harness)
if(PROJECT_IS_TOP_LEVEL)
  add_folders(catalog attacks)
endif()
