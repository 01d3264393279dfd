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
	loggedErrors = 3
	retryPause   = 20 * time.Millisecond
)

var errConflict = errors.New("a condition failed although no other client writes")

// A resource is a kind of object.
type resource struct {
	prefix            string
	smallest, largest int    // bytes of an object
	noise             []byte // each value is a part of it
	objects           []object
	client            *etcd.Client   // its requests go to the members in turn
	members           []*etcd.Client // one for each member, with the watcher there
	history           history
	errors            atomic.Int64 // failed attempts to write
	watchErrors       atomic.Int64
}

// An object has one write at a time.
type object struct {
	sync.Mutex
	generation int // a new object of the same place has a new name
	revision   int64
	unsure     bool // a failed write on this revision may take effect
	last       atomic.Pointer[version]
}

// A version is the result of an acknowledged put.
type version struct {
	key      string
	revision int64
}

func newResource(name string, count, smallest, largest int) *resource {
	r := &resource{prefix: "/registry/" + name + "/", smallest: smallest, largest: largest}
	r.noise, r.objects = make([]byte, 1<<20), make([]object, count)
	rand.NewChaCha8([32]byte{}).Read(r.noise)
	return r
}

// scatter spreads numbers evenly, as generated names are.
func scatter(i int) uint32 {
	return uint32(i) * 2654435761
}

// update replaces an object, or creates it.
func (r *resource) update(i int, due time.Time) error {
	r.objects[i].Lock()
	defer r.objects[i].Unlock()
	return r.put(i, due)
}

// recreate deletes an object, and creates its successor, as a controller does with a pod.
func (r *resource) recreate(i int, due time.Time) error {
	o := &r.objects[i]
	o.Lock()
	defer o.Unlock()
	if err := r.write(o, r.keyOf(i), nil, due); err != nil {
		return err
	}
	o.generation, o.revision = o.generation+1, 0
	return r.put(i, time.Now())
}

func (r *resource) keyOf(i int) string {
	return fmt.Sprintf("%steam-%d/object-%08x-%d", r.prefix, i%100, scatter(i), r.objects[i].generation)
}

func (r *resource) put(i int, due time.Time) error {
	o, key, size := &r.objects[i], r.keyOf(i), r.smallest+int(scatter(i))%(r.largest-r.smallest+1)
	err := r.write(o, key, r.noise[rand.IntN(len(r.noise)-size):][:size], due)
	if err == nil {
		o.last.Store(&version{key, o.revision})
	}
	return err
}

// write puts a value, or deletes the key if it is nil. Like a kubelet, it tries again after an error.
func (r *resource) write(o *object, key string, value []byte, due time.Time) error {
	ctx, cancel := context.WithDeadline(context.Background(), due.Add(patience))
	defer cancel()
	for {
		previous, err := o.commit(ctx, r.client, key, value)
		if err != nil || value != nil || previous != 0 { // else an earlier attempt has deleted the key
			r.history.wrote(newChange(key, value, previous), o.revision, due, err)
		}
		if err == nil {
			return nil
		}
		if r.errors.Add(1) <= loggedErrors {
			log.Printf("write of %s: %v", key, err)
		}
		if time.Sleep(retryPause); errors.Is(err, errConflict) || ctx.Err() != nil {
			return err
		}
	}
}

// commit writes on the condition that nobody has changed the object, and returns the revision of its last condition.
// It tries again only if an earlier failure explains a conflict.
func (o *object) commit(ctx context.Context, client etcd.KV, key string, value []byte) (int64, error) {
	operation := etcd.OpDelete(key)
	if value != nil {
		operation = etcd.OpPut(key, string(value))
	}
	for {
		previous, unsure := o.revision, o.unsure
		answer, err := client.Txn(ctx).If(etcd.Compare(etcd.ModRevision(key), "=", previous)).
			Then(operation).Else(etcd.OpGet(key)).Commit()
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
		if !unsure || (o.revision != 0 && o.revision <= previous) {
			return previous, errConflict
		}
	}
}

// fill writes the first objects, as fast as the store takes them.
func (r *resource) fill(count int) error {
	var all sync.WaitGroup
	var failed atomic.Int64
	done, end := showProgress(r.prefix+" objects written", count)
	defer end()
	for filler := range fillers {
		all.Go(func() {
			for i := filler; i < count && failed.Load() == 0; i += fillers {
				if r.update(i, time.Now()) != nil {
					failed.Add(1)
				}
				done.Add(1)
			}
		})
	}
	if all.Wait(); failed.Load() > 0 {
		return fmt.Errorf("cannot fill %s", r.prefix)
	}
	return nil
}
