package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// elect works while this process is the leader, and campaigns again when it loses the leadership.
func elect(ctx context.Context, client *clientv3.Client) error {
	return repeat(ctx, func() error { return lead(ctx, client) })
}

func lead(ctx context.Context, client *clientv3.Client) error {
	session, err := concurrency.NewSession(client, concurrency.WithTTL(ttlSeconds))
	if err != nil {
		return err
	}
	defer session.Close() // revokes the lease, so the next candidate does not wait for the TTL

	election := concurrency.NewElection(session, "elections/scheduler")
	if err := election.Campaign(ctx, fmt.Sprint("process ", os.Getpid())); err != nil {
		return err
	}
	fmt.Println("leading with fencing token", election.Rev())
	isLeader := clientv3.Compare(clientv3.CreateRevision(election.Key()), "=", election.Rev())
	for {
		if err := work(ctx, client, isLeader); err != nil {
			return err
		}
		time.Sleep(time.Second)
	}
}

func work(ctx context.Context, client *clientv3.Client, isLeader clientv3.Cmp) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	response, err := client.Txn(ctx).If(isLeader).Then(clientv3.OpPut("scheduler/last-run", time.Now().Format(time.RFC3339))).Commit()
	if err == nil && !response.Succeeded {
		return errors.New("the leadership was lost")
	}
	return err
}
