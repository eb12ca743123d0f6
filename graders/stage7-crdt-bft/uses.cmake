# What the tests of a folder link besides their own folder and the files beside this one (cmake/grader.cmake).
tests_use(sets counters)
tests_use(pbft byzantine)
tests_use(hotstuff byzantine)
tests_use(tendermint byzantine)

set(optimized_folders counters sets)
