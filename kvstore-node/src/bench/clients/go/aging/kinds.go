package main

import (
	"context"
	"errors"
	"io"
	"sync/atomic"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// Leases that interrupted calls leave behind expire after this time.
const ttlSeconds = 3

// kind is a kind of call, together with the calls that it needs, such as the grant of a lease.
type kind struct {
	name   string
	weight int // of about 10,000
	run    func(call, context.Context) error
	usual  atomic.Int64 // the nanoseconds of its last successful call
}

// call has the arguments of a call. If the call will be interrupted, the lock may never be free.
type call struct {
	*clientv3.Client
	key, lock string
}

var kinds = []*kind{
	{name: "get", weight: 4000, run: func(c call, ctx context.Context) error { return errorOf(c.Get(ctx, c.key)) }},
	{name: "get-stale", weight: 3500, run: func(c call, ctx context.Context) error {
		return errorOf(c.Get(ctx, c.key, clientv3.WithSerializable()))
	}},
	{name: "put", weight: 700, run: func(c call, ctx context.Context) error { return errorOf(c.Put(ctx, c.key, "value")) }},
	{name: "delete", weight: 200, run: func(c call, ctx context.Context) error { return errorOf(c.Delete(ctx, c.key)) }},
	{name: "txn", weight: 300, run: call.txn},
	{name: "list", weight: 200, run: func(c call, ctx context.Context) error {
		return errorOf(c.Get(ctx, "small/", clientv3.WithPrefix(), clientv3.WithLimit(10)))
	}},
	{name: "range-stream", weight: 300, run: func(c call, ctx context.Context) error { return c.stream(ctx, c.key) }},
	{name: "members", weight: 100, run: func(c call, ctx context.Context) error { return errorOf(c.MemberList(ctx)) }},
	{name: "users", weight: 50, run: func(c call, ctx context.Context) error { return errorOf(c.UserList(ctx)) }},
	{name: "watch", weight: 200, run: call.watchOwnWrite},
	{name: "watch-old", weight: 50, run: func(c call, ctx context.Context) error { return c.watch(ctx, "fixed", 1) }},
	{name: "keepalive", weight: 300, run: func(c call, ctx context.Context) error { return errorOf(c.KeepAliveOnce(ctx, 1)) }},
	{name: "lock", weight: 40, run: func(c call, ctx context.Context) error {
		return c.inSession(ctx, func(s *concurrency.Session) error { return concurrency.NewMutex(s, c.lock).Lock(ctx) })
	}},
	{name: "campaign", weight: 20, run: func(c call, ctx context.Context) error {
		return c.inSession(ctx, func(s *concurrency.Session) error { return concurrency.NewElection(s, c.lock).Campaign(ctx, "go") })
	}},
	{name: "large-list", weight: 3, run: func(c call, ctx context.Context) error {
		return errorOf(c.Get(ctx, "large/", clientv3.WithPrefix()))
	}},
	{name: "large-range-stream", weight: 25, run: func(c call, ctx context.Context) error { return c.stream(ctx, "large/") }},
	{name: "large-snapshot", weight: 3, run: call.snapshot},
}

func errorOf[T any](_ T, err error) error {
	return err
}

func (c call) txn(ctx context.Context) error {
	isNew := clientv3.Compare(clientv3.Version(c.key), "=", 0)
	return errorOf(c.Txn(ctx).If(isNew).Then(clientv3.OpPut(c.key, "value")).Else(clientv3.OpGet(c.key)).Commit())
}

func (c call) stream(ctx context.Context, prefix string) error {
	parts, err := c.GetStream(ctx, prefix, clientv3.WithPrefix())
	if err != nil {
		return err
	}
	return errorOf(clientv3.GetStreamToGetResponse(parts))
}

func (c call) watchOwnWrite(ctx context.Context) error {
	written, err := c.Put(ctx, c.key, "value")
	if err != nil {
		return err
	}
	return c.watch(ctx, c.key, written.Header.Revision)
}

// watch waits for an event, or for the answer that the revision is compacted.
func (c call) watch(ctx context.Context, key string, revision int64) error {
	response := <-c.Watch(ctx, key, clientv3.WithRev(revision), clientv3.WithPrevKV())
	if len(response.Events) == 0 && response.CompactRevision == 0 {
		return errors.Join(errors.New("the watch ended"), response.Err())
	}
	return nil
}

func (c call) inSession(ctx context.Context, use func(*concurrency.Session) error) error {
	session, err := concurrency.NewSession(c.Client, concurrency.WithTTL(ttlSeconds), concurrency.WithContext(ctx))
	if err != nil {
		return err
	}
	return errors.Join(use(session), session.Close())
}

func (c call) snapshot(ctx context.Context) error {
	response, err := c.SnapshotWithVersion(ctx)
	if err != nil {
		return err
	}
	defer response.Snapshot.Close()
	return errorOf(io.Copy(io.Discard, response.Snapshot))
}
