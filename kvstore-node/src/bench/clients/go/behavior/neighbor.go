package main

import (
	"context"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	etcd "go.etcd.io/etcd/client/v3"
)

// A neighbor is a healthy service with its own fast connection, its own keys, and a timeout for each call.
type neighbor struct {
	client        *etcd.Client
	prefix, value string
	events        etcd.WatchChan
}

const neighborKeys = 3

func newNeighbor(ctx context.Context, at endpoint, size int) (*neighbor, error) {
	client, err := at.connect(ctx)
	if err != nil {
		return nil, err
	}
	n := &neighbor{client: client, prefix: newPrefix(), value: randomValue(size)}
	n.events = client.Watch(ctx, n.prefix+"watched", etcd.WithCreatedNotify())
	<-n.events
	return n, together(neighborKeys, func(i int) error { return errorOf(client.Put(ctx, n.key(i), n.value)) })
}

func (n *neighbor) key(i int) string { return fmt.Sprint(n.prefix, i) }

// round makes all kinds of calls at once.
func (n *neighbor) round(ctx context.Context, timeout time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	step := func(name string, call func(context.Context) error) func() error {
		return func() error {
			if err := call(ctx); err != nil {
				return fmt.Errorf("the neighbor's %s: %w", name, err)
			}
			return nil
		}
	}
	return all(step("small put", n.putSmall), step("gets", n.get), step("update", n.update), step("swap", n.swap), step("event", n.awaitEvent))
}

func (n *neighbor) putSmall(ctx context.Context) error {
	return errorOf(n.client.Put(ctx, n.prefix+"small", "x"))
}

func (n *neighbor) get(ctx context.Context) error {
	return together(neighborKeys, func(i int) error { return expectRange(ctx, n.client, n.key(i), 1, n.value) })
}

// update has the form of a write of Kubernetes, whose answer could be large.
func (n *neighbor) update(ctx context.Context) error {
	key := n.key(0)
	answer, err := n.client.Txn(ctx).If(etcd.Compare(etcd.Version(key), ">", 0)).Then(etcd.OpPut(key, n.value)).Else(etcd.OpGet(key)).Commit()
	if err == nil && !answer.Succeeded {
		return fmt.Errorf("%w: %s is gone", errWrong, key)
	}
	return err
}

func (n *neighbor) swap(ctx context.Context) error {
	answer, err := n.client.Put(ctx, n.key(1), n.value, etcd.WithPrevKV())
	if err != nil {
		return err
	}
	return expectValues([]*mvccpb.KeyValue{answer.PrevKv}, 1, n.value)
}

func (n *neighbor) awaitEvent(ctx context.Context) error {
	put, err := n.client.Put(ctx, n.prefix+"watched", n.value)
	if err != nil {
		return err
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case answer, open := <-n.events:
		switch {
		case !open:
			return errWatchEnded
		case answer.Err() != nil:
			return answer.Err()
		case len(answer.Events) != 1 || answer.Events[0].Kv.ModRevision != put.Header.Revision:
			return fmt.Errorf("%w: the next event is not that of revision %d", errWrong, put.Header.Revision)
		}
		return expectValues([]*mvccpb.KeyValue{answer.Events[0].Kv}, 1, n.value)
	}
}
