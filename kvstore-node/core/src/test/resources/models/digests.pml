/*
 * Which members serve after a fork, as in Comparison and Standing.
 * Bounds: MEMBERS, SLOTS (at most 3), two histories that fork at any slot.
 *
 * Members 0 and 1 judge, and the others only send digests. The fork has one of two causes:
 * - Rollbacks. Each member may follow either history, and member 2 may be rolled back any number of times without a mark
 *   that shows it.
 * - Damage. Only member 1 computes the wrong history. A member that lags may install a snapshot of either judge.
 */
#include "common.h"

mtype = { not_compared_later, newest_digest_waits, difference_not_offered, needs_majority_against, any_agreement_confirms,
          any_agreement_ends_it, agreement_outlives_peer, digest_outlives_peer, difference_not_saved, majority_ignored,
          disputed_sends_snapshot, unconfirmed_is_outvoted };
hidden byte conflict_is_not_served, difference_is_known, majority_serves, no_false_alarm, copy_is_no_witness,
            healthy_majority_keeps_clients, healthy_majority_serves;

/* "unnoticed": the wrong state was copied before its member knew of a difference, which no rule can prevent. */
bool damage, unnoticed;

byte fork, applied[MEMBERS];
bool branch[MEMBERS];
#define HASH(member, slot) ((slot) >= fork && branch[member])
#define CONFLICT(a, b) (MIN(applied[a], applied[b]) >= fork && branch[a] != branch[b])

/* What a judge knows of a peer. One digest can wait. Only the properties read "toldAt", the first contradicting one. */
typedef Peer { byte agreesUpTo; byte differsAt; byte aheadSlot; bool aheadHash; bool discounted; byte toldAt }
typedef View { Peer about[MEMBERS] }
View views[2];
#define PEER(judge, member) views[judge].about[member]

hidden byte j, m, slot, theirs, disputed, side, against, serves[2], knows[2], outvoted[2];

inline compare(judge, peer, at, hash) {
  if
  :: HASH(judge, at) == hash ->
     peer.agreesUpTo = MAX(peer.agreesUpTo, at);
     when (at >= peer.differsAt || PLANTED(any_agreement_ends_it)) peer.differsAt = 0 fi
  :: else -> when (!peer.differsAt || at < peer.differsAt) peer.agreesUpTo = 0; peer.differsAt = at fi
  fi
}

inline hear(receiver, sender, offered) {
  slot = offered; theirs = HASH(sender, slot);
  when (slot)
    if
    :: slot <= applied[receiver] -> compare(receiver, PEER(receiver, sender), slot, theirs)
    :: else ->
       when (!PEER(receiver, sender).aheadSlot || slot <= PEER(receiver, sender).aheadSlot || PLANTED(newest_digest_waits))
         PEER(receiver, sender).aheadSlot = slot; PEER(receiver, sender).aheadHash = theirs
       fi
    fi;
    when (sender < 2 && !PEER(receiver, sender).toldAt && theirs != HASH(receiver, slot) &&
          (slot <= applied[receiver] || slot == PEER(receiver, sender).aheadSlot))
      PEER(receiver, sender).toldAt = slot
    fi
  fi
}

/* A handshake or probe: the rungs, and the slot of a known difference. */
inline offer(from, to) {
  hear(to, from, applied[from] / 2 * 2);
  hear(to, from, applied[from]);
  when (from < 2 && !PLANTED(difference_not_offered)) hear(to, from, PEER(from, to).differsAt) fi
}

inline dropWaiting(peer) {
  peer.aheadSlot = 0; peer.aheadHash = 0; peer.discounted = false
}

inline discount(peer) {
  when (!PLANTED(agreement_outlives_peer)) peer.agreesUpTo = 0 fi;
  when (!PLANTED(digest_outlives_peer)) peer.discounted = peer.aheadSlot > 0 fi
}

inline decide() {
  for (j : 0 .. 1) {
    disputed = 0; side = 1; against = 0;
    for (m : 0 .. MEMBERS - 1) { disputed = MAX(disputed, PEER(j, m).differsAt) }
    for (m : 0 .. MEMBERS - 1) {
      side = side + (PEER(j, m).agreesUpTo >= (PLANTED(any_agreement_confirms) -> 1 : disputed));
      against = against + (PEER(j, m).differsAt > 0)
    }
    serves[j] = !disputed || 2 * side > MEMBERS && !PLANTED(majority_ignored) ||
      PLANTED(needs_majority_against) && 2 * against < MEMBERS;
    knows[j] = disputed > 0;
    /* A judge that neither serves nor is outvoted holds its answers. */
    outvoted[j] = !serves[j] && (2 * against > MEMBERS || PLANTED(unconfirmed_is_outvoted));
    check(no_false_alarm, !PEER(j, 1 - j).differsAt || CONFLICT(0, 1));
    check(difference_is_known, PEER(j, 1 - j).differsAt || !PEER(j, 1 - j).toldAt || PEER(j, 1 - j).toldAt > applied[j])
  }
  /* A copy violates several properties; its defect is exempt from the others, so that Spin names the worst one. */
  when (damage && !unnoticed)
    check(copy_is_no_witness, !(knows[1] && serves[1]));
    check(healthy_majority_keeps_clients, !outvoted[0] || PLANTED(disputed_sends_snapshot))
  fi
}

proctype judging(byte self; byte other) {
end:
  do
  :: d_step {
       applied[self] < SLOTS;
       applied[self]++;
       for (m : 0 .. MEMBERS - 1) {
         when (PEER(self, m).aheadSlot == applied[self])
           theirs = PEER(self, m).aheadHash;
           when ((!PEER(self, m).discounted || theirs != HASH(self, applied[self])) && !PLANTED(not_compared_later))
             compare(self, PEER(self, m), applied[self], theirs)
           fi;
           dropWaiting(PEER(self, m))
         fi
       }
       decide()
     }
  :: d_step { offer(self, other); decide() }
  :: d_step { applied[0] && applied[1]; hear(other, self, 1); decide() } /* a delayed digest */
  :: d_step { /* the judges meet, whoever else they reach */
       offer(self, other); offer(other, self); offer(self, other); decide();
       check(conflict_is_not_served, !(CONFLICT(0, 1) && serves[0] && serves[1]))
     }
  :: d_step { /* it hears all members */
       for (m : 0 .. MEMBERS - 1) { when (m != self) offer(m, self) fi }
       decide();
       side = 0;
       for (m : 0 .. MEMBERS - 1) { side = side + (applied[m] == applied[self] && !CONFLICT(m, self)) }
       check(majority_serves, serves[self] || 2 * side <= MEMBERS);
       side = 0;
       for (m : 0 .. MEMBERS - 1) { side = side + (m != 1 && applied[m] == applied[0]) }
       when (damage && !unnoticed && self == 0 && !PLANTED(disputed_sends_snapshot))
         check(healthy_majority_serves, serves[0] || 2 * side <= MEMBERS)
       fi
     }
  :: d_step { /* it restarts */
       for (m : 0 .. MEMBERS - 1) {
         PEER(self, m).agreesUpTo = 0; dropWaiting(PEER(self, m));
         when (PLANTED(difference_not_saved)) PEER(self, m).differsAt = 0 fi;
         when (PEER(self, m).toldAt > applied[self]) PEER(self, m).toldAt = 0 fi
       }
       decide()
     }
  od
}

/* The handshake of a transfer separates two members whose histories are in conflict. */
#define CAN_FETCH(member, judge) (damage && applied[member] < applied[judge] && !CONFLICT(member, judge))

inline install(member, judge) {
  decide();
  when (serves[judge] || PLANTED(disputed_sends_snapshot))
    applied[member] = applied[judge]; branch[member] = HASH(judge, applied[judge]);
    unnoticed = unnoticed || branch[member] && !knows[judge]
  fi
}

proctype witness(byte self) {
end:
  do
  :: d_step { applied[self] < SLOTS; applied[self]++ }
  :: d_step { offer(self, 0); decide() }
  :: d_step { offer(self, 1); decide() }
  :: d_step { CAN_FETCH(self, 0); install(self, 0) }
  :: d_step { CAN_FETCH(self, 1); install(self, 1) }
  :: d_step { /* it is rolled back, which ends its connections */
       !damage && (self == 2 || !applied[self]);
       applied[self] = MIN(applied[self], fork - 1); branch[self] = !branch[self];
       discount(PEER(0, self)); discount(PEER(1, self))
     }
  od
}

init {
  byte member;
  atomic {
    select (fork : 1 .. SLOTS);
    if
    :: branch[1] = true
    :: !DEFECT || PLANTED(disputed_sends_snapshot) || PLANTED(unconfirmed_is_outvoted) -> /* the others need no damage */
       branch[1] = true; damage = true
    :: skip
    fi;
    run judging(0, 1); run judging(1, 0);
    for (member : 2 .. MEMBERS - 1) { run witness(member) }
  }
}
