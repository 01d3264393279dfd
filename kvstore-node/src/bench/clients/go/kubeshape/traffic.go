package main

import (
	"context"
	"fmt"
	"log"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	renewal       = 10 * time.Second // of each node's lease
	leasesPerPod  = 4                // writes
	prompt        = 250 * time.Millisecond
	recoveryLimit = 2 * patience
)

// traffic is one phase of writes at a fixed rate. Latencies count from the time when a write was due, and include failures.
type traffic struct {
	leases, pods              *resource
	started                   time.Time
	stopped                   atomic.Bool
	running                   sync.WaitGroup
	acknowledged, failedLists atomic.Int64

	sync.Mutex
	latencies  []time.Duration
	open       map[time.Time]bool // by due time
	lastPrompt []time.Time        // for each member, the due time of its last prompt success
}

func begin(leases, pods *resource) *traffic {
	t := &traffic{leases: leases, pods: pods, started: time.Now(), open: map[time.Time]bool{}}
	t.lastPrompt = make([]time.Time, len(leases.clients))
	interval := renewal * leasesPerPod / (leasesPerPod + 1) / time.Duration(len(leases.objects))
	t.running.Go(func() {
		for n := 0; n == 0 || !t.stopped.Load(); n++ {
			r, due := leases, t.started.Add(time.Duration(n)*interval)
			if n%(leasesPerPod+1) == leasesPerPod {
				r = pods
			}
			i := r.next()
			t.running.Go(func() { t.write(r, i, due) })
			time.Sleep(time.Until(due.Add(interval)))
		}
	})
	return t
}

func (t *traffic) write(r *resource, i int, due time.Time) {
	t.Lock()
	t.open[due] = true
	t.Unlock()
	err := r.write(i, due)
	latency := time.Since(due)
	t.Lock()
	defer t.Unlock()
	delete(t.open, due)
	t.latencies = append(t.latencies, latency)
	if err == nil {
		t.acknowledged.Add(1)
		if latency < prompt {
			t.lastPrompt[r.memberOf(i)] = due
		}
	}
}

// beginList starts a list that the end of the phase waits for.
func (t *traffic) beginList(member int) {
	t.running.Go(func() {
		ctx, cancel := context.WithTimeout(context.Background(), stepLimit)
		defer cancel()
		if err := t.pods.list(ctx, member); err != nil {
			log.Print("list: ", err)
			t.failedLists.Add(1)
		}
	})
}

// awaitRecovery waits until all earlier writes have ended, and each member has promptly acknowledged a later one.
func (t *traffic) awaitRecovery() error {
	now := time.Now()
	recovered := func() bool {
		t.Lock()
		defer t.Unlock()
		if slices.ContainsFunc(t.lastPrompt, now.After) {
			return false
		}
		for due := range t.open {
			if due.Before(now) {
				return false
			}
		}
		return true
	}
	if !await(recovered, recoveryLimit) {
		return fmt.Errorf("no recovery within %v", recoveryLimit)
	}
	return nil
}

// end waits for the open writes and their events. The history counts the events that never come.
func (t *traffic) end(result figures) {
	t.stopped.Store(true)
	t.running.Wait()
	await(func() bool { return t.leases.history.caughtUp() && t.pods.history.caughtUp() }, patience)
	delays := append(t.leases.history.delays(t.started), t.pods.history.delays(t.started)...)
	result["acknowledged"] = float64(t.acknowledged.Load())
	result["failed"] = float64(len(t.latencies)) - result["acknowledged"]
	result["failed_lists"] = float64(t.failedLists.Load())
	result["p50"], result["p99"] = percentile(t.latencies, 50), percentile(t.latencies, 99)
	result["event_p50"], result["event_p99"] = percentile(delays, 50), percentile(delays, 99)
}

func await(condition func() bool, limit time.Duration) bool {
	for end := time.Now().Add(limit); !condition(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			return false
		}
	}
	return true
}

// percentile returns milliseconds, by the nearest rank. If nothing has arrived, it returns the time spent waiting.
func percentile(times []time.Duration, percent int) float64 {
	if len(times) == 0 {
		return patience.Seconds() * 1000
	}
	slices.Sort(times)
	return times[(len(times)*percent-1)/100].Seconds() * 1000
}
