// The Go client of ../../../aging-check. It gets its work as JSON, and prints the number of calls by kind and outcome.
//
// While less than a third of the calls were interrupted, each call gets a random moment within the usual time of its kind.
// Then it is canceled, its deadline ends, or its connection is cut.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"net"
	"os"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

const (
	workers      = 24
	parallel     = 4 // calls of one connection
	patience     = 2 * time.Minute
	latestMoment = 200 * time.Millisecond
)

type work struct {
	Ports                     []int
	CA, Token, Password, Only string
	Calls, Connections, Seed  int64
}

type load struct {
	work
	tls                             *tls.Config
	weighted                        []*kind
	calls, interrupted, connections atomic.Int64
	mutex                           sync.Mutex
	outcomes                        map[string]int
}

func (l *load) count(kind, outcome string) {
	l.calls.Add(1)
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.outcomes[kind+" "+outcome]++
}

// connect returns a client, and a function that resets its TCP connection.
func (l *load) connect(random *rand.Rand) (*clientv3.Client, func(), error) {
	var socket atomic.Pointer[net.TCPConn]
	dial := func(ctx context.Context, address string) (net.Conn, error) {
		connection, err := new(net.Dialer).DialContext(ctx, "tcp", address)
		if err == nil {
			l.connections.Add(1)
			socket.Store(connection.(*net.TCPConn))
		}
		return connection, err
	}
	config := clientv3.Config{
		Endpoints:   []string{fmt.Sprintf("https://127.0.0.1:%d", l.Ports[random.IntN(len(l.Ports))])},
		TLS:         l.tls,
		Token:       l.Token,
		Logger:      zap.NewNop(),
		DialTimeout: patience,
		DialOptions: []grpc.DialOption{grpc.WithContextDialer(dial)},
	}
	if random.IntN(50) == 0 {
		config.Token, config.Username, config.Password = "", "root", l.Password
	}
	client, err := clientv3.New(config)
	return client, func() {
		if open := socket.Load(); open != nil {
			open.SetLinger(0)
			open.Close()
		}
	}, err
}

// visit makes some calls over a new connection. Half of the connections are cut while the last calls are running.
func (l *load) visit(random *rand.Rand) {
	client, cut, err := l.connect(random)
	if err != nil {
		log.Print("connect: ", err)
		l.count("get", "failed")
		return
	}
	defer client.Close()
	ctx, end := context.WithCancel(context.Background())
	defer end()
	var left atomic.Int64
	left.Store(1 + random.Int64N(1+2*l.Calls/l.Connections))
	cuts := random.IntN(2) == 0
	var callers sync.WaitGroup
	for range parallel {
		own := rand.New(rand.NewPCG(random.Uint64(), 0))
		callers.Go(func() {
			for left.Add(-1) >= 0 {
				l.call(ctx, client, own)
				if cuts && left.Load() <= 0 {
					cut()
					end()
				}
			}
		})
	}
	callers.Wait()
}

func (l *load) call(connected context.Context, client *clientv3.Client, random *rand.Rand) {
	kind := l.weighted[random.IntN(len(l.weighted))]
	// most large answers are interrupted, because they are rare and hold the most
	doomed := (random.IntN(4) > 0 && strings.HasPrefix(kind.name, "large-")) || 3*l.interrupted.Load() < l.calls.Load()
	arguments := call{Client: client, key: fmt.Sprint("small/", random.IntN(200)), lock: fmt.Sprint("lock-", random.Int())}
	if random.IntN(2) == 0 && doomed {
		arguments.lock = "held"
	}
	moment := time.Duration(random.Float64() * float64(kind.usual.Load()))
	limit := patience
	if random.IntN(4) == 0 && doomed {
		limit = moment
	}
	begun := time.Now()
	ctx, cancel := context.WithTimeout(connected, limit)
	defer cancel()
	if doomed && limit == patience {
		defer time.AfterFunc(moment, cancel).Stop()
	}
	err := kind.run(arguments, ctx)
	took := time.Since(begun)
	switch {
	case err == nil:
		kind.usual.Store(int64(min(took, latestMoment)))
		l.count(kind.name, "ok")
	case took >= patience:
		log.Fatalf("%s got no answer: %v", kind.name, err)
	case ctx.Err() != nil || took >= limit || strings.Contains(err.Error(), net.ErrClosed.Error()):
		l.interrupted.Add(1)
		l.count(kind.name, "interrupted")
	default:
		log.Print(kind.name, ": ", err)
		l.count(kind.name, "failed")
	}
}

func main() {
	debug.SetGCPercent(800) // leaves more CPU time to the nodes
	l := &load{outcomes: map[string]int{}}
	if err := json.Unmarshal([]byte(os.Args[1]), &l.work); err != nil {
		log.Fatal(err)
	}
	authority, err := os.ReadFile(l.CA)
	if err != nil {
		log.Fatal(err)
	}
	l.tls = &tls.Config{RootCAs: x509.NewCertPool(), CurvePreferences: []tls.CurveID{tls.X25519, tls.CurveP256}}
	l.tls.RootCAs.AppendCertsFromPEM(authority)
	for _, each := range kinds {
		if regexp.MustCompile(l.Only).MatchString(each.name) {
			each.usual.Store(int64(latestMoment))
			l.weighted = append(l.weighted, slices.Repeat([]*kind{each}, each.weight)...)
		}
	}
	var all sync.WaitGroup
	for worker := range uint64(workers) {
		all.Go(func() {
			random := rand.New(rand.NewPCG(uint64(l.Seed), worker))
			for len(l.weighted) > 0 && (l.calls.Load() < l.Calls || l.connections.Load() < l.Connections) {
				l.visit(random)
			}
		})
	}
	all.Wait()
	fmt.Println("all connected", l.connections.Load())
	for outcome, count := range l.outcomes {
		fmt.Println(outcome, count)
	}
}
