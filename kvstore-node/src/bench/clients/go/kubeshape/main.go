// The client of the figure "kubeshape" of ../../../compare-etcd: a model of the storage traffic of a large Kubernetes.
//
// It reads steps from its standard input, and answers each with a line of JSON. The script measures and limits the members
// between the steps.
package main

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const (
	podsPerNode = 30
	podBytes    = 6000
	leaseBytes  = 550
	patience    = 30 * time.Second // for a write, and for its events
	stepLimit   = 10 * time.Minute
)

type request struct {
	Step     string
	Member   int
	Revision int64
	File     string
	List     bool // whether "begin" also begins a list
}

type figures map[string]float64

// A model stands for one API server at each member.
type model struct {
	endpoints    []string
	tls          *tls.Config
	leases, pods *resource
	traffic      *traffic
}

func main() {
	var files transport.TLSInfo
	nodes := flag.Int("nodes", 1000, "nodes of Kubernetes")
	endpoints := flag.String("endpoints", "", "URLs of the members")
	flag.StringVar(&files.TrustedCAFile, "cacert", "", "the authority of the members")
	flag.StringVar(&files.CertFile, "cert", "", "the certificate of this client")
	flag.StringVar(&files.KeyFile, "key", "", "its key")
	flag.Parse()
	config, err := files.ClientConfig()
	if err != nil {
		log.Fatal(err)
	}
	m := &model{
		endpoints: strings.Split(*endpoints, ","),
		tls:       config,
		leases:    newResource("leases", *nodes, leaseBytes),
		pods:      newResource("pods", *nodes*podsPerNode, podBytes),
	}
	for in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout); in.More(); {
		var r request
		if err := in.Decode(&r); err != nil {
			log.Fatal(err)
		}
		if err := out.Encode(m.answer(r)); err != nil {
			log.Fatal(err)
		}
	}
}

func (m *model) answer(r request) any {
	ctx, cancel := context.WithTimeout(context.Background(), stepLimit)
	defer cancel()
	started := time.Now()
	result := figures{}
	if err := m.take(ctx, r, result); err != nil {
		return map[string]string{"error": err.Error()}
	}
	result["seconds"] = time.Since(started).Seconds()
	return result
}

func (m *model) take(ctx context.Context, r request, result figures) (err error) {
	switch r.Step {
	case "connect":
		err = errors.Join(m.connect(ctx, m.leases), m.connect(ctx, m.pods))
	case "fill":
		result["failed"] = float64(m.leases.fill() + m.pods.fill())
	case "status":
		err = m.status(ctx, result)
	case "watch":
		if err = m.status(ctx, result); err == nil {
			m.leases.watch(int64(result["revision"]) + 1)
			m.pods.watch(int64(result["revision"]) + 1)
		}
	case "begin":
		m.traffic = begin(m.leases, m.pods)
		if r.List {
			m.traffic.beginList(r.Member)
		}
	case "count":
		result["acknowledged"] = float64(m.traffic.acknowledged.Load())
	case "recover":
		err = m.traffic.awaitRecovery()
	case "end":
		m.traffic.end(result)
	case "list":
		err = m.pods.list(ctx, r.Member)
	case "compact":
		_, err = m.pods.clients[r.Member].Compact(ctx, r.Revision)
	case "snapshot":
		err = m.snapshot(ctx, r.Member, r.File)
	case "verify":
		m.leases.history.verify(result)
		m.pods.history.verify(result)
	default:
		err = fmt.Errorf("unknown step %q", r.Step)
	}
	return err
}

func (m *model) dial(member int) (*etcd.Client, error) {
	return etcd.New(etcd.Config{Endpoints: m.endpoints[member : member+1], TLS: m.tls, Logger: zap.NewNop()})
}

func (m *model) connect(ctx context.Context, r *resource) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for member := range m.endpoints {
		client, err := m.dial(member)
		if err != nil {
			return err
		}
		if _, err := client.Get(ctx, r.prefix); err != nil {
			return err
		}
		r.clients = append(r.clients, client)
	}
	return nil
}

func (m *model) status(ctx context.Context, result figures) error {
	answer, err := m.leases.clients[0].Get(ctx, m.leases.prefix)
	if err == nil {
		result["revision"], result["term"] = float64(answer.Header.Revision), float64(answer.Header.RaftTerm)
	}
	return err
}

// snapshot has a connection of its own, as a backup job does.
func (m *model) snapshot(ctx context.Context, member int, path string) error {
	client, err := m.dial(member)
	if err != nil {
		return err
	}
	defer client.Close()
	answer, err := client.SnapshotWithVersion(ctx)
	if err != nil {
		return err
	}
	defer answer.Snapshot.Close()
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	size, err := io.Copy(file, answer.Snapshot)
	if err == nil && size%512 != sha256.Size {
		err = fmt.Errorf("etcdctl would find no checksum in a snapshot of %d bytes", size)
	}
	return errors.Join(err, file.Close())
}
