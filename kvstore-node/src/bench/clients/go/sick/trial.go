package main

import (
	"context"
	"fmt"
	"math/rand"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// An application is the client of a trial.
type application interface {
	// send makes request number i. The even ones are writes.
	send(ctx context.Context, i int) error
	// interval is the time between two requests.
	interval() time.Duration
	// finish checks the data, and adds what the application has seen to the result.
	finish(r *result)
}

// A trial is one run of a scenario.
type trial struct {
	sync.Mutex
	ctx       context.Context
	requests  []request
	leaders   []int
	began     time.Time
	incidents []string
}

type request struct {
	kind string
	due  time.Time
	took time.Duration
	err  error
}

func (t *trial) locked(work func()) { t.Lock(); defer t.Unlock(); work() }

// note needs the lock.
func (t *trial) note(format string, arguments ...any) {
	if !t.began.IsZero() && t.ctx.Err() == nil {
		t.incidents = append(t.incidents, fmt.Sprintf("%.1f s: ", time.Since(t.began).Seconds())+fmt.Sprintf(format, arguments...))
	}
}

// followLeader records each leader that two members name at the same time.
func (t *trial) followLeader() {
	var named [4]uint64
	for n := 1; n <= 3; n++ {
		go func() {
			client := connect(url(n, 2379))
			defer client.Close()
			for ; t.ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
				call, cancel := context.WithTimeout(t.ctx, second)
				status, err := pb.NewMaintenanceClient(client.ActiveConnection()).Status(call, &pb.StatusRequest{})
				cancel()
				t.locked(func() {
					if named[n] = 0; err == nil {
						named[n] = status.Leader
					}
					leader := slices.Index(ids[:], named[n])
					agreed := named[n] == named[n%3+1] || named[n] == named[(n+1)%3+1]
					if leader > 0 && agreed && (t.leaders == nil || leader != t.leaders[len(t.leaders)-1]) {
						t.leaders = append(t.leaders, leader)
						t.note("n%d leads", leader)
					}
				})
			}
		}()
	}
}

// load sends requests at a fixed rate, whatever becomes of them. Latencies count from the due time.
func (t *trial) load(a application, done *atomic.Bool) {
	var all sync.WaitGroup
	for i, first := 0, time.Now(); !done.Load(); i++ {
		r := request{kind: []string{"write", "read"}[i%2], due: first.Add(time.Duration(i) * a.interval())}
		time.Sleep(time.Until(r.due))
		all.Go(func() {
			call, cancel := context.WithTimeout(t.ctx, 5*second)
			defer cancel()
			r.err = a.send(call, i)
			r.took = time.Since(r.due)
			t.locked(func() { t.requests = append(t.requests, r) })
		})
	}
	all.Wait()
}

func (s scenario) run() result {
	current = s.name
	shell("rm -rf disk[123]/data")
	for n := 1; n <= 3; n++ {
		start(n)
		defer stop(n, syscall.SIGKILL)
	}
	for n := 1; n <= 3; n++ {
		await(n)
	}
	ctx, cancel := context.WithTimeout(context.Background(), *length+*after+180*second)
	defer cancel()
	t, client := &trial{ctx: ctx}, connect(url(1, 2379), url(2, 2379), url(3, 2379))
	defer client.Close()
	var a application
	if *kubernetes {
		a = startKubernetes(t)
	}
	leader := slices.Index(ids[:], must(client.Status(ctx, url(1, 2379))).Leader)
	t.leaders = []int{leader}
	t.followLeader()
	sick, healthy := leader%3+1, (leader+1)%3+1
	if s.atLeader {
		sick = leader
	}
	if a == nil {
		a = newGoProgram(t, client, sick, healthy)
	}
	var done atomic.Bool
	go func() {
		time.Sleep(2*second + time.Duration(rand.Int63n(int64(second))))
		t.locked(func() {
			if t.began = time.Now(); len(t.leaders) > 1 {
				check(fmt.Errorf("the leader changed before the fault"))
			}
			t.note("n%d leads, n%d is sick", leader, sick)
		})
		s.fault(sick, leader)
		t.locked(func() { t.note("healed") })
		time.Sleep(max(time.Until(t.began.Add(*length+*after)), second))
		done.Store(true)
	}()
	t.load(a, &done)
	var r result
	a.finish(&r)
	cancel()
	t.locked(func() { t.report(&r) })
	return r
}
