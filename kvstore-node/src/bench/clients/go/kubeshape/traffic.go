package main

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// The mean time between two requests of a kind, for one node of Kubernetes. The manual has the sources.
const (
	leaseUpdates    = 10 * time.Second
	nodeUpdates     = 5 * time.Minute
	podUpdates      = time.Minute
	podRecreations  = 4 * time.Minute // two writes each
	reads           = 8 * time.Second
	consistentLists = 200 * time.Second
)

const (
	prompt        = 250 * time.Millisecond
	promptWrites  = 9 // the members get them in turn, so each gets some
	recoveryLimit = 2 * patience
)

// traffic is one phase of requests with random arrivals. Latencies count from the time when a request was due, and include
// retries and failures.
type traffic struct {
	*model
	speed        float64
	started      time.Time
	ctx          context.Context
	stop         context.CancelFunc
	running      sync.WaitGroup
	errorsBefore int64

	acknowledged, failed, failedReads, failedLists atomic.Int64

	sync.Mutex
	smallWrites, gets []time.Duration
	open              map[time.Time]bool // the writes, by their due time
	lastPrompt        []time.Time        // the due times of the latest prompt writes
}

func begin(m *model, r request) *traffic {
	t := &traffic{model: m, speed: max(r.Speed, 1), started: time.Now(), open: map[time.Time]bool{}}
	t.ctx, t.stop = context.WithCancel(context.Background())
	t.errorsBefore = m.errors()
	t.arrive(leaseUpdates, m.leases, t.renew)
	if r.OnlyLeases {
		return t
	}
	t.arrive(nodeUpdates, m.nodes, func(i int, due time.Time) { t.write(1, m.nodes.update, i, due) })
	t.arrive(podUpdates, m.pods, func(i int, due time.Time) { t.write(1, m.pods.update, i, due) })
	t.arrive(podRecreations, m.pods, func(i int, due time.Time) { t.write(2, m.pods.recreate, i, due) })
	t.arrive(2*reads, m.leases, func(i int, due time.Time) { t.get(m.leases, i, due) })
	t.arrive(2*reads, m.pods, func(i int, due time.Time) { t.get(m.pods, i, due) })
	t.arrive(consistentLists, m.pods, func(i int, _ time.Time) { m.pods.awaitCache(t.ctx, i%len(m.pods.members)) })
	if r.List {
		t.beginList(r.Member)
	}
	return t
}

// writesPerSecond is the mean rate of all writes for one node of Kubernetes.
func writesPerSecond() float64 {
	return 1/leaseUpdates.Seconds() + 1/nodeUpdates.Seconds() + 1/podUpdates.Seconds() + 2/podRecreations.Seconds()
}

// arrive starts requests for random objects as a Poisson process. Each system gets the same arrivals in the same phase.
func (t *traffic) arrive(period time.Duration, r *resource, request func(i int, due time.Time)) {
	t.streams++
	random := rand.New(rand.NewPCG(t.streams, 0))
	mean := float64(period) / float64(len(t.leases.objects)) / t.speed
	t.running.Go(func() {
		for due := t.started; ; {
			i, at := random.IntN(len(r.objects)), due
			t.running.Go(func() { request(i, at) })
			due = due.Add(time.Duration(random.ExpFloat64() * mean))
			select {
			case <-t.ctx.Done():
				return
			case <-time.After(time.Until(due)):
			}
		}
	})
}

func (t *traffic) renew(i int, due time.Time) {
	latency := t.write(1, t.leases.update, i, due)
	t.Lock()
	defer t.Unlock()
	t.smallWrites = append(t.smallWrites, latency)
}

func (t *traffic) countSmallWrites() int {
	t.Lock()
	defer t.Unlock()
	return len(t.smallWrites)
}

func (t *traffic) write(writes int64, request func(int, time.Time) error, i int, due time.Time) time.Duration {
	t.Lock()
	t.open[due] = true
	t.Unlock()
	err := request(i, due)
	latency := time.Since(due)
	t.Lock()
	defer t.Unlock()
	delete(t.open, due)
	if err != nil {
		t.failed.Add(1)
		return latency
	}
	t.acknowledged.Add(writes)
	if latency < prompt {
		t.lastPrompt = append(t.lastPrompt[max(0, len(t.lastPrompt)-promptWrites+1):], due)
	} else {
		t.lastPrompt = nil
	}
	return latency
}

func (t *traffic) get(r *resource, i int, due time.Time) {
	if err := r.get(i, due); err != nil && t.failedReads.Add(1) <= loggedErrors {
		log.Print("read: ", err)
	}
	latency := time.Since(due)
	t.Lock()
	defer t.Unlock()
	t.gets = append(t.gets, latency)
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

// awaitRecovery waits until all earlier writes have ended, and several later ones in a row were prompt.
func (t *traffic) awaitRecovery() error {
	now := time.Now()
	recovered := func() bool {
		t.Lock()
		defer t.Unlock()
		if len(t.lastPrompt) < promptWrites || slices.ContainsFunc(t.lastPrompt, now.After) {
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

// end waits for the open requests, and for the events of the writes. The history counts the events that never come.
func (t *traffic) end(result figures) {
	t.stop()
	t.running.Wait()
	for _, r := range t.resources() {
		await(r.history.caughtUp, patience)
	}
	result["acknowledged"] = float64(t.acknowledged.Load())
	result["failed"] = float64(t.failed.Load())
	result["errors"] = float64(t.errors() - t.errorsBefore)
	result["failed_reads"] = float64(t.failedReads.Load())
	result["failed_lists"] = float64(t.failedLists.Load())
	for name, times := range map[string][]time.Duration{"": t.smallWrites, "read_": t.gets, "event_": t.leases.history.delays(t.started)} {
		result[name+"p50"], result[name+"p99"] = percentile(times, 50), percentile(times, 99)
	}
	result["longest"] = percentile(t.smallWrites, 100)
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
