package main

import (
	"errors"
	"hash/crc32"
	"slices"
	"sync"
	"time"
)

// A change is what a write and its events must agree on, beside the revision.
type change struct {
	key      string
	checksum uint32
	previous int64
	deletes  bool
}

func newChange(key string, value []byte, previous int64) change {
	return change{key, crc32.ChecksumIEEE(value), previous, len(value) == 0}
}

// growth returns what the change adds to the number of objects.
func (c change) growth() int {
	if c.deletes {
		return -1
	}
	if c.previous == 0 {
		return 1
	}
	return 0
}

// A record is an acknowledged write with the time when it was due, or an event with the time of its arrival.
type record struct {
	change
	revision int64
	at       time.Time
}

// A history compares the writes of a resource with the events at each member, and with its reads. It is safe for concurrent use.
type history struct {
	sync.Mutex
	writes    []record
	failed    []change // may have taken effect
	newest    int64
	watchers  []watcher
	objects   int           // when the watchers began
	lists     map[int64]int // the number of objects, by the revision of the list
	conflicts int
	disorder  int
	stale     int
}

type watcher struct {
	events   map[int64]record
	newest   int64
	progress int64 // no event up to this revision may follow
}

// begin makes the history expect events for all later writes.
func (h *history) begin(members, objects int) {
	h.Lock()
	defer h.Unlock()
	h.objects, h.lists = objects, map[int64]int{}
	for range members {
		h.watchers = append(h.watchers, watcher{events: map[int64]record{}})
	}
}

func (h *history) wrote(c change, revision int64, due time.Time, err error) {
	h.Lock()
	defer h.Unlock()
	switch {
	case errors.Is(err, errConflict):
		h.conflicts++
	case err != nil:
		h.failed = append(h.failed, c)
	case h.watchers != nil:
		h.writes, h.newest = append(h.writes, record{c, revision, due}), max(h.newest, revision)
	}
}

func (h *history) saw(member int, c change, revision int64) {
	h.Lock()
	defer h.Unlock()
	w := &h.watchers[member]
	if revision <= w.progress {
		h.disorder++
	}
	w.events[revision], w.newest = record{c, revision, time.Now()}, max(w.newest, revision)
	w.progress = max(w.progress, revision)
}

func (h *history) progressed(member int, revision int64) {
	h.Lock()
	defer h.Unlock()
	h.watchers[member].progress = max(h.watchers[member].progress, revision)
}

func (h *history) progressOf(member int) int64 {
	h.Lock()
	defer h.Unlock()
	return h.watchers[member].progress
}

func (h *history) listed(revision int64, objects int) {
	h.Lock()
	defer h.Unlock()
	h.lists[revision] = objects
}

func (h *history) readStale() {
	h.Lock()
	defer h.Unlock()
	h.stale++
}

func (h *history) caughtUp() bool {
	h.Lock()
	defer h.Unlock()
	return !slices.ContainsFunc(h.watchers, func(w watcher) bool { return w.newest < h.newest })
}

// delays returns the time to each event of the writes that were due since a moment.
func (h *history) delays(since time.Time) (delays []time.Duration) {
	h.Lock()
	defer h.Unlock()
	for _, write := range h.writes {
		for _, w := range h.watchers {
			if event, ok := w.events[write.revision]; ok && !write.at.Before(since) {
				delays = append(delays, event.at.Sub(write.at))
			}
		}
	}
	return delays
}

// verify adds its counts to the result. If one watcher saw a failed write, all that have passed its revision must have it.
func (h *history) verify(result figures) {
	h.Lock()
	defer h.Unlock()
	missing, wrong := 0, h.disorder
	expected := map[int64]change{}
	for _, write := range h.writes {
		if _, taken := expected[write.revision]; taken {
			wrong++
		}
		expected[write.revision] = write.change
	}
	for _, w := range h.watchers {
		for revision, event := range w.events {
			if c, known := expected[revision]; !known && slices.Contains(h.failed, event.change) {
				expected[revision] = event.change
			} else if c != event.change {
				wrong++
			}
		}
	}
	for _, w := range h.watchers {
		for revision := range expected {
			if _, ok := w.events[revision]; !ok && revision <= max(h.newest, w.newest) {
				missing++
			}
		}
	}
	result["conflicts"] += float64(h.conflicts)
	result["missing"] += float64(missing)
	result["wrong"] += float64(wrong)
	result["wrong_reads"] += float64(h.stale + h.wrongLists(expected))
}

func (h *history) wrongLists(changes map[int64]change) (wrong int) {
	for listed, objects := range h.lists {
		for revision, c := range changes {
			if revision <= listed {
				objects -= c.growth()
			}
		}
		if objects != h.objects {
			wrong++
		}
	}
	return wrong
}
