// Part 5i: how a shard votes on its piece of a transaction, and keeps others away from these keys
// until the decision.
