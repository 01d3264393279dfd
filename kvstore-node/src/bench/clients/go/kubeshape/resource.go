package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
)

const (
	fillers      = 64
	pageSize     = 10_000
	loggedErrors = 3
)

var errConflict = errors.New("a condition failed although no other client writes")

// A resource is a kind of object. It has one connection and one watcher at each member.
type resource struct {
	prefix   string
	size     int
	noise    []byte // each value is a part of it
	objects  []object
	order    []int // of the steady writes
	turn     int
	clients  []*etcd.Client
	history  history
	failures atomic.Int64
}

// An object has one write at a time.
type object struct {
	sync.Mutex
	revision int64
	unsure   bool // a failed write on this revision may take effect
}

func newResource(name string, count, size int) *resource {
	random := rand.NewChaCha8([32]byte{})
	r := &resource{prefix: "/registry/" + name + "/", size: size, noise: make([]byte, 1<<20), objects: make([]object, count)}
	random.Read(r.noise)
	r.order = rand.New(random).Perm(count)
	return r
}

func (r *resource) next() int {
	r.turn++
	return r.order[r.turn%len(r.order)]
}

func (r *resource) memberOf(i int) int {
	return i % len(r.clients)
}

// write replaces an object on the condition that nobody has changed it.
func (r *resource) write(i int, due time.Time) error {
	ctx, cancel := context.WithDeadline(context.Background(), due.Add(patience))
	defer cancel()
	// The factor scatters the keys, as generated names do.
	key := fmt.Sprintf("%steam-%d/object-%08x", r.prefix, i%100, uint32(i)*2654435761)
	value := r.noise[rand.IntN(len(r.noise)-r.size):][:r.size]
	o := &r.objects[i]
	o.Lock()
	defer o.Unlock()
	previous, err := o.replace(ctx, r.clients[r.memberOf(i)], key, value)
	r.history.wrote(newChange(key, value, previous), o.revision, due, err)
	if err != nil && r.failures.Add(1) <= loggedErrors {
		log.Printf("write of %s: %v", key, err)
	}
	return err
}

// replace returns the revision of its last condition. It tries again only if an earlier failure explains a conflict.
func (o *object) replace(ctx context.Context, client etcd.KV, key string, value []byte) (int64, error) {
	for {
		previous, unsure := o.revision, o.unsure
		answer, err := client.Txn(ctx).If(etcd.Compare(etcd.ModRevision(key), "=", previous)).
			Then(etcd.OpPut(key, string(value))).Else(etcd.OpGet(key)).Commit()
		if o.unsure = err != nil; o.unsure {
			return previous, err
		}
		if answer.Succeeded {
			o.revision = answer.Header.Revision
			return previous, nil
		}
		o.revision = 0
		for _, current := range answer.Responses[0].GetResponseRange().GetKvs() {
			o.revision = current.ModRevision
		}
		if !unsure || o.revision <= previous {
			return previous, errConflict
		}
	}
}

// fill creates all objects, and returns the number of failed writes. It repeats such a write once, for a complete list.
func (r *resource) fill() int64 {
	var all sync.WaitGroup
	for filler := range fillers {
		all.Go(func() {
			for i := filler; i < len(r.objects); i += fillers {
				if r.write(i, time.Now()) != nil {
					r.write(i, time.Now())
				}
			}
		})
	}
	all.Wait()
	return r.failures.Load()
}

func (r *resource) watch(from int64) {
	r.history.begin(len(r.clients))
	for member, client := range r.clients {
		answers := client.Watch(context.Background(), r.prefix, etcd.WithPrefix(), etcd.WithPrevKV(), etcd.WithRev(from))
		go func() {
			for answer := range answers {
				if answer.Err() != nil {
					log.Printf("watch of %s at member %d: %v", r.prefix, member, answer.Err())
				}
				for _, e := range answer.Events {
					r.history.saw(member, newChange(string(e.Kv.Key), e.Kv.Value, e.PrevKv.GetModRevision()), e.Kv.ModRevision)
				}
			}
		}()
	}
}

// list reads all objects at one revision, as a starting API server does.
func (r *resource) list(ctx context.Context, member int) error {
	last, revision, count := r.prefix, int64(0), 0
	for more := true; more; {
		page, err := r.clients[member].Get(ctx, last+"\x00",
			etcd.WithRange(etcd.GetPrefixRangeEnd(r.prefix)), etcd.WithLimit(pageSize), etcd.WithRev(revision))
		if err != nil {
			return err
		}
		if revision == 0 {
			revision = page.Header.Revision
		}
		for _, kv := range page.Kvs {
			if string(kv.Key) <= last || len(kv.Value) != r.size || kv.ModRevision > revision {
				return fmt.Errorf("the list has a wrong entry for %s", kv.Key)
			}
			last = string(kv.Key)
		}
		more, count = page.More && len(page.Kvs) > 0, count+len(page.Kvs)
	}
	if count != len(r.objects) {
		return fmt.Errorf("listed %d of %d objects", count, len(r.objects))
	}
	return nil
}
