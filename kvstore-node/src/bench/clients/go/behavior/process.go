package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"syscall"
)

// A process is a child that does not outlive this program.
type process struct {
	command *exec.Cmd
	alive   context.Context // its cause tells how the process has ended
	ended   chan struct{}
}

// spawn passes on only the variables that find Java, because others could select another program or other settings.
func (n *namespace) spawn(ctx context.Context, directory, logFile string, variables []string, words ...string) (*process, error) {
	log, err := os.OpenFile(logFile, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return nil, err
	}
	defer log.Close()
	for _, name := range []string{"PATH", "HOME", "JAVA_HOME"} {
		variables = append(variables, name+"="+os.Getenv(name))
	}
	command := exec.Command(words[0], words[1:]...)
	command.Dir, command.Env, command.Stdout, command.Stderr = directory, variables, log, log
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := n.do(command.Start); err != nil {
		return nil, err
	}
	alive, end := context.WithCancelCause(ctx)
	p := &process{command: command, alive: alive, ended: make(chan struct{})}
	go func() {
		_ = command.Wait()
		end(fmt.Errorf("the process has died (%v); see %s", command.ProcessState, logFile))
		close(p.ended)
	}()
	return p, nil
}

func (p *process) stop() {
	_ = p.command.Process.Kill()
	<-p.ended
}

func (p *process) procFile(name string) string {
	return fmt.Sprintf("/proc/%d/%s", p.command.Process.Pid, name)
}

// A controlGroup is a directory of cgroup v1 or v2. The kernel kills a process that exceeds its memory.
type controlGroup string

func newControlGroup(name string, mebibytes int) (controlGroup, error) {
	limit := strconv.Itoa(mebibytes << 20)
	top, memory, swap, swapLimit := "/sys/fs/cgroup/memory/", "memory.limit_in_bytes", "memory.memsw.limit_in_bytes", limit
	if _, err := os.Stat(top + memory); err != nil {
		top, memory, swap, swapLimit = "/sys/fs/cgroup/", "memory.max", "memory.swap.max", "0"
	}
	group := controlGroup(top + name)
	if err := os.Mkdir(string(group), 0o755); err != nil {
		return "", err
	}
	if err := group.set(memory, limit); err != nil {
		group.remove()
		return "", err
	}
	_ = group.set(swap, swapLimit) // a kernel without swap lacks the file
	return group, nil
}

// set creates no file, so that it fails in a directory that is no control group.
func (g controlGroup) set(name, value string) error {
	file, err := os.OpenFile(string(g)+"/"+name, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	return errorOf(file.WriteString(value))
}

// enclose returns a command that joins the group before it allocates anything.
func (g controlGroup) enclose(words []string) []string {
	return append([]string{"sh", "-c", `echo $$ >"$0/cgroup.procs" && exec "$@"`, string(g)}, words...)
}

func (g controlGroup) remove() { _ = os.Remove(string(g)) }
