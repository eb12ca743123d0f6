// Part 5i: how a shard votes on its subtransaction, and keeps others away from these keys
// until the decision.
