# Helpers that tests link in addition to their own folder and this one (cmake/grader.cmake).
tests_use(snapshots grader4.common.helpers grader4.any-log.helpers)
tests_use(members snapshots)
tests_use(lifeguard swim)
tests_use(shards octet_history)
tests_use(cross-shard shards)
