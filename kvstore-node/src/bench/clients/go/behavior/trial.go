package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
)

const (
	// buildUp is the time in which slow and stopped clients take what they can get of the server's memory.
	buildUp       = 2 * time.Second
	betweenRounds = 400 * time.Millisecond
)

// A trial is one run of a scenario on one server. It ends with its first failure.
type trial struct {
	scenario
	direct, front endpoint      // of the neighbor, and of the loads
	patience      time.Duration // the neighbor's timeout, and the TTL of locks
	ctx           context.Context
	end           context.CancelCauseFunc
	healthy       *etcd.Client // writes what the programs read
	neighbor      *neighbor
	jobs          []*job
}

func (t *trial) timeLimit() time.Duration { return t.silence() + time.Minute + 3*t.patience }

// silence is the time between the preparation of the programs and their work.
func (t *trial) silence() time.Duration {
	if t.firewall {
		return firewallTimeout + 5*time.Second
	}
	return 0
}

// run returns the first failure. Links stay slow or stopped until the neighbor has been served beside them, so a
// server cannot pass by waiting for them. Afterwards, the programs must finish too.
func (t *trial) run(ctx context.Context) error {
	t.ctx, t.end = context.WithCancelCause(ctx)
	defer t.end(nil)
	// The server would see a deadline of the context.
	limit := time.AfterFunc(t.timeLimit(), func() { t.end(fmt.Errorf("%w: the programs need more than %v", errLate, t.timeLimit())) })
	defer limit.Stop()
	if err := t.prepare(); err != nil {
		t.end(fmt.Errorf("preparation: %w", err))
		return context.Cause(t.ctx)
	}

	if t.firewall {
		silent, cancel := context.WithTimeout(t.ctx, t.silence())
		defer cancel()
		t.serveNeighborDuring(silent)
	}

	working, finished := context.WithCancel(t.ctx)
	var jobs sync.WaitGroup
	for _, j := range t.jobs {
		jobs.Go(j.run)
	}
	go func() { jobs.Wait(); finished() }()

	t.serveNeighborDuring(t.buildingUp(working))
	for _, j := range t.jobs {
		j.release()
	}
	t.serveNeighborDuring(working)
	return context.Cause(t.ctx)
}

func (t *trial) prepare() (err error) {
	if t.healthy, err = t.direct.connect(t.ctx); err != nil {
		return err
	}
	if t.neighbor, err = newNeighbor(t.ctx, t.direct, t.neighborSize); err != nil {
		return err
	}
	for _, l := range t.loads {
		t.jobs = append(t.jobs, newJob(t, l))
	}
	return together(len(t.jobs), func(i int) error { return t.jobs[i].prepare() })
}

// buildingUp returns a phase that ends when each job has been busy for a while.
func (t *trial) buildingUp(working context.Context) context.Context {
	phase, end := context.WithCancel(working)
	go func() {
		defer end()
		// A job that waits for another one never gets busy.
		waiting, cancel := context.WithTimeout(phase, t.patience)
		defer cancel()
		for _, j := range t.jobs {
			select {
			case <-j.network.busy:
			case <-waiting.Done():
			}
		}
		pause(phase, buildUp)
	}()
	return phase
}

// serveNeighborDuring makes rounds, of which the last one begins after the phase.
func (t *trial) serveNeighborDuring(phase context.Context) {
	for more := true; more; {
		more = pause(phase, betweenRounds)
		if err := t.neighbor.round(t.ctx, t.patience); err != nil {
			t.end(err)
		}
	}
}
