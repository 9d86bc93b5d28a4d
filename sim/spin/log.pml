/*
 * One position of the contest log under protocol 3 (protocol.md, section 5): two terms, a change of council, a
 * recovery, and the repair of a fork. test/sim/spin.long.test.ts checks it.
 *
 * The council is {0, 1, 2}. Block PLAIN keeps it, block CHANGE moves it to {2, 3, 4}. The sage may commit a RECOVERY
 * at any moment, since it cannot tell a partition from a lost council. With -DLIAR=n, node n acknowledges anything and
 * hides blocks when it votes; the leader of term 1 then proposes both blocks as well.
 *
 * Broken variants: -DNO_JOINT (a change needs only the new council), -DNO_ORDER (each side keeps its branch) and
 * -DNO_SALVAGE (the loser drops its receipts).
 */
#ifndef LIAR
#define LIAR 9
#endif
#define NODES 5
#define PLAIN 1
#define CHANGE 2
#define AT(term, block) ((term) * 2 + (block) - 2) /* branches 1 to 4 */
#define RECOVERY 5
#define BLOCK(branch) ((branch) == RECOVERY -> 3 : ((branch) - 1) % 2 + 1)
#define HAS(set, i) (((set) >> (i)) & 1)
#define OLD(set) (HAS(set, 0) + HAS(set, 1) + HAS(set, 2) >= 2)
#define NEW(set) (HAS(set, 2) + HAS(set, 3) + HAS(set, 4) >= 2)
#ifdef NO_JOINT
#define COMMITS(block, set) ((block) == PLAIN -> OLD(set) : NEW(set))
#else
#define COMMITS(block, set) (OLD(set) && ((block) == PLAIN || NEW(set)))
#endif

byte promised[NODES], heldTerm[NODES], heldBlock[NODES];
byte voters, reported[NODES]; /* the votes for term 2, and the block that each one reports */
bool proposed[5];
byte acks[5];
byte committed; /* a set of branches */
bool peersAlive; /* the peers committed again after the recovery */

inline acknowledge(i, term, block) {
  acks[AT(term, block)] = acks[AT(term, block)] | (1 << i);
  promised[i] = term; heldTerm[i] = term; heldBlock[i] = block;
  if
  :: COMMITS(block, acks[AT(term, block)]) -> committed = committed | (1 << AT(term, block))
  :: else
  fi
}
#define MAY(i, term, block) (proposed[AT(term, block)] && !HAS(acks[AT(term, block)], i) && \
  (i < 3 || block == CHANGE) && (i == LIAR || (promised[i] <= term && heldTerm[i] < term)))
#define NODE(i) \
  :: atomic { MAY(i, 1, PLAIN) -> acknowledge(i, 1, PLAIN) } \
  :: atomic { MAY(i, 1, CHANGE) -> acknowledge(i, 1, CHANGE) } \
  :: atomic { MAY(i, 2, PLAIN) -> acknowledge(i, 2, PLAIN) } \
  :: atomic { MAY(i, 2, CHANGE) -> acknowledge(i, 2, CHANGE) } \
  :: atomic { !HAS(voters, i) && promised[i] < 2 -> voters = voters | (1 << i); promised[i] = 2; \
       if :: reported[i] = heldBlock[i] :: i == LIAR -> reported[i] = 0 fi }
#define REPORTS(block) (reported[0] == block || reported[1] == block || reported[2] == block || \
  reported[3] == block || reported[4] == block)

/* Evidence: two blocks or two acknowledgements in one term, or a vote that hides an acknowledged block. */
#define ACCUSED(i) (((i) == LIAR && proposed[1] && proposed[2]) || \
  HAS(acks[1] & acks[2], i) || (HAS(acks[1] | acks[2], i) && HAS(voters, i) && reported[i] == 0))
#define PEERS_FORKED ((committed & 10) && (committed & 20))

/* mustSwitch in protocol/ledger/forks.ts: between peers the higher term wins, then the hash. */
#ifdef NO_ORDER
#define BEATS(a, b) false
#else
#define BEATS(a, b) ((a) == RECOVERY -> !peersAlive : ((b) == RECOVERY -> peersAlive : (a) > (b)))
#endif

byte branch[3], receipts[3]; /* three honest followers: their branch, and the blocks whose receipts they hold */

#ifdef NO_SALVAGE
#define KEPT(i, j) receipts[j]
#else
#define KEPT(i, j) (receipts[i] | receipts[j])
#endif
#define MEET(i, j) \
  :: atomic { BLOCK(branch[i]) != BLOCK(branch[j]) && BEATS(branch[j], branch[i]) -> \
       branch[i] = branch[j]; receipts[i] = KEPT(i, j) } \
  :: atomic { BLOCK(branch[i]) == BLOCK(branch[j]) && (branch[j] > branch[i] || (receipts[j] & ~receipts[i])) -> \
       branch[i] = (branch[j] > branch[i] -> branch[j] : branch[i]); receipts[i] = receipts[i] | receipts[j] }

init {
  byte i, promisedReceipts;
  if
  :: proposed[AT(1, PLAIN)] = true
  :: proposed[AT(1, CHANGE)] = true
  :: LIAR < NODES -> proposed[AT(1, PLAIN)] = true; proposed[AT(1, CHANGE)] = true
  fi;
  do
  NODE(0) NODE(1) NODE(2) NODE(3) NODE(4)
  /* The second leader continues a block that its voters report, and needs every council in force behind it. */
  :: atomic { !proposed[3] && !proposed[4] && OLD(voters) ->
       if
       :: REPORTS(PLAIN) || !REPORTS(CHANGE) -> proposed[AT(2, PLAIN)] = true
       :: (REPORTS(CHANGE) && NEW(voters)) || (!REPORTS(PLAIN) && !REPORTS(CHANGE)) -> proposed[AT(2, CHANGE)] = true
       :: else
       fi }
  :: atomic {
       assert(!PEERS_FORKED || (LIAR < NODES && ACCUSED(LIAR % NODES)));
       for (i : 0 .. NODES - 1) {
         assert(i == LIAR || !ACCUSED(i));
         promised[i] = 0; heldTerm[i] = 0; heldBlock[i] = 0; reported[i] = 0; acks[i] = 0; proposed[i] = false
       }
       voters = 0; i = 0; break }
  od;
  if
  :: committed = committed | (1 << RECOVERY); if :: peersAlive = true :: skip fi
  :: committed != 0
  fi;
  atomic {
    for (i : 0 .. 2) {
      if
      :: HAS(committed, 1) -> branch[i] = 1
      :: HAS(committed, 2) -> branch[i] = 2
      :: HAS(committed, 3) -> branch[i] = 3
      :: HAS(committed, 4) -> branch[i] = 4
      :: HAS(committed, RECOVERY) -> branch[i] = RECOVERY
      fi;
      receipts[i] = 1 << BLOCK(branch[i]);
      promisedReceipts = promisedReceipts | receipts[i]
    }
  }
  do
  MEET(0, 1) MEET(1, 0) MEET(1, 2) MEET(2, 1) MEET(0, 2) MEET(2, 0)
  :: timeout -> break
  od;
  assert(branch[0] == branch[1] && branch[1] == branch[2]);
  assert(receipts[0] == promisedReceipts)
}
