package main

import (
	"context"
	"errors"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// lock writes a key while it holds a lock, and prints the fencing token for other systems.
func lock(ctx context.Context, client *clientv3.Client) error {
	session, err := concurrency.NewSession(client, concurrency.WithTTL(ttlSeconds))
	if err != nil {
		return err
	}
	defer session.Close() // revokes the lease, which releases the lock

	mutex := concurrency.NewMutex(session, "locks/report")
	if err := mutex.Lock(ctx); err != nil {
		return err
	}

	// The lease can expire at any time, so the write checks the lock in the same transaction.
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	response, err := client.Txn(ctx).
		If(mutex.IsOwner()).
		Then(clientv3.OpGet(mutex.Key()), clientv3.OpPut("report", "done")).
		Commit()
	if err != nil {
		return err
	}
	if !response.Succeeded {
		return errors.New("the lock was lost")
	}
	fmt.Println("fencing token", response.Responses[0].GetResponseRange().Kvs[0].CreateRevision)
	return nil
}
