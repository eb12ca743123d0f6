# Extra link dependencies for each folder's tests, beyond the shared files in this folder (cmake/grader.cmake).
tests_use(proxy octet_http)
tests_use(sessions octet_http)
tests_use(observing proxy)
tests_use(box-office octet_trials octet_plot)

set(optimized_folders overload)
