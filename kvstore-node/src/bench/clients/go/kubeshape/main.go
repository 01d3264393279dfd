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
	patience  = 30 * time.Second // for a request, and for the events of a write
	stepLimit = time.Hour
)

type request struct {
	Step       string
	Member     int
	Revision   int64
	File       string
	Share      float64 // of the pods that "fill" writes
	Speed      float64 // a factor for the rates of "begin"
	OnlyLeases bool    // whether "begin" leaves out all other requests
	List       bool    // whether "begin" also begins a list
}

type figures map[string]float64

// A model stands for one API server at each member.
type model struct {
	endpoints           []string
	tls                 *tls.Config
	leases, nodes, pods *resource
	traffic             *traffic
	streams             uint64 // of random arrivals so far, as the seed of the next
}

func main() {
	var files transport.TLSInfo
	nodes := flag.Int("nodes", 1000, "nodes of Kubernetes")
	pods := flag.Int("pods", 30_000, "their pods")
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
		leases:    newResource("leases", *nodes, 550, 550),
		nodes:     newResource("minions", *nodes, 50_000, 60_000),
		pods:      newResource("pods", *pods, 10_000, 20_000),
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
		err = errors.Join(m.connect(ctx, m.leases), m.connect(ctx, m.nodes), m.connect(ctx, m.pods))
		result["rate"] = writesPerSecond() * float64(len(m.nodes.objects))
	case "register":
		err = errors.Join(m.leases.fill(len(m.leases.objects)), m.nodes.fill(len(m.nodes.objects)))
		result["errors"] = float64(m.errors())
	case "fill":
		err = m.pods.fill(int(r.Share * float64(len(m.pods.objects))))
	case "status":
		err = m.status(ctx, result)
	case "watch":
		if err = m.status(ctx, result); err == nil {
			for _, each := range m.resources() {
				each.watch(int64(result["revision"]) + 1)
			}
		}
	case "begin":
		m.traffic = begin(m, r)
	case "count":
		result["acknowledged"] = float64(m.traffic.acknowledged.Load())
		result["errors"] = float64(m.errors() - m.traffic.errorsBefore)
		result["small_writes"] = float64(m.traffic.countSmallWrites())
	case "recover":
		err = m.traffic.awaitRecovery()
	case "end":
		m.traffic.end(result)
	case "list":
		err = m.pods.list(ctx, r.Member)
	case "compact":
		_, err = m.pods.members[r.Member].Compact(ctx, r.Revision)
	case "snapshot":
		err = m.snapshot(ctx, r.Member, r.File)
	case "verify":
		for _, each := range m.resources() {
			each.history.verify(result)
		}
	default:
		err = fmt.Errorf("unknown step %q", r.Step)
	}
	return err
}

func (m *model) resources() []*resource {
	return []*resource{m.leases, m.nodes, m.pods}
}

// errors returns the number of failed attempts to write.
func (m *model) errors() int64 {
	return m.leases.errors.Load() + m.nodes.errors.Load() + m.pods.errors.Load()
}

func (m *model) dial(endpoints ...string) (*etcd.Client, error) {
	return etcd.New(etcd.Config{Endpoints: endpoints, TLS: m.tls, Logger: zap.NewNop()})
}

func (m *model) connect(ctx context.Context, r *resource) (err error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for _, endpoint := range m.endpoints {
		client, err := m.dial(endpoint)
		if err != nil {
			return err
		}
		if _, err := client.Get(ctx, r.prefix); err != nil {
			return err
		}
		r.members = append(r.members, client)
	}
	r.client, err = m.dial(m.endpoints...)
	return err
}

func (m *model) status(ctx context.Context, result figures) error {
	answer, err := m.leases.client.Get(ctx, m.leases.prefix)
	if err == nil {
		result["revision"], result["term"] = float64(answer.Header.Revision), float64(answer.Header.RaftTerm)
	}
	return err
}

// snapshot has a connection of its own, as a backup job does.
func (m *model) snapshot(ctx context.Context, member int, path string) error {
	client, err := m.dial(m.endpoints[member])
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
	done, end := showProgress("MB of the snapshot saved", len(m.pods.objects)*(m.pods.smallest+m.pods.largest)/2e6)
	defer end()
	var size int64
	for err == nil {
		var part int64
		part, err = io.CopyN(file, answer.Snapshot, 1e6)
		size += part
		done.Add(1)
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	if err == nil && size%512 != sha256.Size {
		err = fmt.Errorf("etcdctl would find no checksum in a snapshot of %d bytes", size)
	}
	return errors.Join(err, file.Close())
}
