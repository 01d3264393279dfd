/*
 * How a peer tells a member from a copy of its directory, as in MemberLocations, KnownPeers and PeerIdentities.
 * Bounds: one original, one copy at another address, one peer, STARTS of processes.
 *
 * The copy is started with its own address, with the member's, or with its own and a newer configuration that lists it.
 * Both write, so a mark of the copy would show the original as rolled back (marks.pml).
 */
#include "common.h"

mtype = { id_suffices, address_suffices, origin_ignored, marks_before_check, move_while_occupied, move_stays };
hidden byte copy_stays_out, original_is_not_blamed, original_returns;

/* Each is also the address at which that node answers. */
#define ORIGINAL 0
#define COPY 1

byte starts, process[2];
bit startedAt[2];
bool reportsMove, hostIsName;

/* The peer. */
bit listed, answeredAt;
byte answeredProcess;
bool connected, hasMarkOfCopy;

/* The copy has called while it looked like the member at a new IP address, or after a move. No rule can detect that. */
bool undetectable;
hidden byte admitted;

#define WAS_STARTED_THERE(node) (startedAt[node] == listed && (hostIsName || node == listed || PLANTED(origin_ignored)))
#define REACHES_ORIGINAL (connected && answeredAt == ORIGINAL)

inline dial() {
  connected = process[listed] > 0;
  when (connected) answeredAt = listed; answeredProcess = process[listed] fi
}

inline reviewMove() {
  when (!connected && !PLANTED(move_stays)) listed = ORIGINAL fi
}

inline call(node) {
  when (node == COPY && reportsMove && listed != COPY
        && (!connected || answeredProcess == process[COPY] || PLANTED(move_while_occupied)))
    listed = COPY; connected = false
  fi;
  if
  :: !answeredProcess || answeredAt != listed || PLANTED(address_suffices) -> admitted = WAS_STARTED_THERE(node)
  :: else -> admitted = answeredProcess == process[node] || !connected && WAS_STARTED_THERE(node)
  fi;
  admitted = admitted || PLANTED(id_suffices)
}

inline start(node, address) {
  !process[node] && starts < STARTS;
  starts++; process[node] = starts; startedAt[node] = address
}

active proctype cluster() {
  bool plausible;
  if :: hostIsName = true :: skip fi;
end:
  do
  :: d_step { start(ORIGINAL, ORIGINAL) }
  :: d_step { start(COPY, ORIGINAL) }
  :: d_step { start(COPY, COPY) }
  :: d_step { start(COPY, COPY); reportsMove = true }
  :: process[ORIGINAL] = 0
  :: d_step { process[COPY] = 0; reportsMove = false }
  :: d_step { dial() }
  :: connected = false
  :: d_step { reviewMove() }
  :: d_step {
       process[COPY];
       plausible = !REACHES_ORIGINAL && (reportsMove || listed == COPY || hostIsName && startedAt[COPY] == ORIGINAL);
       undetectable = undetectable || plausible;
       call(COPY);
       check(copy_stays_out, !admitted || plausible);
       hasMarkOfCopy = hasMarkOfCopy || admitted || PLANTED(marks_before_check)
     }
  :: d_step { process[ORIGINAL]; call(ORIGINAL); check(original_is_not_blamed, !admitted || !hasMarkOfCopy || undetectable) }
  :: d_step { /* the copy has stopped, and the network works */
       process[ORIGINAL] && !process[COPY];
       dial(); reviewMove(); dial(); call(ORIGINAL);
       check(original_returns, admitted)
     }
  od
}
