package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// register keeps a key with the address of this process while it runs.
func register(ctx context.Context, client *clientv3.Client) error {
	key := fmt.Sprint("services/web/", os.Getpid())
	return repeat(ctx, func() error {
		session, err := concurrency.NewSession(client, concurrency.WithTTL(ttlSeconds))
		if err != nil {
			return err
		}
		defer session.Close() // revokes the lease, which deletes the key

		putCtx, cancel := context.WithTimeout(ctx, requestTimeout)
		defer cancel()
		if _, err := client.Put(putCtx, key, "localhost:8080", clientv3.WithLease(session.Lease())); err != nil {
			return err
		}
		fmt.Println("registered", key)
		select {
		case <-session.Done():
			return errors.New("the lease has ended")
		case <-ctx.Done():
			return nil
		}
	})
}
