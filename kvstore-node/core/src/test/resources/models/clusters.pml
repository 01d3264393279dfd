/*
 * Which of two clusters gives way, as in OtherClusters.
 * Bounds: an old cluster of MEMBERS, and one new cluster of one node. A provisional claim lapses after ROUNDS.
 *
 * Member 0 is stopped, and may be removed while others are down. The new node is founded or restored, in its place or at an
 * address of its own, from where it can borrow that of member 0. It may name the old cluster as replaced at either address,
 * as each recovery of release 0.3 does, or have the same id. Claims are saved, so a node keeps them while it is down.
 */
#include "common.h"

mtype = { dialed_address_suffices, saved_verdict_wins, claim_never_lapses, laggard_is_believed, quorum_ignored,
          id_is_identity, declaration_ignored, replacement_gives_way, every_claim_lapses, one_witness, removal_ends_proof };
hidden byte majority_serves, new_cluster_serves, one_store, exclusion_lasts;

#define NEW 0
#define ALL (ONLY(MEMBERS) - 1)
#define OLD (ALL - 1)

/* A claim is CONFIRMED, or the number of rounds for which it still counts. */
#define CONFIRMED 255
byte claim[MEMBERS];

byte running, knowsRemoval;
bool inPlace, borrows, isRestored, declares, hasSameId;

/* The new node: the old members that have made the claim, those that have not denied it, and whether one that served has. */
byte witnesses, claimants;
bool withoutClaim;

/* For the properties: the new node has run before the removal, and has had time to meet the old cluster while that served. */
bool ranTooEarly, hasMetMajority;
hidden byte each, round, found, confirmed, oldServes;

/* A member that lags serves only when it has caught up, but may say that it does after a pause. */
#define LISTS_PLACE(m) (!HAS(knowsRemoval, m))
#define HAS_QUORUM(m) (HAS(running, m) && (knowsRemoval -> !LISTS_PLACE(m) && IS_MAJORITY(running, OLD) \
                                                          : IS_MAJORITY(running & OLD, ALL)))
#define SERVES(m) (HAS_QUORUM(m) && !claim[m])
#define NEW_SERVES (HAS(running, NEW) && !claim[NEW])
#define CAN_MEET(m) (HAS(running, NEW) && HAS(running, m) && !(hasSameId && PLANTED(id_is_identity)))
#define CALLS(m) (LISTS_PLACE(m) && (inPlace || borrows))

inline oldAsks(m) {
  when (CAN_MEET(m) && CALLS(m) && claim[m] != CONFIRMED)
    found = inPlace || PLANTED(dialed_address_suffices);
    if
    :: found && declares && !PLANTED(declaration_ignored) -> claim[m] = CONFIRMED
    :: else -> claim[m] = (found && isRestored && NEW_SERVES && (!HAS_QUORUM(m) || PLANTED(quorum_ignored)) -> ROUNDS : 0)
    fi
  fi
}

inline newAsks(m, serves) {
  when (CAN_MEET(m) && (CALLS(m) || HAS(claimants, m)) && (!declares || PLANTED(replacement_gives_way))
        && (claim[NEW] != CONFIRMED || PLANTED(removal_ends_proof) && !LISTS_PLACE(m)))
    found = inPlace && LISTS_PLACE(m) && (serves || !isRestored && (!withoutClaim || PLANTED(laggard_is_believed)));
    when (serves) withoutClaim = !found fi;
    if
    :: found || claim[NEW] && PLANTED(saved_verdict_wins) ->
       witnesses = witnesses | ONLY(m); claimants = OLD;
       confirmed = serves && (IS_MAJORITY(witnesses, ALL) || PLANTED(one_witness));
       claim[NEW] = (confirmed && !PLANTED(every_claim_lapses) -> CONFIRMED : ROUNDS)
    :: else ->
       claimants = (serves -> 0 : claimants & ~ONLY(m));
       when (!claimants) claim[NEW] = 0; witnesses = 0 fi
    fi
  fi
}

inline nextRound(node) {
  when (HAS(running, node) && claim[node] && claim[node] != CONFIRMED && !PLANTED(claim_never_lapses)) claim[node]-- fi;
  when (!claim[NEW]) claimants = 0; witnesses = 0 fi
}

inline connect() {
  for (each : 1 .. MEMBERS - 1) {
    when (HAS_QUORUM(each) && claim[each] != CONFIRMED) claim[each] = 0 fi
  };
  skip
}

/* Nothing changes for some rounds, and no answer is lost. */
inline settle() {
  for (round : 0 .. ROUNDS) {
    nextRound(NEW);
    for (each : 1 .. MEMBERS - 1) { nextRound(each); oldAsks(each); newAsks(each, SERVES(each)) }
  };
  oldServes = false;
  for (each : 1 .. MEMBERS - 1) { oldServes = oldServes || SERVES(each) };
  check(one_store, !(inPlace && !knowsRemoval && NEW_SERVES && oldServes));
  check(new_cluster_serves, NEW_SERVES || !HAS(running, NEW)
        || inPlace && !declares && (ranTooEarly || !isRestored && !oldServes && (running & OLD & ~knowsRemoval)));
  hasMetMajority = hasMetMajority || HAS(running, NEW) && inPlace && !knowsRemoval && oldServes
}

active proctype clusters() {
  byte m = 1;
  if :: inPlace = true :: skip fi;
  if
  :: skip
  :: isRestored = true
  :: isRestored = true; declares = true
  :: isRestored = true; hasSameId = true
  fi;
end:
  do
  :: m = m % (MEMBERS - 1) + 1
  :: d_step { running = running ^ ONLY(m); connect() }
  :: d_step { running = running ^ ONLY(NEW); withoutClaim = false; witnesses = 0; ranTooEarly = ranTooEarly || !knowsRemoval }
  :: borrows = !borrows && !inPlace
  :: d_step { /* member 0 may have voted for its removal */
       !knowsRemoval && HAS(running, m) && !claim[m] && IS_MAJORITY(running | 1, ALL);
       knowsRemoval = running & OLD; connect()
     }
  :: d_step { HAS(running, m) && (running & knowsRemoval); knowsRemoval = knowsRemoval | ONLY(m); connect() }
  :: d_step { oldAsks(m) }
  :: d_step { newAsks(m, SERVES(m)) }
  :: d_step { knowsRemoval && LISTS_PLACE(m); newAsks(m, true) }
  :: d_step { nextRound(m) }
  :: d_step { nextRound(NEW) }
  :: d_step { settle() }
  :: d_step {
       check(majority_serves, SERVES(m) || !HAS_QUORUM(m) || inPlace && declares);
       check(exclusion_lasts, claim[NEW] || !hasMetMajority)
     }
  od
}
