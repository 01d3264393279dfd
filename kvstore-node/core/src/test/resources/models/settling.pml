/*
 * When a change of the voters is settled, as in ProgressTracker.settledEpoch and Administration.isFree.
 * Bounds: MEMBERS (of which three are the first voters), SLOTS, ALPHA.
 *
 * The log is agreed on (window.pml). In each state, the model asks what happens if all processes crash, and only a
 * majority of the settled configuration and of each later one returns. All other disks may have been wiped.
 */
#include "common.h"

mtype = { settled_when_in_force, one_holder, window_not_counted, overlapping_changes };
hidden byte survivors_can_continue;

byte chosen;                  /* the leader's chosen prefix */
byte votersAt[SLOTS + 1] = 7; /* the voters of the last configuration up to each slot */
byte latestSlot, settledSlot;
byte durable[MEMBERS];        /* the chosen prefix on each disk */

hidden byte s, n, holders, survivors, known, enough;

#define GOVERNING(slot) votersAt[MAX((slot) - ALPHA, 0)]
#define LAST_OF_PREVIOUS (latestSlot + ALPHA - 1)

/* The survivors fetch what one of them knows to be chosen, and need Phase 1 for each later slot. */
inline crash() {
  for (survivors : 1 .. ONLY(MEMBERS) - 1) {
    enough = true; known = 0;
    for (s : settledSlot .. chosen) { enough = enough && IS_MAJORITY(survivors, votersAt[s]) }
    for (n : 0 .. MEMBERS - 1) { known = MAX(known, HAS(survivors, n) * durable[n]) }
    for (s : known + 1 .. chosen + 1) { check(survivors_can_continue, !enough || IS_MAJORITY(survivors, GOVERNING(s))) }
  }
  skip
}

inline settle() {
  settledSlot != latestSlot && chosen >= LAST_OF_PREVIOUS;
  holders = 0;
  for (n : 0 .. MEMBERS - 1) {
    when (durable[n] >= (PLANTED(window_not_counted) -> latestSlot : LAST_OF_PREVIOUS))
      holders = holders | ONLY(n)
    fi
  }
  when (IS_MAJORITY(holders, votersAt[latestSlot]) || PLANTED(settled_when_in_force) || PLANTED(one_holder) && holders)
    settledSlot = latestSlot
  fi
}

/* Promotes or removes a member. A configuration implies that the one before it is settled. */
inline change(member) {
  chosen < SLOTS && votersAt[chosen] != ONLY(member) && (settledSlot == latestSlot || PLANTED(overlapping_changes));
  chosen++;
  votersAt[chosen] = votersAt[chosen - 1] ^ ONLY(member);
  settledSlot = latestSlot; latestSlot = chosen
}

active [MEMBERS] proctype node() {
end:
  do
  :: d_step { durable[_pid] < chosen; durable[_pid]++ }
  :: d_step { change(_pid) }
  od
}

active proctype leader() {
end:
  do
  :: d_step { chosen < SLOTS; chosen++; votersAt[chosen] = votersAt[chosen - 1] }
  :: d_step { settle() }
  :: d_step { crash() }
  od
}
