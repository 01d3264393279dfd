package main

import (
	"context"
	"fmt"
	"os"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const leaseSeconds = 5

// quiet holds a lease with etcd's client, and sends four puts for each linearizable get on the same connection.
// A latency counts from the moment when the request was due, also if the request fails.
func quiet(r *result) {
	ctx, cancel := context.WithDeadline(context.Background(), r.until.Add(time.Minute))
	defer cancel()
	client := must(clientv3.New(clientv3.Config{Endpoints: []string{*endpoint}, Logger: zap.NewNop()}))
	lease := must(client.Grant(ctx, leaseSeconds)).ID
	renewals := must(client.KeepAlive(ctx, lease))
	held, lost := context.WithCancel(ctx)
	go func() {
		for range renewals {
		}
		lost()
	}()

	kv := pb.NewKVClient(client.ActiveConnection()) // does not hide errors by retries
	key, value := fmt.Appendf(nil, "/quiet/%d", os.Getpid()), randomBytes(smallValue)
	r.atRate(func(number int, due time.Time) {
		call, cancel := context.WithTimeout(ctx, *timeout)
		defer cancel()
		var err error
		if number%5 == 4 {
			_, err = kv.Range(call, &pb.RangeRequest{Key: key})
		} else {
			_, err = kv.Put(call, &pb.PutRequest{Key: key, Value: value})
		}
		r.ended(due, err)
	}).Wait()

	_, err := client.KeepAliveOnce(held, lease)
	r.LeaseLived = err == nil
}
