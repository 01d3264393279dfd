// Recipes for PaxosKV with etcd's Go client: go run . lock|elect|register|cache
package main

import (
	"cmp"
	"context"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	ttlSeconds = 10
	// Longer than the request timeout of the nodes, so that a write has a known outcome if possible.
	requestTimeout = 10 * time.Second
)

var recipes = map[string]func(context.Context, *clientv3.Client) error{
	"lock": lock, "elect": elect, "register": register, "cache": cache,
}

func main() {
	if len(os.Args) != 2 || recipes[os.Args[1]] == nil {
		log.Fatal("usage: go run . lock|elect|register|cache")
	}
	client, err := connect()
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := recipes[os.Args[1]](ctx, client); err != nil && ctx.Err() == nil {
		log.Fatal(err)
	}
}

// connect reads the same variables as etcdctl. With a client certificate, its common name is the user.
func connect() (*clientv3.Client, error) {
	endpoints := cmp.Or(os.Getenv("ETCDCTL_ENDPOINTS"), "localhost:5000,localhost:5001,localhost:5002")
	config := clientv3.Config{Endpoints: strings.Split(endpoints, ","), DialTimeout: 5 * time.Second}
	if ca := os.Getenv("ETCDCTL_CACERT"); ca != "" {
		files := transport.TLSInfo{TrustedCAFile: ca, CertFile: os.Getenv("ETCDCTL_CERT"), KeyFile: os.Getenv("ETCDCTL_KEY")}
		var err error
		if config.TLS, err = files.ClientConfig(); err != nil {
			return nil, err
		}
	}
	return clientv3.New(config)
}

// repeat runs attempt again whenever it fails, until the program is stopped.
func repeat(ctx context.Context, attempt func() error) error {
	for {
		err := attempt()
		if ctx.Err() != nil {
			return nil
		}
		log.Printf("starting again: %v", err)
		time.Sleep(time.Second)
	}
}
