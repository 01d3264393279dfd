package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// These limits only end what hangs.
const (
	buildLimit    = 30 * time.Minute
	startLimit    = 3 * time.Minute
	recoveryLimit = time.Minute
)

// A server is a running cluster of one member.
type server struct {
	build
	settings
	directory, log string
	grpc, http     endpoint
	inside         *namespace // only with a firewall
	process        *process
	group          controlGroup
	memoryNote     string
}

// memory is in MiB. A node plans with the size of its container, and is killed above the limit.
type memory struct{ heap, container, limit int }

func memoryOf(b build, s settings) memory {
	switch {
	case !s.littleMemory:
		return memory{512, 1536, 1536} // the operator's default
	case b.jars != "":
		return memory{128, 256, 452} // a JVM does not fit in 256 MiB; sizing.md names this least container
	}
	return memory{128, 256, 256}
}

// start returns when the server is ready and has proved its build. Call stop also after an error.
func (s *server) start(ctx context.Context) (err error) {
	if s.directory, err = os.MkdirTemp("", "paxoskv-behavior-"); err != nil {
		return err
	}
	addresses, err := freeAddresses(3)
	if err != nil {
		return err
	}
	if s.firewall {
		if s.inside, err = newFirewall(firewallTimeout); err != nil {
			return err
		}
	}
	s.grpc = endpoint{address: addresses[0], inside: s.inside}
	if s.tls {
		if s.grpc.tls, err = createCertificate(s.directory); err != nil {
			return err
		}
	}
	if s.http = s.grpc; s.isEtcd {
		err = s.launchEtcd(ctx, addresses[1])
	} else {
		s.http.address = addresses[2]
		err = s.launchNode(ctx, addresses[1])
	}
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(s.process.alive, startLimit)
	defer cancel()
	if err := eventually(ctx, func() error { return errorOf(s.http.fetch(ctx, "/readyz")) }); err != nil {
		return cmp.Or(context.Cause(s.process.alive), err)
	}
	shown, err := s.evidence(ctx)
	if err != nil {
		return err
	}
	return s.prove(shown)
}

// launchEtcd sets no limit. etcd cannot plan for one, and its death would excuse the subject.
func (s *server) launchEtcd(ctx context.Context, peer string) (err error) {
	words := []string{s.executable, "--log-level", "error", "--data-dir", "data", "--initial-cluster", "default=http://" + peer,
		"--listen-peer-urls", "http://" + peer, "--initial-advertise-peer-urls", "http://" + peer,
		"--listen-client-urls", s.grpc.url(), "--advertise-client-urls", s.grpc.url()}
	if s.tls {
		words = append(words, "--cert-file", certificateFile, "--key-file", keyFile)
	}
	s.memoryNote = "no memory limit"
	s.process, err = s.inside.spawn(ctx, s.directory, s.log, nil, words...)
	return err
}

func (s *server) launchNode(ctx context.Context, peer string) (err error) {
	cluster := fmt.Appendf(nil, `[{"data": "data", "rpc": %q, "store": %q, "grpc": %q}]`, peer, s.http.address, s.grpc.address)
	if err := os.WriteFile(filepath.Join(s.directory, "cluster.json"), cluster, 0o600); err != nil {
		return err
	}
	m := memoryOf(s.build, s.settings)
	words := []string{s.executable, "node", "--cluster", "cluster.json", "--index", "0"}
	variables := []string{fmt.Sprintf("PAXOSKV_JAVA_OPTS=-Xmx%dm", m.heap), fmt.Sprintf("PAXOSKV_MEMORY_LIMIT=%dM", m.container)}
	if s.tls {
		words = append(words, "--tls-cert", certificateFile, "--tls-key", keyFile, "--tls-ca", certificateFile)
		variables = append(variables, "PAXOSKV_TLS_PROTECT_ADMINISTRATION=false")
	}
	if s.group, err = newControlGroup(filepath.Base(s.directory), m.limit); err == nil {
		words = s.group.enclose(words)
		s.memoryNote = fmt.Sprintf("a heap of %d MiB and an enforced limit of %d MiB", m.heap, m.limit)
	} else if s.littleMemory && os.Getenv("REQUIRE_TOOLS") != "" {
		return fmt.Errorf("cannot enforce the memory limit: %w", err)
	} else {
		s.memoryNote = fmt.Sprintf("a heap of %d MiB and NO enforced limit (%v)", m.heap, err)
	}
	s.process, err = s.inside.spawn(ctx, s.directory, s.log, variables, words...)
	return err
}

func (s *server) evidence(ctx context.Context) (e evidence, err error) {
	if e.executable, err = os.Readlink(s.process.procFile("exe")); err != nil {
		return e, err
	}
	commandLine, err := os.ReadFile(s.process.procFile("cmdline"))
	if err != nil {
		return e, err
	}
	metrics, err := s.grpc.fetch(ctx, "/metrics")
	if err != nil {
		return e, err
	}
	e.commandLine, e.isEtcd = string(commandLine), !strings.Contains(string(metrics), "\npaxoskv_")
	path := "/api/v1/cluster"
	if e.isEtcd {
		path = "/version"
	}
	body, err := s.http.fetch(ctx, path)
	if err != nil {
		return e, err
	}
	var answer struct{ Version, EtcdServer string }
	err = json.Unmarshal(body, &answer)
	e.version = cmp.Or(answer.Version, answer.EtcdServer)
	return e, err
}

// startProxy puts etcd's gRPC proxy in front of a port. Its own port has no TLS.
func (s *server) startProxy(back endpoint) (front endpoint, proxy *process, err error) {
	addresses, err := freeAddresses(1)
	if err != nil {
		return front, nil, err
	}
	front = endpoint{address: addresses[0], user: back.user, inside: s.inside}
	words := []string{"etcd", "grpc-proxy", "start", "--endpoints", back.url(), "--listen-addr", front.address,
		"--advertise-client-url", front.address}
	if s.tls {
		words = append(words, "--cacert", certificateFile, "--cert", certificateFile, "--key", keyFile)
	}
	if proxy, err = s.inside.spawn(s.process.alive, s.directory, s.log+".proxy", nil, words...); err != nil {
		return front, nil, err
	}
	ctx, cancel := context.WithTimeout(proxy.alive, startLimit)
	defer cancel()
	if err = eventually(ctx, func() error { return errorOf(front.fetch(ctx, "/proxy/metrics")) }); err != nil {
		err = fmt.Errorf("the proxy: %w", cmp.Or(context.Cause(proxy.alive), err))
		proxy.stop()
	}
	return front, proxy, err
}

func (s *server) stop() {
	if s.process != nil {
		s.process.stop()
	}
	s.inside.close()
	s.group.remove()
	_ = os.RemoveAll(s.directory)
}
