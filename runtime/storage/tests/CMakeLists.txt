add_unit_tests(storage_test append_log_test.cc faults_test.cc faulty_folder.cc replace_file_test.cc
  LIBRARIES octet_storage)

# Sends these calls through faulty_folder.cc.
foreach(call write pwrite ftruncate fsync fdatasync rename link)
  target_link_options(storage_test PRIVATE LINKER:--wrap=${call})
endforeach()
