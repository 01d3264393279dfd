// Checks that PaxosKV serves the ordinary programs that etcd or a release serves. ../../../compare-behavior runs it.
//
// A seed becomes a scenario (seeds.go). A trial (trial.go) runs its programs (programs.go) over imitated links (link.go)
// beside a healthy neighbor. The verdict (verdict.go) asks the controls only if the subject has failed.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

const usage = `usage: compare-behavior [OPTION...] [SCENARIO...]

Exits with 1 if a control serves a scenario that the subject does not, or if the subject dies, leaks or answers wrongly.
Exits with 2 if it cannot compare. A server is etcd, a release (%s), a built checkout or a native executable.

A scenario is one argument with conditions and loads. --list prints examples.
The argument "firewall" stands for the scenarios with a firewall that forgets idle connections, which no seed has.
  conditions  memory=little tls=on port=http proxy=on firewall=on neighbor=BYTES
  a load      PROGRAM:clients=N,workers=N,keys=N,size=BYTES,link=LINK,mbit=N,rtt=MILLISECONDS,locked=on,hasty=on
  programs    %s
  links       near, slow (with mbit), distant (with rtt), suspended, vanished

`

type options struct {
	subject, controls, seeds, memory, repository string
	patience                                     time.Duration
	list                                         bool
}

// An entry is a scenario with its name in the report.
type entry struct {
	scenario
	name string
}

var errFound = errors.New("the subject has failed")

func main() {
	var o options
	flag.StringVar(&o.subject, "subject", os.Getenv("NATIVE_PAXOSKV"), "the `server` to test (default: NATIVE_PAXOSKV, or this working copy, which is built if necessary)")
	flag.StringVar(&o.controls, "controls", "etcd,"+strings.ReplaceAll(names(releases), " ", ""), "the `servers` to ask after a failure; if empty, each failure counts")
	flag.StringVar(&o.seeds, "seeds", "", "a `list` such as 7,20-30, or quick (default: 1-100, unless scenarios are given)")
	flag.StringVar(&o.memory, "memory", "any", "the memory of all seeds: default (the operator's), little (256 MiB), or any")
	flag.DurationVar(&o.patience, "patience", 5*time.Second, "the neighbor's timeout, and the TTL of locks")
	flag.BoolVar(&o.list, "list", false, "only print the scenarios")
	flag.StringVar(&o.repository, "repository", "", "the absolute `path` of this working copy, which the script sets")
	flag.Usage = func() {
		fmt.Fprintf(os.Stderr, usage, names(releases), names(programs))
		flag.PrintDefaults()
	}
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, &o, flag.Args())
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "compare-behavior:", err)
		if errors.Is(err, errFound) {
			os.Exit(1)
		}
		os.Exit(2)
	}
}

func run(ctx context.Context, o *options, scenarios []string) error {
	if o.patience < 2*time.Second {
		return errors.New("--patience must be at least 2s, the shortest TTL of a lease")
	}
	entries, err := plan(o.seeds, o.memory, scenarios)
	if err != nil {
		return err
	}
	if o.list {
		for _, e := range entries {
			fmt.Printf("%s: %s\n", e.name, e.text)
		}
		return nil
	}
	if o.subject == "" {
		o.subject = o.repository
		if err := execute(ctx, o.repository, "deploy/local/build", "--program-only"); err != nil {
			return err
		}
	}
	var contenders []*contender
	for i, name := range append([]string{o.subject}, strings.FieldsFunc(o.controls, isComma)...) {
		log := filepath.Join(o.repository, "kvstore-node/target/compare-behavior", fmt.Sprintf("server-%d.log", i))
		if err := errors.Join(checkName(name), os.RemoveAll(log), os.RemoveAll(log+".proxy")); err != nil {
			return err
		}
		c := &contender{name: name, log: log, options: o}
		defer c.stop()
		contenders = append(contenders, c)
	}
	return compare(ctx, entries, contenders)
}

func plan(seedList, memory string, scenarios []string) (entries []entry, err error) {
	if !slices.Contains([]string{"default", "little", "any"}, memory) {
		return nil, fmt.Errorf("invalid --memory %q: expected default, little or any", memory)
	}
	for _, argument := range scenarios {
		texts := []string{argument}
		if argument == "firewall" {
			texts = firewallScenarios
		}
		for _, text := range texts {
			entries = append(entries, entry{scenario{text: text}, fmt.Sprint("scenario ", len(entries)+1)})
		}
	}
	if seedList != "" || len(scenarios) == 0 {
		seeds, err := parseSeeds(cmp.Or(seedList, "1-100"))
		if err != nil {
			return nil, err
		}
		for _, seed := range seeds {
			entries = append(entries, entry{scenario{text: generate(seed, memory)}, fmt.Sprint("seed ", seed)})
		}
	} else if memory != "any" {
		return nil, errors.New("--memory applies only to seeds; a scenario has the condition memory=little")
	}
	for i, e := range entries {
		if entries[i].scenario, err = parseScenario(e.text); err != nil {
			return nil, fmt.Errorf("%s: %w", e.name, err)
		}
	}
	return entries, nil
}

// compare takes the first contender as the subject. Entries with the same settings run in a row, to share servers.
func compare(ctx context.Context, entries []entry, contenders []*contender) error {
	slices.SortStableFunc(entries, func(a, b entry) int { return cmp.Compare(fmt.Sprint(a.settings), fmt.Sprint(b.settings)) })
	results := map[verdict][]entry{}
	defer summarize(results, time.Now())
	var found error
	for _, e := range entries {
		fmt.Printf("%s: %s\n", e.name, e.text)
		if err := checkHost(e.settings); err != nil {
			if os.Getenv("REQUIRE_TOOLS") != "" {
				return err
			}
			fmt.Printf("  skipped: %v\n", err)
			results[skipped] = append(results[skipped], e)
			continue
		}
		var attempts []attempt
		for _, c := range contenders {
			attempts = append(attempts, func() (outcome, error) { return c.try(ctx, e.scenario) })
		}
		v, err := judge(attempts[0], attempts[1:])
		if err != nil {
			return err
		}
		if results[v] = append(results[v], e); v.fails() {
			found = errFound
		}
	}
	return found
}

// checkHost fails if this machine cannot provide the settings.
func checkHost(wanted settings) error {
	if !wanted.firewall {
		return nil
	}
	probe, err := newFirewall(firewallTimeout)
	probe.close()
	return err
}

func summarize(results map[verdict][]entry, began time.Time) {
	fmt.Printf("\nafter %.0f s:\n", time.Since(began).Seconds())
	for _, v := range verdicts {
		fmt.Printf("%d %s\n", len(results[v]), v)
		if v == served {
			continue
		}
		for _, e := range results[v] {
			fmt.Printf("  %s: '%s'\n", e.name, e.text)
		}
	}
}
