// Competes for a mutex with a client that replaces its endpoint by the members' own addresses. All other settings are
// the defaults. It answers HTTP requests with 200 while it believes that it owns the mutex, and releases it on SIGTERM.
//
//	autosync ENDPOINT HTTP_ADDRESS
package main

import (
	"context"
	"log"
	"net/http"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: autosync ENDPOINT HTTP_ADDRESS")
	}
	client, err := clientv3.New(clientv3.Config{Endpoints: os.Args[1:2], AutoSyncInterval: time.Second})
	if err != nil {
		log.Fatal(err)
	}
	// Streams that began earlier would stay on the first endpoint.
	for client.Endpoints()[0] == os.Args[1] {
		time.Sleep(100 * time.Millisecond)
	}
	var owns atomic.Bool
	go func() {
		log.Fatal(http.ListenAndServe(os.Args[2], http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if !owns.Load() {
				w.WriteHeader(http.StatusServiceUnavailable)
			}
		})))
	}()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	for ctx.Err() == nil {
		if err := compete(ctx, client, &owns); err != nil {
			log.Print(err)
			time.Sleep(time.Second)
		}
	}
}

func compete(ctx context.Context, client *clientv3.Client, owns *atomic.Bool) error {
	session, err := concurrency.NewSession(client)
	if err != nil {
		return err
	}
	defer session.Close()
	if err := concurrency.NewMutex(session, "/mutex").Lock(ctx); err != nil {
		return err
	}
	owns.Store(true)
	defer owns.Store(false)
	select {
	case <-session.Done():
	case <-ctx.Done():
	}
	return nil
}
