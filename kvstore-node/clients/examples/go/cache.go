package main

import (
	"context"
	"errors"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// cache keeps a copy of the keys with a prefix. It lists them again if the watch ends, for example after a compaction.
func cache(ctx context.Context, client *clientv3.Client) error {
	return repeat(ctx, func() error { return listAndWatch(ctx, client, "services/") })
}

func listAndWatch(ctx context.Context, client *clientv3.Client, prefix string) error {
	listCtx, cancelList := context.WithTimeout(ctx, requestTimeout)
	defer cancelList()
	list, err := client.Get(listCtx, prefix, clientv3.WithPrefix())
	if err != nil {
		return err
	}
	entries := map[string]string{}
	for _, entry := range list.Kvs {
		entries[string(entry.Key)] = string(entry.Value)
	}
	fmt.Println(entries)

	// Without WithRequireLeader, a watch on a node that is cut off from the cluster stays silent.
	watchCtx, cancelWatch := context.WithCancel(clientv3.WithRequireLeader(ctx))
	defer cancelWatch()
	for response := range client.Watch(watchCtx, prefix, clientv3.WithPrefix(), clientv3.WithRev(list.Header.Revision+1)) {
		if err := response.Err(); err != nil {
			return err
		}
		for _, event := range response.Events {
			if event.Type == clientv3.EventTypeDelete {
				delete(entries, string(event.Kv.Key))
			} else {
				entries[string(event.Kv.Key)] = string(event.Kv.Value)
			}
		}
		fmt.Println(entries)
	}
	return errors.New("the watch has ended")
}
