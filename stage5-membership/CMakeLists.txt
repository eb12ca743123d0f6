add_part(5a detectors "Failure detectors" POINTS 12 HOURS 3 SUITES Heartbeats Phi)
add_part(5b swim "SWIM" POINTS 22 HOURS 6 MAIN_PATH HEADLINE USES 5g SUITES Swim
  SAFETY Swim.OldMessagesChangeNothing Swim.AMemberFailsTwice)
add_part(5c snapshots "Snapshots" POINTS 18 HOURS 9 RECOMMENDED NEEDS 4c HAS_FOLDERS USES 5d
  SUITES Snapshots
  SAFETY Snapshots.RandomFaults Snapshots.ACrashWhile* Snapshots.*TwoLeaders* Snapshots.AcknowledgedEntriesStay
         Snapshots.ChunksOutOfOrder Snapshots.ARestartBeginsWithTheSnapshot Snapshots.VotersUseTheLastIncludedEntry)
add_part(5d members "Changing the members" POINTS 16 HOURS 5 NEEDS 5c EXTENDS 5c SUITES Members
  SAFETY Members.RandomFaults Members.OnlyMembersCount Members.*AtATime Members.ChangesBetweenFailovers
         Members.NoChangeWithoutACommit Members.ARestartKnowsTheMembers Members.ATruncatedChangeIsRolledBack
         Members.ASnapshotEndsBeforeAChange)
add_part(5e transactions "Transactions" POINTS 14 HOURS 7 RECOMMENDED SUITES TwoPhase ThreePhase
  SAFETY TwoPhase.ModelCheck TwoPhase.RandomFaults TwoPhase.*SurvivesACrash TwoPhase.InDoubtParticipantsBlock
         TwoPhase.AnUnchangedValueIsLocked TwoPhase.OneVotesNo TwoPhase.NoDirtyReads ThreePhase.RandomCrashes*
         ThreePhase.TheFirstToDecideCrashes)
add_part(5f locks "Locks" POINTS 18 HOURS 4 SUITES Locks Lease Fence
  SAFETY Locks.OneHolderAndAQueue Locks.FencingTokensIncrease Locks.ANewLeaderHasAnotherClock Locks.StaleReleases
         Lease.CountsFromTheRequest Lease.AnswersAreLostAndLate Lease.ALateRetryExtendsNothing Fence.RefusesOldTokens)
add_part(5g lifeguard "Lifeguard" POINTS 5 HOURS 2 CHALLENGE NEEDS 5b EXTENDS 5b SUITES Lifeguard)
add_part(5h shards "Shards" POINTS 10 HOURS 13 NO_QUIZ CHALLENGE NEEDS 4d USES 3b 5c 5i SUITES Groups Moves Controllers
  SAFETY *TakesEffectOnce Groups.NoStaleReads Moves.RandomFaults Moves.AFaultAtEachStep
         Moves.AShardReturnsUnacknowledged Moves.CallsRaceWithTheHandover Moves.*Nothing Moves.RetriesFollowTheShard
         Moves.AnArrivingShardKeepsOtherResults)
add_part(5i cross-shard "Transactions across groups" POINTS 10 HOURS 14 NO_QUIZ CHALLENGE NEEDS 5e 5h EXTENDS 5h
  SUITES Atomic Isolated Resilient
  SAFETY Atomic.* Isolated.NoFracturedReads Isolated.*Write* Isolated.ReadKeysStayLocked Isolated.ALateVote
         Resilient.RandomFaults Resilient.ALongPartition Resilient.AnOldCopyDoesNotVote
         Resilient.LateMessagesChangeNothing)
add_stage(NUMBER 5 NAME membership NODES)

add_app(swim USES 5b)
add_app(backup USES 5c)
add_app(locks USES 5c 5f)
add_app(shards USES 5h)

add_folders(reference/tests)
