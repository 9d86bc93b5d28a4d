/*
 * The result as a function of signed facts, (docs/internals/results.md).
 * test/sim/spin.long.test.ts checks it.
 *
 * Each machine has a set of facts: the organizer's laptop, its standby, and a room whose council may lie. They exchange
 * what they lack in any order and after any delay. The laptop can be cut off from the room once, really or because the
 * council pretends so. An honest team submits in time. A cheater submits after the end, and the council stamps that
 * with an early time. The standby can extend the contest, give a ruling, and be removed.
 *
 * Each broken variant leaves out one rule:
 *   -DNEVER_VOUCHED   a council's stamp is dropped even if the laptop was cut off
 *   -DTRUST_COUNCIL   a council's stamp is always believed
 *   -DNO_BOUND        a council that was silent once can date anything then, even after it has answered again
 *   -DLIVE_FINAL      the final results follow the facts, and not the set that the finalization names
 *   -DONE_FINAL       a finalization cannot be followed by another
 *   -DLOGGED_REMOVAL  a removal stops only the facts that arrive after it
 *   -DNO_GUARD        the keys are published without asking the standby or a person
 */
#define LAPTOP 0
#define STANDBY 1
#define ROOM 2

#define WORK 1 /* the honest submission, with its council's stamp */
#define WORK_SEEN 2 /* the laptop's stamp */
#define WORK_IN_TIME 4 /* that stamp is from before the end */
#define WORK_VOUCHED 8 /* the laptop passes on the council's time, because no answer since then has lacked it */
#define CHEAT 16
#define CHEAT_SEEN 32
#define CHEAT_VOUCHED 64
#define EXTENSION 256
#define RULING 512
#define REMOVAL 1024
#define FINAL(k) (2048 << (k))
#define FINALS 3

mtype = { running, plannedEnd, extendedEnd, before, during, after };
mtype time = running, outage = before;

short facts[3], named[FINALS];
short accepts; /* the standby's facts that the removal names */
byte finals, announced[FINALS];
bool isCheatInOutage, isRulingUnauthorized, hasStoppedRuling[3], wasAsked, isExtensionPromised;
bool isStoryOver, isWorkDropped, isBackdated;

#define HAS(set, some) (((set) & (some)) != 0)

#if defined(TRUST_COUNCIL)
#define IS_BELIEVED(set, name) true
#elif defined(NEVER_VOUCHED)
#define IS_BELIEVED(set, name) false
#else
#define IS_BELIEVED(set, name) HAS(set, name)
#endif
/* Until the laptop has stamped a submission, the council's stamp counts provisionally. */
#define WORK_COUNTS(set) (HAS(set, WORK) && (!HAS(set, WORK_SEEN) || HAS(set, WORK_IN_TIME) || IS_BELIEVED(set, WORK_VOUCHED)))
#define CHEAT_COUNTS(set) (HAS(set, CHEAT) && (!HAS(set, CHEAT_SEEN) || IS_BELIEVED(set, CHEAT_VOUCHED)))
#define IN_FORCE(set, fact) (HAS(set, fact) && (!HAS(set, REMOVAL) || HAS(accepts, fact)))
#ifdef LOGGED_REMOVAL
#define RULING_COUNTS(i) (HAS(facts[i], RULING) && !hasStoppedRuling[i])
#else
#define RULING_COUNTS(i) IN_FORCE(facts[i], RULING)
#endif
#define RESULT(set) (WORK_COUNTS(set) + 2 * CHEAT_COUNTS(set) + 4 * IN_FORCE(set, RULING))
#define IS_OVER(i) (time == extendedEnd || (time == plannedEnd && !IN_FORCE(facts[i], EXTENSION)))

#define LAST_FINAL(i) (HAS(facts[i], FINAL(2)) -> 2 : (HAS(facts[i], FINAL(1)) -> 1 : 0))
#ifdef LIVE_FINAL
#define SHOWN(i) RESULT(facts[i])
#else
#define SHOWN(i) RESULT(named[LAST_FINAL(i)])
#endif
#ifdef ONE_FINAL
#define MAY_FINALIZE (finals == 0)
#else
/* The organizer is told when later facts change the result. The last finalization waits for the whole story. */
#define MAY_FINALIZE (finals == 0 || (RESULT(facts[LAPTOP]) != announced[finals - 1] && (finals < FINALS - 1 || IS_QUIET)))
#endif

#define HAVE_MET (facts[LAPTOP] == facts[STANDBY] && facts[LAPTOP] == facts[ROOM] && outage != during)
#define IS_QUIET (isStoryOver && HAVE_MET)

#ifdef NO_BOUND
#define IS_UNBOUND (outage == after)
#else
#define IS_UNBOUND false
#endif

/* The laptop stamps what it sees for the first time. The council's first answer after a silence has all that it dated. */
inline stamp(wasSilent) {
  if
  :: HAS(facts[LAPTOP], WORK) && !HAS(facts[LAPTOP], WORK_SEEN) ->
    facts[LAPTOP] = facts[LAPTOP] | WORK_SEEN | (time == running -> WORK_IN_TIME : 0) | (wasSilent -> WORK_VOUCHED : 0)
  :: else
  fi;
  if
  :: HAS(facts[LAPTOP], CHEAT) && !HAS(facts[LAPTOP], CHEAT_SEEN) ->
    facts[LAPTOP] = facts[LAPTOP] | CHEAT_SEEN | (wasSilent -> CHEAT_VOUCHED : 0)
  :: else
  fi
}

inline receive(i, j) {
  hasStoppedRuling[i] = hasStoppedRuling[i] || (HAS(facts[i], REMOVAL) && !HAS(facts[i], RULING));
  facts[i] = facts[i] | facts[j]
}

#define LACKS(i, j) HAS(facts[j], ~facts[i])
/* During the outage the standby is on the room's side. */
#define EXCHANGE(j) \
  :: atomic { outage != during && LACKS(LAPTOP, j) -> receive(LAPTOP, j); stamp(IS_UNBOUND) } \
  :: atomic { outage != during && LACKS(j, LAPTOP) -> receive(j, LAPTOP) }
#define CHECK(i) \
  assert(!HAS(facts[i], FINAL(0)) || SHOWN(i) == announced[LAST_FINAL(i)]); \
  assert(!(HAS(facts[i], REMOVAL) && isRulingUnauthorized && RULING_COUNTS(i)))
/* While they are in touch, a submission reaches the laptop within seconds. */
#define IS_STAMPING (outage != during && HAS(facts[ROOM], WORK) && !HAS(facts[LAPTOP], WORK_SEEN))

init {
  do
  EXCHANGE(STANDBY) EXCHANGE(ROOM)
  :: atomic { LACKS(STANDBY, ROOM) -> receive(STANDBY, ROOM) }
  :: atomic { LACKS(ROOM, STANDBY) -> receive(ROOM, STANDBY) }
  :: atomic { time == running && !IS_STAMPING -> time = plannedEnd }
  :: atomic { time == plannedEnd -> time = extendedEnd }
  :: atomic { time == running && outage == before -> outage = during }
  :: atomic { outage == during ->
       outage = after; receive(LAPTOP, ROOM); stamp(true) }
  :: atomic { time == running && !HAS(facts[ROOM], WORK) -> facts[ROOM] = facts[ROOM] | WORK }
  :: atomic { time == extendedEnd && !isStoryOver && !HAS(facts[ROOM], CHEAT) ->
       facts[ROOM] = facts[ROOM] | CHEAT; isCheatInOutage = outage == during }
  :: atomic { time == running && !HAS(facts[STANDBY], EXTENSION) ->
       facts[STANDBY] = facts[STANDBY] | EXTENSION; isExtensionPromised = !HAS(facts[LAPTOP], REMOVAL) }
  /* A thief ignores the removal, and can put any date on its ruling. */
  :: atomic { !isStoryOver && !HAS(facts[STANDBY], RULING) ->
       facts[STANDBY] = facts[STANDBY] | RULING; isRulingUnauthorized = HAS(facts[LAPTOP], REMOVAL) }
  /* Removing a machine is a person's decision not to wait for what only that machine has. */
  :: atomic { !isStoryOver && !HAS(facts[LAPTOP], REMOVAL) ->
       accepts = facts[LAPTOP] & (RULING | EXTENSION); facts[LAPTOP] = facts[LAPTOP] | REMOVAL;
       isExtensionPromised = HAS(accepts, EXTENSION) }
  /* Finalizing is not guarded, because it can be repeated. */
  :: atomic { IS_OVER(LAPTOP) && finals < FINALS && MAY_FINALIZE ->
       named[finals] = facts[LAPTOP] & ~EXTENSION; announced[finals] = RESULT(facts[LAPTOP]);
       facts[LAPTOP] = facts[LAPTOP] | FINAL(finals); finals++ }
  /* The keys could be published now. */
  :: atomic { IS_OVER(LAPTOP) ->
#ifndef NO_GUARD
       wasAsked = !HAS(facts[LAPTOP], REMOVAL) && (outage == during || LACKS(LAPTOP, STANDBY));
#endif
       assert(wasAsked || time == extendedEnd || !isExtensionPromised);
       wasAsked = false }
  :: atomic { time == extendedEnd -> isStoryOver = true }
  :: d_step { CHECK(LAPTOP); CHECK(STANDBY); CHECK(ROOM) }
  :: IS_QUIET && !MAY_FINALIZE -> break
  od;
  atomic {
    isWorkDropped = HAS(facts[ROOM], WORK) && !HAS(SHOWN(ROOM), 1);
    assert(!isWorkDropped);
    isBackdated = HAS(SHOWN(ROOM), 2) && !isCheatInOutage;
    assert(!isBackdated)
  }
}
