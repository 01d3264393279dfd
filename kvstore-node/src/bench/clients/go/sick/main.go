// Command sick measures what an application sees while one member of three is sick. The script sick-member starts it.
package main

import (
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

const second = time.Second

type server struct{ name, command string }

var (
	paxoskv    = flag.String("paxoskv", "", "command that starts PaxosKV with etcd's flags; empty to leave it out")
	control    = flag.String("etcd", "etcd", "command that starts etcd; empty to leave it out")
	pairs      = flag.Int("pairs", 1, "runs of each scenario on each system")
	kubernetes = flag.Bool("kubernetes", false, "use kube-apiserver and kube-controller-manager in place of the Go client")
	length     = flag.Duration("fault", 15*second, "length of the fault")
	after      = flag.Duration("after", 12*second, "length of the load after the fault")
	verbose    = flag.Bool("v", false, "also print the errors, the leaders and the bad requests of each second")
	logs       = flag.String("logs", ".", "directory for the logs of the processes (an absolute path keeps them)")

	system  server
	current = "the benchmark"
)

func check(err error) {
	if err != nil {
		log.Printf("%s cannot run: %v", current, err)
		os.Exit(2)
	}
}

func must[T any](value T, err error) T { check(err); return value }

func shell(format string, arguments ...any) {
	command := exec.Command("sh", "-ec", fmt.Sprintf(format, arguments...))
	command.Stderr = os.Stderr
	check(command.Run())
}

func chosenScenarios() []scenario {
	var names []string
	for _, s := range scenarios {
		names = append(names, s.name)
	}
	for _, name := range flag.Args() {
		if !slices.Contains(names, name) {
			check(fmt.Errorf("%s is none of the scenarios %s", name, strings.Join(names, ", ")))
		}
	}
	return slices.DeleteFunc(scenarios, func(s scenario) bool { return flag.NArg() > 0 && !slices.Contains(flag.Args(), s.name) })
}

func main() {
	flag.Parse()
	chosen := chosenScenarios()
	systems := slices.DeleteFunc([]server{{"PaxosKV", *paxoskv}, {"etcd", *control}}, func(s server) bool { return s.command == "" })
	wire()
	results, status := map[[2]string][]result{}, 0
	for range *pairs {
		for _, s := range chosen {
			for _, system = range systems {
				r, row := s.run(), [2]string{s.name, system.name}
				if results[row] = append(results[row], r); r.wrong != nil && system.name == "PaxosKV" {
					status = 1
				}
			}
		}
		slices.Reverse(systems)
	}
	fmt.Println("\n| fault | system | failed | slow | pause, s | watch, s | lost a lease | leader changes |\n|---|---|---|---|---|---|---|---|")
	for _, s := range chosen {
		for _, name := range []string{"PaxosKV", "etcd"} {
			if runs := results[[2]string{s.name, name}]; runs != nil {
				printRow(s.name, name, runs)
			}
		}
	}
	os.Exit(status)
}
