package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"net"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"google.golang.org/grpc"
)

// A job is a load in a trial, with its clients and its keys. All keys have the same value.
type job struct {
	load
	trial         *trial
	network       *network
	prefix, value string
	connected     []*etcd.Client
	locks         []*concurrency.Mutex // of each client, if the load is locked
	work          func() error
	ctx           context.Context // ends with the trial, or when the clients vanish
	cancel        func()
}

func newJob(t *trial, l load) *job {
	j := &job{load: l, trial: t, network: newNetwork(l), prefix: newPrefix(), value: randomValue(l.size)}
	j.ctx, j.cancel = context.WithCancel(t.ctx)
	return j
}

func (j *job) prepare() (err error) {
	if j.program != "login" { // whose work is to connect
		j.connected = make([]*etcd.Client, j.clients)
	}
	err = together(len(j.connected), func(i int) (err error) {
		if j.connected[i], err = j.connect(); err != nil {
			return err
		}
		return errorOf(j.connected[i].Get(j.ctx, j.prefix))
	})
	if err != nil {
		return err
	}
	if j.work, err = programs[j.program](j.ctx, j); err != nil || !j.locked {
		return err
	}
	j.locks = make([]*concurrency.Mutex, len(j.connected))
	return together(len(j.locks), j.holdLock)
}

func (j *job) connect() (*etcd.Client, error) {
	front := j.trial.front
	return front.connect(j.ctx, grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
		return j.network.dial(ctx, front.inside, address)
	}))
}

var errLockLost = fmt.Errorf("%w: a client has lost its lock", errLate)

func (j *job) holdLock(i int) error {
	session, err := concurrency.NewSession(j.connected[i], concurrency.WithTTL(int(j.trial.patience/time.Second)))
	if err != nil {
		return err
	}
	go func() {
		<-session.Done()
		j.report(errLockLost)
	}()
	j.locks[i] = concurrency.NewMutex(session, newPrefix())
	return j.locks[i].Lock(j.ctx)
}

func (j *job) run() {
	j.network.started.Store(true)
	defer j.network.setBusy() // small work can end before its link notices it
	working, done := context.WithCancel(j.ctx)
	defer done()
	if j.hasty {
		for _, client := range j.connected {
			go callHastily(working, client)
		}
	}
	j.report(j.work())
	for _, mutex := range j.locks {
		answer, err := j.trial.healthy.Txn(j.ctx).If(mutex.IsOwner()).Commit()
		if err == nil && !answer.Succeeded {
			err = errLockLost
		}
		j.report(err)
	}
}

// callHastily makes puts whose results do not count, because their timeout is too short for a busy server.
func callHastily(ctx context.Context, client *etcd.Client) {
	for pause(ctx, 5*time.Millisecond) {
		go func() {
			hasty, cancel := context.WithTimeout(ctx, 20*time.Millisecond)
			defer cancel()
			_, _ = client.Put(hasty, "hasty", "x")
		}()
	}
}

func (j *job) report(err error) {
	if err != nil && j.ctx.Err() == nil {
		j.trial.end(fmt.Errorf("%s: %w", j.program, err))
	}
}

// release lets slow and suspended clients finish at full speed, and ends those that vanish.
func (j *job) release() {
	if j.link == vanished {
		j.cancel()
	}
	close(j.network.released)
}

func (j *job) eachClient(task func(*etcd.Client) error) func() error {
	return func() error { return together(j.clients, func(i int) error { return task(j.connected[i]) }) }
}

// eachWorker numbers the workers of all clients from zero.
func (j *job) eachWorker(task func(client *etcd.Client, worker int) error) func() error {
	return func() error {
		return together(j.clients*j.workers, func(i int) error { return task(j.connected[i/j.workers], i) })
	}
}

// eachKey gives each client its own keys, which its workers share.
func (j *job) eachKey(task func(client *etcd.Client, key string) error) error {
	return together(j.clients, func(c int) error {
		return share(j.keys, j.workers, func(i int) error { return task(j.connected[c], j.key(c*j.keys+i)) })
	})
}

func (j *job) key(i int) string { return fmt.Sprintf("%s%07d", j.prefix, i) }

// fill stores the first keys in order, with one call at a time.
func (j *job) fill(ctx context.Context, keys int) error {
	batch := max(1, min(25, 1_000_000/j.size))
	for first := 0; first < keys; first += batch {
		var puts []etcd.Op
		for i := first; i < min(keys, first+batch); i++ {
			puts = append(puts, etcd.OpPut(j.key(i), j.value))
		}
		if _, err := j.trial.healthy.Txn(ctx).Then(puts...).Commit(); err != nil {
			return err
		}
	}
	return nil
}

func (j *job) nextRevision(ctx context.Context) (int64, error) {
	answer, err := j.trial.healthy.Get(ctx, j.prefix)
	if err != nil {
		return 0, err
	}
	return answer.Header.Revision + 1, nil
}

func (j *job) expectCount(ctx context.Context, keys int) error {
	answer, err := j.trial.healthy.Get(ctx, j.prefix, etcd.WithPrefix(), etcd.WithCountOnly())
	if err == nil && answer.Count != int64(keys) {
		return fmt.Errorf("%w: %d of %d acknowledged keys exist", errWrong, answer.Count, keys)
	}
	return err
}

func expectRange(ctx context.Context, client *etcd.Client, key string, count int, value string, options ...etcd.OpOption) error {
	answer, err := client.Get(ctx, key, options...)
	if err != nil {
		return err
	}
	return expectValues(answer.Kvs, count, value)
}

func expectValues(entries []*mvccpb.KeyValue, count int, value string) error {
	if len(entries) != count {
		return fmt.Errorf("%w: %d keys instead of %d", errWrong, len(entries), count)
	}
	for i, entry := range entries {
		if string(entry.GetValue()) != value {
			return fmt.Errorf("%w: %q has another value", errWrong, entry.GetKey())
		}
		if i > 0 && string(entry.Key) <= string(entries[i-1].Key) {
			return fmt.Errorf("%w: %q is out of order", errWrong, entry.Key)
		}
	}
	return nil
}

// newPrefix is unique, because a write of a vanished client may arrive after its trial.
func newPrefix() string { return rand.Text() + "/" }

// randomValue cannot be compressed.
func randomValue(size int) string {
	bytes := make([]byte, size)
	_, _ = rand.Read(bytes) // never fails
	return string(bytes)
}
