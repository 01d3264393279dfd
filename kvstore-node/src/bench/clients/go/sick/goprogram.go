package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
)

// A goProgram is etcd's Go client at its defaults, with 100 puts and 100 linearizable gets a second. A stream stays at one
// member, so it has a lease and a watch that begin at the sick member, and another pair at a healthy one.
type goProgram struct {
	*trial
	client  *etcd.Client
	acked   map[string]time.Time
	newest  int64 // the highest revision that any answer has shown
	stale   int
	leases  []func() string
	watches []*[]event
}

func newGoProgram(t *trial, client *etcd.Client, sick, healthy int) *goProgram {
	p := &goProgram{trial: t, client: client, acked: map[string]time.Time{}}
	for _, n := range []int{sick, healthy} {
		p.leases, p.watches = append(p.leases, p.keepLease(n)), append(p.watches, p.watch(n))
	}
	return p
}

func (t *goProgram) interval() time.Duration { return 5 * time.Millisecond }

func (t *goProgram) send(ctx context.Context, i int) error {
	key, op, known := fmt.Sprintf("k/%06d", i), etcd.OpGet("k/000000"), int64(0)
	if i%2 == 0 {
		op = etcd.OpPut(key, strings.Repeat("v", 100))
	}
	t.locked(func() { known = t.newest })
	answer, err := t.client.Do(ctx, op)
	if err != nil {
		return err
	}
	t.locked(func() {
		var revision int64
		if op.IsPut() {
			t.acked[key], revision = time.Now(), answer.Put().Header.Revision
		} else {
			revision = answer.Get().Header.Revision
		}
		if t.newest = max(t.newest, revision); revision < known {
			t.stale++
		}
	})
	return nil
}

func (t *goProgram) finish(r *result) {
	r.wrong = t.verify(t.watches...)
	for _, fate := range t.leases {
		r.lostLease = fate() != "kept" || r.lostLease
	}
	t.locked(func() {
		for _, events := range t.watches {
			for _, e := range *events {
				if acked, ok := t.acked[e.key]; ok {
					r.watch = max(r.watch, e.at.Sub(acked))
				}
			}
		}
	})
}

// keepLease opens streams until the round robin picks member n. Its result tells what became of the lease.
func (t *goProgram) keepLease(n int) func() string {
	id := must(t.client.Grant(t.ctx, 10)).ID
	for {
		lessor := etcd.NewLease(t.client)
		answers := must(lessor.KeepAlive(t.ctx, id))
		if first := <-answers; first == nil {
			check(fmt.Errorf("no keep-alive was answered"))
		} else if first.MemberId != ids[n] {
			lessor.Close()
			continue
		}
		var closed atomic.Bool
		go func() {
			for range answers {
			}
			if !closed.Swap(true) {
				t.locked(func() { t.note("the keep-alive that began at n%d ended", n) })
			}
		}()
		return func() string {
			defer lessor.Close()
			if gaveUp := closed.Swap(true); gaveUp {
				return "LOST"
			} else if must(t.client.TimeToLive(t.ctx, id)).TTL <= 0 {
				return "EXPIRED"
			}
			return "kept"
		}
	}
}

type event struct {
	key string
	at  time.Time
}

// watch begins at member n. When the watch is cancelled, the application opens it again after its last event.
func (t *goProgram) watch(n int) *[]event {
	events, next := new([]event), int64(1)
	open := func(watcher etcd.Watcher) etcd.WatchChan {
		return watcher.Watch(etcd.WithRequireLeader(t.ctx), "k/", etcd.WithPrefix(), etcd.WithRev(next), etcd.WithCreatedNotify())
	}
	for {
		watcher := etcd.NewWatcher(t.client)
		answers := open(watcher)
		if first := <-answers; first.Header.GetMemberId() != ids[n] {
			check(first.Err())
			watcher.Close()
			continue
		}
		go func() {
			defer watcher.Close()
			for ; t.ctx.Err() == nil; answers = open(watcher) {
				for answer := range answers {
					t.locked(func() {
						if answer.Err() != nil {
							t.note("the watch that began at n%d ended: %v", n, answer.Err())
						}
						for _, e := range answer.Events {
							*events, next = append(*events, event{string(e.Kv.Key), time.Now()}), e.Kv.ModRevision+1
						}
					})
				}
				time.Sleep(100 * time.Millisecond)
			}
		}()
		return events
	}
}

// verify compares the acknowledged puts and the events with what each member holds.
func (t *goProgram) verify(watches ...*[]event) (wrong []string) {
	complain := func(count int, what string) {
		if count > 0 {
			wrong = append(wrong, fmt.Sprint(count, " ", what))
		}
	}
	var keys []string
	for n := 1; n <= 3; n++ {
		await(n)
		client, lost, repeated := connect(url(n, 2379)), maps.Clone(t.acked), 0
		keys = nil
		for _, kv := range must(client.Get(t.ctx, "k/", etcd.WithPrefix(), etcd.WithSort(etcd.SortByModRevision, etcd.SortAscend))).Kvs {
			delete(lost, string(kv.Key))
			keys, repeated = append(keys, string(kv.Key)), repeated+int(kv.Version-1)
		}
		client.Close()
		complain(len(lost), fmt.Sprint("puts lost at n", n))
		complain(repeated, fmt.Sprint("puts repeated at n", n))
	}
	complain(t.stale, "stale answers")
	for _, events := range watches {
		equal := false
		for end := time.Now().Add(5 * second); !equal && time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
			t.locked(func() {
				equal = slices.EqualFunc(*events, keys, func(e event, key string) bool { return e.key == key })
			})
		}
		if !equal {
			t.locked(func() {
				wrong = append(wrong, fmt.Sprintf("a watch differs (%d events, %d keys)", len(*events), len(keys)))
			})
		}
	}
	return
}
