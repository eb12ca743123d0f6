# Helpers that each part's tests link in addition to their own and the stage's shared files (cmake/grader.cmake).
tests_use(causal ordering)
