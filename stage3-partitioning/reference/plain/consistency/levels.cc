/// Part 3g goes here. Until then, every request uses the configured quorums, whatever its level.
namespace octet::store {}
