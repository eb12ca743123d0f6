add_folders(harness catalog attacks)
