/*
 * Multi-Paxos with the alpha window and void epochs, as in Leader, Administration and Configurations.
 * Bounds: BALLOTS, SLOTS, ALPHA.
 *
 * Ballots run one after the other, because each acceptor sees them in this order. A proposal and its votes are one step.
 * The first leader is established, and a new one knows any part of the chosen prefix.
 * Three voters change to {0, 1} or {2}, and between these two.
 */
#include "common.h"

mtype = { stop_sign, beyond_window, old_majority, late_promise_ignored, no_void_epochs };
hidden byte one_entry_per_slot, one_change_per_epoch;

#define NO_OP 1
#define COMMAND 2
#define CONFIGURATION(epoch, voters) (8 * (epoch) + (voters))
#define EPOCH(entry) ((entry) / 8)
#define VOTERS(entry) ((entry) % 8)
#define DELAY (PLANTED(stop_sign) -> 1 : ALPHA)

typedef Slot { byte chosen; byte ballotOf[3]; byte entryOf[3] }
Slot slots[SLOTS + 1];

/* The leader. "reported" are the members whose promises it searches for entries. */
#define PASSED 255
byte ballot = 1, prefix, next = 1, promised = 7, reported = 7, barrier = PASSED, pendingChange;

/* What look() derives from that. */
byte latest, governing, recovered;
bool inGap, isFree;

hidden byte s, n, highest, latestSlot, lastSlot;

inline look() {
  latest = CONFIGURATION(1, 7); governing = 7; latestSlot = 0;
  for (s : 1 .. prefix) {
    when (EPOCH(slots[s].chosen) > (PLANTED(no_void_epochs) -> 0 : EPOCH(latest)))
      check(one_change_per_epoch, EPOCH(slots[s].chosen) == EPOCH(latest) + 1);
      latest = slots[s].chosen; latestSlot = s;
      when (s + DELAY <= next) governing = VOTERS(latest) fi
    fi
  }
  recovered = 0; highest = 0; lastSlot = 0;
  for (s : next .. SLOTS) {
    for (n : 0 .. 2) {
      when (HAS(reported, n) && slots[s].ballotOf[n])
        lastSlot = s;
        when (s == next && slots[s].ballotOf[n] > highest)
          highest = slots[s].ballotOf[n]; recovered = slots[s].entryOf[n]
        fi
      fi
    }
  }
  inGap = !recovered && lastSlot;
  when (barrier && barrier <= prefix) barrier = PASSED fi;
  when (pendingChange <= prefix) pendingChange = 0 fi;
  isFree = barrier == PASSED && !pendingChange && (!latestSlot || prefix >= latestSlot + DELAY - 1)
}

#define HAS_PROMISES (IS_MAJORITY(promised, governing) || PLANTED(old_majority) && IS_MAJORITY(promised, 7))
#define MAY_PROPOSE (next <= SLOTS && next <= prefix + ALPHA + PLANTED(beyond_window) && HAS_PROMISES \
  && !(PLANTED(stop_sign) && pendingChange))

inline promise(member) {
  next <= SLOTS && !HAS(promised, member);
  when (!(PLANTED(late_promise_ignored) && IS_MAJORITY(promised, 7))) reported = reported | ONLY(member) fi;
  promised = promised | ONLY(member);
  look()
}

/* Of a chosen slot, only the deciding votes are kept: earlier ones lose against them, and later ones repeat them. */
inline propose(entry, votes) {
  check(one_entry_per_slot, !slots[next].chosen || slots[next].chosen == entry);
  when (!slots[next].chosen && (ballot < BALLOTS || IS_MAJORITY(votes, governing))) /* else no leader reads them */
    when (IS_MAJORITY(votes, governing)) slots[next].chosen = entry fi;
    for (n : 0 .. 2) {
      if
      :: HAS(votes, n) -> slots[next].ballotOf[n] = (slots[next].chosen -> 1 : ballot); slots[next].entryOf[n] = entry
      :: !HAS(votes, n) && slots[next].chosen -> slots[next].ballotOf[n] = 0; slots[next].entryOf[n] = 0
      :: else
      fi
    }
  fi;
  when (EPOCH(entry) && (!recovered || PLANTED(stop_sign))) pendingChange = next fi;
  next++;
  look()
}

active proctype cluster() {
  byte value, acceptors;
  d_step { look() }
end:
  do
  :: d_step {
       ballot < BALLOTS;
       ballot++; prefix = 0; next = 1; promised = 0; reported = 0; barrier = 0; pendingChange = 0; look()
     }
  :: d_step { promise(0) }
  :: d_step { promise(1) }
  :: d_step { promise(2) }
  :: d_step { prefix < SLOTS && slots[prefix + 1].chosen; prefix++; next = MAX(next, prefix + 1); look() }
  :: atomic {
       MAY_PROPOSE;
       if
       :: recovered -> value = recovered
       :: inGap -> value = NO_OP
       :: else ->
          if
          :: !barrier -> value = NO_OP; barrier = next
          :: barrier -> value = COMMAND
          :: isFree && VOTERS(latest) != 3 -> value = CONFIGURATION(EPOCH(latest) + 1, 3)
          :: isFree && VOTERS(latest) != 4 -> value = CONFIGURATION(EPOCH(latest) + 1, 4)
          fi
       fi;
       when (!slots[next].chosen) select (acceptors : 0 .. 6) fi; /* a third vote adds nothing */
       d_step { acceptors = acceptors & governing; propose(value, acceptors); value = 0; acceptors = 0 }
     }
  od
}
