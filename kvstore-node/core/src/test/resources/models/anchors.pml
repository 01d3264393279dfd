/*
 * Whether the few digests that members keep reveal a fork of any age, as in Digests.
 * Bound: SLOTS (at most 15). The longer history has no recent digests, as after a restart.
 *
 * A fork needs a new leader, so no-ops begin or end at the first slot of at least one branch: it switches. That slot is a turn.
 */
#include "common.h"

mtype = { turn_not_offered, newest_rung_only, not_rounded_up };
hidden byte fork_is_found, no_false_alarm;

#define POWER(slot) ((slot) & -(slot))
#define IS_RUNG(slot, last) ((slot) <= (last) && (last) < (slot) + POWER(slot))

byte fork;
byte longer, nextPower;
int anchors;
byte shorter, lastTurn;
hidden byte s, found;

inline applyLonger(switches) {
  longer++;
  when (switches) nextPower = 1 fi;
  when (POWER(longer) >= nextPower && (switches || !PLANTED(not_rounded_up)))
    nextPower = 2 * POWER(longer); anchors = anchors | ONLY(longer)
  fi
}

inline applyBoth(longerSwitches, shorterSwitches, differ) {
  longer < SLOTS && shorter == longer;
  applyLonger(longerSwitches);
  shorter++;
  when (shorterSwitches) lastTurn = shorter fi;
  when (differ && !fork) fork = shorter fi
}

inline meet() {
  found = false;
  for (s : 1 .. shorter) {
    when (IS_RUNG(s, shorter) && (s == shorter || !PLANTED(newest_rung_only)) && (HAS(anchors, s) || IS_RUNG(s, longer)))
      found = found || fork && s >= fork
    fi
  }
  when (lastTurn && !PLANTED(turn_not_offered)) found = found || !HAS(anchors, lastTurn) || fork && lastTurn >= fork fi;
  check(fork_is_found, found || !fork);
  check(no_false_alarm, !found || fork)
}

active proctype histories() {
end:
  do
  :: d_step { applyBoth(false, false, false) }
  :: d_step { applyBoth(true, true, false) }
  :: d_step { applyBoth(true, true, true) }
  :: d_step { applyBoth(true, false, true) }
  :: d_step { applyBoth(false, true, true) }
  :: d_step { longer < SLOTS; applyLonger(false) }
  :: d_step { longer < SLOTS; applyLonger(true) }
  :: d_step { meet() }
  od
}
