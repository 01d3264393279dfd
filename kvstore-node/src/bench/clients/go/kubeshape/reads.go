package main

import (
	"context"
	"fmt"
	"log"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
)

// progressPeriod is the time between two progress requests of a waiting API server.
const progressPeriod = 100 * time.Millisecond

// get reads an object, which must be at least as new as its last acknowledged write.
func (r *resource) get(i int, due time.Time) error {
	ctx, cancel := context.WithDeadline(context.Background(), due.Add(patience))
	defer cancel()
	known := r.objects[i].last.Load()
	answer, err := r.client.Get(ctx, known.key)
	if err != nil {
		return err
	}
	if answer.Header.Revision < known.revision || (len(answer.Kvs) > 0 && answer.Kvs[0].ModRevision < known.revision) {
		r.history.readStale()
	}
	return nil
}

// awaitCache does what an API server does before it serves a consistent list from its cache: it reads the current
// revision, and requests progress until its watcher has reached that revision.
func (r *resource) awaitCache(ctx context.Context, member int) {
	answer, err := r.client.Get(ctx, r.prefix)
	for err == nil && r.history.progressOf(member) < answer.Header.Revision {
		r.members[member].RequestProgress(ctx) // fails while the member is down
		select {
		case <-ctx.Done():
			return
		case <-time.After(progressPeriod):
		}
	}
}

// watch starts a watcher at each member. If one ends, the next continues after its last event.
func (r *resource) watch(from int64) {
	r.history.begin(len(r.members), len(r.objects))
	for member := range r.members {
		go func(from int64) {
			for ; ; time.Sleep(progressPeriod) {
				from = r.follow(member, from)
			}
		}(from)
	}
}

func (r *resource) follow(member int, from int64) int64 {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	for answer := range r.members[member].Watch(ctx, r.prefix, etcd.WithPrefix(), etcd.WithPrevKV(), etcd.WithRev(from)) {
		if answer.Err() != nil && r.watchErrors.Add(1) <= loggedErrors {
			log.Printf("watch of %s at member %d: %v", r.prefix, member, answer.Err())
		}
		if answer.IsProgressNotify() {
			r.history.progressed(member, answer.Header.Revision)
		}
		for _, e := range answer.Events {
			r.history.saw(member, newChange(string(e.Kv.Key), e.Kv.Value, e.PrevKv.GetModRevision()), e.Kv.ModRevision)
			from = e.Kv.ModRevision + 1
		}
	}
	return from
}

// list streams all objects, as a starting API server does.
func (r *resource) list(ctx context.Context, member int) error {
	chunks, err := r.members[member].GetStream(ctx, r.prefix, etcd.WithPrefix())
	if err != nil {
		return err
	}
	done, end := showProgress("objects listed", len(r.objects))
	defer end()
	var last string
	var revision, newest int64
	for chunk := range chunks {
		if chunk.Err() != nil {
			return chunk.Err()
		}
		for _, kv := range chunk.Kvs {
			if string(kv.Key) <= last || len(kv.Value) < r.smallest || len(kv.Value) > r.largest {
				return fmt.Errorf("the list has a wrong entry for %s", kv.Key)
			}
			last, newest = string(kv.Key), max(newest, kv.ModRevision)
		}
		done.Add(int64(len(chunk.Kvs)))
		revision = chunk.GetHeader().GetRevision()
	}
	if newest > revision {
		return fmt.Errorf("the list of revision %d has a write of revision %d", revision, newest)
	}
	r.history.listed(revision, int(done.Load()))
	return nil
}
