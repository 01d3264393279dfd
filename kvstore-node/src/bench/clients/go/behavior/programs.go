package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/types/known/emptypb"
)

// A program prepares a job, and returns the work that runs under the conditions of the scenario. Programs are finite,
// check their answers, set no deadlines, and retry only as the client library does by default.
type program func(ctx context.Context, j *job) (work func() error, err error)

var programs = map[string]program{
	"import": importKeys, "take": take, "update": update, "get": get, "list": list, "stream": stream,
	"watch": watch, "replay": replay, "lock": lock, "queue": queue, "login": login,
}

// importKeys lets the workers of each client put that client's keys.
func importKeys(ctx context.Context, j *job) (func() error, error) {
	return func() error {
		err := j.eachKey(func(client *etcd.Client, key string) error { return errorOf(client.Put(ctx, key, j.value)) })
		if err != nil {
			return err
		}
		return j.expectCount(ctx, j.clients*j.keys)
	}, nil
}

// take deletes keys and asks for their values, as the consumer of a queue does.
func take(ctx context.Context, j *job) (func() error, error) {
	return func() error {
		return j.eachKey(func(client *etcd.Client, key string) error {
			answer, err := client.Delete(ctx, key, etcd.WithPrevKV())
			if err != nil {
				return err
			}
			return expectValues(answer.PrevKvs, 1, j.value)
		})
	}, j.fill(ctx, j.clients*j.keys)
}

// update lets each worker change a shared key in the way of Kubernetes: a conflict returns the value for the next try.
func update(ctx context.Context, j *job) (func() error, error) {
	return j.eachWorker(func(client *etcd.Client, worker int) error {
		key := j.key(worker % j.keys)
		for known := int64(0); ; {
			answer, err := client.Txn(ctx).If(etcd.Compare(etcd.ModRevision(key), "=", known)).
				Then(etcd.OpPut(key, j.value)).Else(etcd.OpGet(key)).Commit()
			if err != nil || answer.Succeeded {
				return err
			}
			current := answer.Responses[0].GetResponseRange().GetKvs()
			if err := expectValues(current, 1, j.value); err != nil {
				return err
			}
			known = current[0].ModRevision
		}
	}), j.fill(ctx, j.keys)
}

// get lets each worker read one key.
func get(ctx context.Context, j *job) (func() error, error) {
	return j.eachWorker(func(client *etcd.Client, worker int) error {
		return expectRange(ctx, client, j.key(worker%j.keys), 1, j.value)
	}), j.fill(ctx, j.keys)
}

// list lets each worker read all keys in one answer.
func list(ctx context.Context, j *job) (func() error, error) {
	return j.eachWorker(func(client *etcd.Client, _ int) error {
		return expectRange(ctx, client, j.prefix, j.keys, j.value, etcd.WithPrefix())
	}), j.fill(ctx, j.keys)
}

// stream lets each client open a streamed range for each worker, and read them one after the other.
func stream(ctx context.Context, j *job) (func() error, error) {
	return j.eachClient(func(client *etcd.Client) error {
		var streams []etcd.GetStreamChan
		// The library keeps a goroutine and a part for each stream that is not read to its end.
		defer func() {
			for _, parts := range streams {
				go etcd.GetStreamToGetResponse(parts)
			}
		}()
		for range j.workers {
			parts, err := client.GetStream(ctx, j.prefix, etcd.WithPrefix())
			if err != nil {
				return err
			}
			streams = append(streams, parts)
		}
		for _, parts := range streams {
			answer, err := etcd.GetStreamToGetResponse(parts)
			if err != nil {
				return err
			}
			if err := expectValues(answer.Kvs, j.keys, j.value); err != nil {
				return err
			}
		}
		return nil
	}), j.fill(ctx, j.keys)
}

// watch gives each worker its own watch stream, and then lets a healthy client write the keys.
func watch(ctx context.Context, j *job) (func() error, error) {
	from, err := j.nextRevision(ctx)
	if err != nil {
		return nil, err
	}
	watches := make([]etcd.WatchChan, j.clients*j.workers)
	open := j.eachWorker(func(client *etcd.Client, worker int) error {
		watches[worker] = etcd.NewWatcher(client).Watch(ctx, j.prefix, etcd.WithPrefix(), etcd.WithRev(from), etcd.WithCreatedNotify())
		created := <-watches[worker]
		return created.Err()
	})
	write := func() error { return j.fill(ctx, j.keys) }
	read := j.eachWorker(func(_ *etcd.Client, worker int) error { return receive(j, watches[worker]) })
	return func() error { return all(write, read) }, open()
}

// replay lets each worker watch from before the keys were written. The workers of a client share a stream.
func replay(ctx context.Context, j *job) (func() error, error) {
	from, err := j.nextRevision(ctx)
	if err != nil {
		return nil, err
	}
	return j.eachWorker(func(client *etcd.Client, _ int) error {
		return receive(j, client.Watch(ctx, j.prefix, etcd.WithPrefix(), etcd.WithRev(from)))
	}), j.fill(ctx, j.keys)
}

var errWatchEnded = errors.New("the watch has ended")

// receive expects one event for each key, in order.
func receive(j *job, changes etcd.WatchChan) error {
	next := 0
	for answer := range changes {
		if err := answer.Err(); err != nil {
			return err
		}
		for _, event := range answer.Events {
			if string(event.Kv.Key) != j.key(next) || string(event.Kv.Value) != j.value {
				return fmt.Errorf("%w: an event for %s is not the put of %s", errWrong, event.Kv.Key, j.key(next))
			}
			next++
		}
		if next == j.keys {
			return nil
		}
	}
	return errWatchEnded
}

// lock lets the clients compete for one lock. Each takes it once for each key, to write that key.
func lock(ctx context.Context, j *job) (func() error, error) {
	var owners atomic.Int32
	return j.eachClient(func(client *etcd.Client) error {
		// The lease outlasts the trial, so that nothing excuses a second owner.
		session, err := concurrency.NewSession(client, concurrency.WithTTL(2*int(j.trial.timeLimit()/time.Second)))
		if err != nil {
			return err
		}
		mutex := concurrency.NewMutex(session, j.prefix+"lock")
		return share(j.keys, 1, func(i int) error {
			if err := mutex.Lock(ctx); err != nil {
				return err
			}
			if owners.Add(1) > 1 {
				return fmt.Errorf("%w: a lock has two owners", errWrong)
			}
			_, err := client.Put(ctx, j.key(i), j.value)
			if owners.Add(-1); err != nil {
				return err
			}
			return mutex.Unlock(ctx)
		})
	}), nil
}

// queue lets each worker wait in a call of the service Lock, until a healthy client gives up that worker's lock. No client
// renews the leases, so the connection of a client is silent while it waits.
func queue(ctx context.Context, j *job) (func() error, error) {
	healthy := j.trial.healthy
	owners, results := make([]etcd.LeaseID, j.clients*j.workers), make([]chan error, j.clients*j.workers)
	enqueue := j.eachWorker(func(client *etcd.Client, worker int) error {
		var leases [2]etcd.LeaseID
		for i := range leases {
			granted, err := healthy.Grant(ctx, 2*int64(j.trial.timeLimit()/time.Second))
			if err != nil {
				return err
			}
			leases[i] = granted.ID
		}
		if err := callLock(ctx, healthy, j.key(worker), leases[0]); err != nil {
			return err
		}
		owners[worker], results[worker] = leases[0], make(chan error, 1)
		go func() { results[worker] <- callLock(ctx, client, j.key(worker), leases[1]) }()
		return eventually(ctx, func() error {
			claims, err := healthy.Get(ctx, j.key(worker), etcd.WithPrefix(), etcd.WithCountOnly())
			if err == nil && claims.Count < 2 && len(results[worker]) == 0 {
				return errors.New("a client does not wait for its lock")
			}
			return err
		})
	})
	return j.eachWorker(func(_ *etcd.Client, worker int) error {
		if len(results[worker]) > 0 {
			return cmp.Or(<-results[worker], fmt.Errorf("%w: a lock has two owners", errWrong))
		}
		if _, err := healthy.Revoke(ctx, owners[worker]); err != nil {
			return err
		}
		return <-results[worker]
	}), enqueue()
}

// callLock encodes its request itself, because the messages of this service are in the module of etcd's server.
func callLock(ctx context.Context, client *etcd.Client, name string, lease etcd.LeaseID) error {
	fields := protowire.AppendString(protowire.AppendTag(nil, 1, protowire.BytesType), name)
	fields = protowire.AppendVarint(protowire.AppendTag(fields, 2, protowire.VarintType), uint64(lease))
	request := new(emptypb.Empty)
	request.ProtoReflect().SetUnknown(fields)
	return client.ActiveConnection().Invoke(ctx, "/v3lockpb.Lock/Lock", request, new(emptypb.Empty))
}

// login starts all clients at once, with the same user. Each reads a key.
func login(ctx context.Context, j *job) (func() error, error) {
	return func() error {
		return together(j.clients, func(int) error {
			client, err := j.connect()
			if err != nil {
				return err
			}
			return expectRange(ctx, client, j.key(0), 1, j.value)
		})
	}, j.fill(ctx, 1)
}
