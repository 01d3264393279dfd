package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

// The members are numbered 1 to 3. Host 4 is the client.
var (
	members [4]*exec.Cmd
	ids     [4]uint64
)

func url(n, port int) string { return fmt.Sprintf("http://10.77.0.%d:%d", n, port) }

func connect(endpoints ...string) *etcd.Client {
	return must(etcd.New(etcd.Config{Endpoints: endpoints, Logger: zap.NewNop()}))
}

// launch starts a process that ends with this one.
func launch(name, command string) *exec.Cmd {
	process := exec.Command("sh", "-c", "exec "+command)
	output := must(os.OpenFile(fmt.Sprintf("%s/%s-%s-%s.log", *logs, system.name, current, name), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600))
	defer output.Close()
	process.Stdout, process.Stderr, process.SysProcAttr = output, output, &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if strings.HasSuffix(current, "-disk") { // etcd commits its database ten times a second anyway
		process.Env = append(os.Environ(), "PAXOSKV_STORAGE_CHECKPOINT_INTERVAL=1s")
	}
	check(process.Start())
	return process
}

func start(n int) {
	members[n] = launch(fmt.Sprint("n", n), fmt.Sprintf("nsenter --net=/run/netns/n%d %s --name n%[1]d --data-dir disk%[1]d/data"+
		" --listen-peer-urls %[3]s --initial-advertise-peer-urls %[3]s --listen-client-urls %[4]s --advertise-client-urls %[4]s"+
		" --initial-cluster n1=%s,n2=%s,n3=%s",
		n, system.command, url(n, 2380), url(n, 2379), url(1, 2380), url(2, 2380), url(3, 2380)))
}

func stop(n int, signal syscall.Signal) { members[n].Process.Signal(signal); members[n].Wait() }

// await returns when the member serves a linearizable read.
func await(n int) {
	var err error
	for end := time.Now().Add(30 * second); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		client := connect(url(n, 2379))
		call, cancel := context.WithTimeout(context.Background(), 500*time.Millisecond)
		var answer *etcd.GetResponse
		answer, err = client.Get(call, "none")
		cancel()
		client.Close()
		if err == nil {
			ids[n] = answer.Header.MemberId
			return
		}
	}
	check(fmt.Errorf("member %d does not serve: %w", n, err))
}
