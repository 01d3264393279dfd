/*
 * How a member finds out that its directory was rolled back, as in JournalHistory.
 * Bounds: RECORDS in its journal, PROCESSES that run on it one after the other, two peers, one backup.
 */
#include "common.h"

mtype = { length_only, writer_only, unsaved_writer_named, last_mark_only, not_passed_on, verdict_not_saved };
hidden byte intact_member_stays, rollback_is_found, exclusion_lasts;

#define UNKNOWN 0
#define DIFFER(a, b) (a != UNKNOWN && b != UNKNOWN && a != b)

/* "author" is the process that really wrote each record. Only the properties read it. */
typedef Directory { byte length; byte savedWriter[RECORDS + 1]; byte author[RECORDS + 1]; bool savedVerdict }
Directory disk, backup;

byte process = 1, writer[RECORDS + 1];
bool writersAreDurable, rolledBack;

/* The highest position for each writer. The properties read what it was told: the longest journal, and named records. */
typedef Peer { byte mark[PROCESSES + 1]; byte longest; short records }
Peer peers[2];
#define RECORD(position) ONLY((disk.author[position] - 1) * RECORDS + position - 1)

bool hasBackup, restored, wasExcluded, writerForgotten;
hidden byte i, w;
hidden short held;

inline copy(from, to) {
  for (i : 1 .. RECORDS) { to.savedWriter[i] = from.savedWriter[i]; to.author[i] = from.author[i] }
  to.length = from.length; to.savedVerdict = from.savedVerdict
}

inline start() {
  for (i : 1 .. RECORDS) {
    writer[i] = (i > disk.length -> process : disk.savedWriter[i]);
    when (i <= disk.length && writer[i] != disk.author[i]) writerForgotten = true fi
  }
  writersAreDurable = false; rolledBack = disk.savedVerdict;
  check(exclusion_lasts, rolledBack || !wasExcluded)
}

inline exclude() {
  check(intact_member_stays, restored);
  rolledBack = true; wasExcluded = true; disk.savedVerdict = !PLANTED(verdict_not_saved)
}

inline sendMark(peer) {
  !rolledBack && disk.length;
  when (PLANTED(last_mark_only)) for (w : 0 .. PROCESSES) { peer.mark[w] = 0 } fi;
  w = (writersAreDurable || PLANTED(unsaved_writer_named) -> writer[disk.length] : UNKNOWN);
  peer.mark[w] = MAX(peer.mark[w], disk.length);
  peer.longest = MAX(peer.longest, disk.length);
  when (writersAreDurable) peer.records = peer.records | RECORD(disk.length) fi
}

inline passOn(from, to) {
  when (!PLANTED(not_passed_on)) for (w : 0 .. PROCESSES) { to.mark[w] = MAX(to.mark[w], from.mark[w]) } fi;
  to.longest = MAX(to.longest, from.longest); to.records = to.records | from.records
}

inline returnMarks(peer) {
  for (w : 0 .. PROCESSES) {
    i = peer.mark[w];
    when (i > disk.length -> !PLANTED(writer_only) : DIFFER(writer[i], w) && !PLANTED(length_only))
      exclude()
    fi
  }
  held = 0;
  for (i : 1 .. disk.length) { held = held | RECORD(i) }
  check(rollback_is_found, rolledBack || peer.longest <= disk.length && (writerForgotten || !(peer.records & ~held)))
}

active proctype member() {
  d_step { start() }
end:
  do
  :: d_step { !rolledBack && disk.length < RECORDS; disk.length++; disk.author[disk.length] = process }
  :: d_step { !writersAreDurable; for (i : 1 .. RECORDS) { disk.savedWriter[i] = writer[i] }; writersAreDurable = true }
  :: d_step { process < PROCESSES; process++; start() }
  :: d_step { !hasBackup; hasBackup = true; copy(disk, backup) }
  :: d_step { hasBackup && process < PROCESSES; copy(backup, disk); restored = true; wasExcluded = false; process++; start() }
  /* The second peer hears only the first, at any time. So it also stands for delayed messages with old marks. */
  :: d_step { sendMark(peers[0]) }
  :: d_step { passOn(peers[0], peers[1]) }
  :: d_step { returnMarks(peers[0]) }
  :: d_step { returnMarks(peers[1]) }
  od
}
