# Helpers that each folder's tests link, beyond their own and the top-level files (cmake/grader.cmake).
tests_use(common any-log)
tests_use(store octet_history octet_hosted_nodes)
tests_use(reads store)
tests_use(challenges store)
tests_use(multi-paxos challenges paxos)
tests_use(viewstamped challenges)
tests_use(zab challenges)
