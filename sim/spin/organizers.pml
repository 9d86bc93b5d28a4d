/*
 * The organizer's machines, and the steps that no merge can undo, up to protocol 6 (protocol.md, sections 5 and 10).
 * test/sim/spin.long.test.ts checks it.
 *
 * A log is a set of facts. The laptop and the standby each append to their own, and a contestant's node only follows.
 * Machines meet in any order and after any delay, which covers every partition. One of four things can happen to the
 * organizer: nothing, the removal of the standby, a new laptop that continues an old backup (with or without a
 * standby), or a backup that is continued while the laptop runs on. That successor has the standby's number.
 *
 * A merge loses things: after the final tests it refuses an extension, and after the finalization everything.
 * The promise is that no fact is lost that had been accepted before such a step, unless a person confirmed the step.
 *
 * Broken variants: -DNO_GUARD (a machine acts on its own log), -DNO_MARK (a restored machine believes its log),
 * -DNO_REMOVAL (a removed machine's branch counts like any other), -DNO_FULLER (of two final branches either can win)
 * and -DNO_KEEPING (a node may give up on the facts that it dropped). -DWATCHED=FACT checks the promise for one fact.
 * With -DSTANDBY_VOUCHES a standby confirms a backup, and with -DSUCCESSOR_WINS a replaced laptop's branch loses.
 */
#define LAPTOP 0
#define STANDBY 1
#define NODE 2

#define LAPTOP_ROOM 1 /* a submission in the laptop's room */
#define STANDBY_ROOM 2
#define EXTENSION 4
#define FINAL_TESTS 8
#define FINALIZED 16
#define REMOVAL 32
#define UNAUTHORIZED 64 /* a command that the standby gave after its removal */
#define TAKEOVER 128
#define SUBMISSIONS (LAPTOP_ROOM | STANDBY_ROOM)
#ifndef WATCHED
#define WATCHED (SUBMISSIONS | EXTENSION)
#endif

mtype = { running, plannedEnd, extendedEnd, calm, removing, restoring, superseding };
mtype time = running, story;

byte logs[3], unlogged[3], backup;
byte accepted; /* what someone was told is done */
byte promised; /* the part of it that must count in the end */
bool hasActed; /* some machine has taken an irreversible step */
bool hasStandby, isRestored, mayBeBehind[2];

#define HAS(set, facts) (((set) & (facts)) != 0)
#define EXISTS(i) ((i) != STANDBY || hasStandby)
#define IS_SAGE(i) (((i) == LAPTOP && !HAS(logs[i], TAKEOVER)) || \
  ((i) == STANDBY && EXISTS(i) && !HAS(logs[i], REMOVAL)))
#define IS_OVER(i) (time == extendedEnd || (time == plannedEnd && !HAS(logs[i], EXTENSION)))
#define COUNT(i) (HAS(logs[i], LAPTOP_ROOM) + HAS(logs[i], STANDBY_ROOM))

/* The guard. Every other machine of the organizer has just reported this log, and has nothing left to add. */
#define HAS_HEARD_ALL(i) (!hasStandby || story == superseding || HAS(logs[i], REMOVAL) || \
  (logs[1 - (i)] == logs[i] && unlogged[1 - (i)] == 0))
#ifdef NO_GUARD
#define IS_CERTAIN(i) true
#else
#define IS_CERTAIN(i) (HAS_HEARD_ALL(i) && unlogged[i] == 0 && !mayBeBehind[i])
#endif

inline accept(i, fact) {
  logs[i] = logs[i] | fact;
  accepted = accepted | fact;
  /* No guard waits for a removed machine, so nothing is promised for its room. Nor do a laptop and its successor wait
     for each other, so their story promises only that final results stand. */
  if
  :: !hasActed && story != superseding && !(i == STANDBY && HAS(accepted, REMOVAL)) -> promised = promised | fact
  :: else
  fi
}

inline irreversible(i, step) {
  if
  :: i == STANDBY && HAS(accepted, REMOVAL) -> logs[i] = logs[i] | UNAUTHORIZED
  :: else ->
    hasActed = true;
    if
    :: IS_CERTAIN(i)
    :: else -> promised = promised & logs[i] /* A person was told what could be lost, and has confirmed. */
    fi
  fi;
  logs[i] = logs[i] | step
}

/* Whether the branch of j may prevail over that of i. Where the rule goes by recoveries and terms, either may. */
#ifdef NO_REMOVAL
#define RANK_BY_AUTHORITY(i) 0
#define REFUSED 0
#else
#define RANK_BY_AUTHORITY(i) (8 * HAS(logs[i], REMOVAL))
#define REFUSED UNAUTHORIZED
#endif
#ifdef NO_FULLER
#define RANK_BY_FINALITY(i) HAS(logs[i], FINALIZED)
#else
#define RANK_BY_FINALITY(i) (HAS(logs[i], FINALIZED) * (1 + COUNT(i)))
#endif
#define RANK(i) (RANK_BY_AUTHORITY(i) + RANK_BY_FINALITY(i))
#ifdef SUCCESSOR_WINS
#define STAYS_FINAL(i, j) false
#else
#define STAYS_FINAL(i, j) (HAS(logs[i], FINALIZED) && COUNT(i) >= COUNT(j))
#endif
#define YIELDS(i, j) (HAS(logs[j] & ~logs[i], TAKEOVER) && !STAYS_FINAL(i, j))
#define MAY_FOLLOW(i, j) (EXISTS(i) && EXISTS(j) && HAS(logs[j], ~logs[i]) && \
  (YIELDS(i, j) || (!YIELDS(j, i) && RANK(j) >= RANK(i))))

inline follow(i, j) {
  assert(!HAS(logs[i] & logs[j], FINALIZED) || HAS(logs[j], REMOVAL) || COUNT(j) >= COUNT(i));
  /* Only a removal, or a contest that has moved to the successor, undoes a finalization. */
  assert(!HAS(logs[i], FINALIZED) || HAS(logs[j], FINALIZED | REMOVAL) || COUNT(j) > COUNT(i));
  /* A sage starts the final tests again, and no merge brings a finalization. */
  unlogged[i] = (unlogged[i] | logs[i]) & ~logs[j] & ~(FINAL_TESTS | FINALIZED);
  logs[i] = logs[j]
}

/* A node keeps a fact until its own log has taken or refused it. */
#define MAY_MERGE(i, sage) (unlogged[i] != 0 && IS_SAGE(sage) && logs[i] == logs[sage])

inline merge(i, sage) {
  if
  :: HAS(logs[sage], FINALIZED) -> logs[sage] = logs[sage] | (unlogged[i] & (REMOVAL | TAKEOVER))
  :: !HAS(logs[sage], FINALIZED) && HAS(logs[sage], FINAL_TESTS) ->
    logs[sage] = logs[sage] | (unlogged[i] & ~(REFUSED | EXTENSION))
  :: else -> logs[sage] = logs[sage] | (unlogged[i] & ~REFUSED)
  fi;
  logs[i] = logs[sage];
  unlogged[i] = 0
}

#define SAGE(i, room) \
  :: atomic { IS_SAGE(i) && !IS_OVER(i) && !HAS(accepted, room) -> accept(i, room) } \
  :: atomic { IS_SAGE(i) && IS_OVER(i) && !HAS(logs[i], FINAL_TESTS) -> irreversible(i, FINAL_TESTS) } \
  :: atomic { IS_SAGE(i) && HAS(logs[i], FINAL_TESTS) && !HAS(logs[i], FINALIZED) -> irreversible(i, FINALIZED) }
#define MEET(i, j) \
  :: atomic { MAY_FOLLOW(i, j) -> follow(i, j) } \
  :: atomic { MAY_FOLLOW(j, i) -> follow(j, i) }
#define CONFIRM(i, witness) \
  :: atomic { mayBeBehind[i] && EXISTS(witness) && logs[witness] == logs[i] && unlogged[witness] == 0 -> \
       mayBeBehind[i] = false }
#define OFFER(i) \
  :: atomic { MAY_MERGE(i, LAPTOP) -> merge(i, LAPTOP) } \
  :: atomic { MAY_MERGE(i, STANDBY) -> merge(i, STANDBY) }

#define IS_SETTLED (HAS(logs[LAPTOP], FINALIZED) && logs[NODE] == logs[LAPTOP] && \
  (!EXISTS(STANDBY) || logs[STANDBY] == logs[LAPTOP]) && (unlogged[LAPTOP] | unlogged[STANDBY] | unlogged[NODE]) == 0)
#define KNOWN (logs[LAPTOP] | logs[STANDBY] | logs[NODE] | unlogged[LAPTOP] | unlogged[STANDBY] | unlogged[NODE])

init {
#ifdef STORY
  story = STORY;
#else
  if :: story = calm :: story = removing :: story = restoring :: story = superseding fi;
#endif
  hasStandby = story == calm || story == removing;
  do
  SAGE(LAPTOP, LAPTOP_ROOM) SAGE(STANDBY, STANDBY_ROOM)
  MEET(LAPTOP, STANDBY) MEET(LAPTOP, NODE) MEET(STANDBY, NODE)
  OFFER(LAPTOP) OFFER(STANDBY) OFFER(NODE)
  :: atomic { time == running -> time = plannedEnd }
  :: atomic { time == plannedEnd -> time = extendedEnd }
  :: atomic { time == running && IS_SAGE(LAPTOP) && !HAS(accepted, EXTENSION) -> accept(LAPTOP, EXTENSION) }
  /* Removing a machine is a person's decision not to wait for what only that machine has. */
  :: atomic { story == removing && !hasActed && !HAS(accepted, REMOVAL) ->
       promised = promised & (logs[LAPTOP] | unlogged[LAPTOP]); accept(LAPTOP, REMOVAL) }
  :: atomic { story == restoring && !isRestored && backup != logs[LAPTOP] -> backup = logs[LAPTOP] }
  /* What only the old laptop had is gone with it. */
  :: atomic { story == restoring && !isRestored ->
       isRestored = true; logs[LAPTOP] = backup; unlogged[LAPTOP] = 0; promised = promised & KNOWN;
       /* A standby that has been off since the backup may be started too. */
       if :: hasStandby = true; logs[STANDBY] = backup :: skip fi;
       backup = 0;
#ifndef NO_MARK
       mayBeBehind[LAPTOP] = true; mayBeBehind[STANDBY] = hasStandby
#endif
     }
  :: atomic { story == superseding && !hasStandby ->
       hasStandby = true; logs[STANDBY] = TAKEOVER; mayBeBehind[STANDBY] = true }
  CONFIRM(LAPTOP, NODE) CONFIRM(STANDBY, NODE)
#ifdef STANDBY_VOUCHES
  CONFIRM(LAPTOP, STANDBY)
#endif
#ifdef NO_KEEPING
  :: atomic { unlogged[NODE] != 0 -> unlogged[NODE] = 0 }
#endif
  :: IS_SETTLED -> break
  od;
  assert(!HAS(promised & WATCHED, ~logs[LAPTOP]));
  assert(!HAS(logs[LAPTOP], UNAUTHORIZED))
}
