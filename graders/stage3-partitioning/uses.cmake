# Folders and libraries that each part links, besides the files here (cmake/grader.cmake).
tests_use(rebalancing verdicts octet_history)
tests_use(single-leader verdicts)
tests_use(quorums octet_hosted_nodes)
tests_use(repair quorums)
tests_use(consistency repair octet_history)
