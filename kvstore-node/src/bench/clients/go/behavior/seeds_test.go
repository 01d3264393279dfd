package main

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

func planned(t *testing.T, seeds, memory string, scenarios ...string) []entry {
	t.Helper()
	entries, err := plan(seeds, memory, scenarios)
	if err != nil {
		t.Fatal(err)
	}
	return entries
}

func TestASeedRepeatsAloneAndAsText(t *testing.T) {
	for _, e := range planned(t, "1-500", "any") {
		for _, again := range planned(t, e.name[len("seed "):], "any", e.text) {
			if !reflect.DeepEqual(again.scenario, e.scenario) {
				t.Errorf("%s was %q, and is %q", e.name, e.text, again.text)
			}
		}
	}
}

// After a change of the generator, find seeds for these situations with --list.
func TestQuickSeeds(t *testing.T) {
	want := []string{
		"stream:workers=14,keys=200,size=100k,link=near",
		"port=http watch:clients=100,size=1M,link=suspended",
		"port=http stream:workers=16,keys=200,size=100k,link=near",
		"port=http proxy=on take:workers=200,keys=200,size=100k,link=vanished",
		"port=http login:clients=200,link=near",
		"list:clients=3,keys=250,size=100k,link=slow,mbit=1",
		"import:workers=1000,keys=1000,size=20k,locked=on,link=distant",
		"import:clients=5,workers=8,keys=8,size=1M,link=slow,mbit=1",
		"import:workers=1000,keys=1000,size=100k,link=near",
	}
	var got []string
	for _, e := range planned(t, "quick", "any") {
		got = append(got, e.text)
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestAHundredSeedsTryEachProgramOnEachLink(t *testing.T) {
	for _, seeds := range []string{"1-100", "2082001-2082100"} {
		entries := planned(t, seeds, "any")
		for program := range programs {
			if program == "queue" { // it runs behind the firewall
				continue
			}
			for _, link := range linkKinds {
				if !slices.ContainsFunc(entries, func(e entry) bool { return e.loads[0].program == program && e.loads[0].link == link }) {
					t.Errorf("%s lack %s on a %s link", seeds, program, link)
				}
			}
		}
	}
}

func TestSeedsCombineAllConditions(t *testing.T) {
	seen := map[[5]bool]bool{}
	for _, e := range planned(t, "1-20000", "any") {
		seen[[...]bool{e.littleMemory, e.tls, e.httpPort, e.proxy, len(e.loads) > 1}] = true
	}
	if len(seen) != 32 {
		t.Errorf("only these combinations occur: %v", seen)
	}
}

func TestTheFirewallIsTriedOnEachPortAndInNoSeed(t *testing.T) {
	seen := map[[2]bool]bool{}
	for _, e := range planned(t, "1-500", "any", "firewall") {
		if e.firewall == strings.HasPrefix(e.name, "seed") {
			t.Errorf("%s is %q", e.name, e.text)
		}
		if e.firewall {
			seen[[...]bool{e.tls, e.httpPort}] = true
		}
	}
	if len(seen) != 4 {
		t.Errorf("only these combinations occur: %v", seen)
	}
}

func TestMemoryCanBeFixed(t *testing.T) {
	for memory, want := range map[string]bool{"default": false, "little": true} {
		for _, e := range planned(t, "1-100", memory) {
			if e.littleMemory != want {
				t.Errorf("with %s memory: %s", memory, e.text)
			}
		}
	}
}

func TestAScenarioIsRead(t *testing.T) {
	const text = "tls=on port=http neighbor=10k list:clients=2,size=1M,link=distant,rtt=80,locked=on"
	want := scenario{text: text, settings: settings{tls: true}, httpPort: true, neighborSize: 10_000, loads: []load{
		{program: "list", clients: 2, workers: 1, keys: 1, size: 1_000_000, link: distant, mbit: 8, rttMillis: 80, locked: true},
	}}
	if got := planned(t, "", "any", text); len(got) != 1 || !reflect.DeepEqual(got[0].scenario, want) {
		t.Errorf("got %+v", got)
	}
}

func TestInvalidInputIsRejected(t *testing.T) {
	for _, text := range []string{"", "tls=on", "lst", "tls=yes get", "color=red get", "get:size", "get:size=0", "get:size=1k5", "get:size=9000M", "get:link=far"} {
		if _, err := plan("", "any", []string{text}); err == nil {
			t.Errorf("the scenario %q was accepted", text)
		}
	}
	for _, seeds := range []string{"0", "-3", "5-", "5-4", "1,,2", "x", "1-9999999999"} {
		if _, err := plan(seeds, "any", nil); err == nil {
			t.Errorf("the seeds %q were accepted", seeds)
		}
	}
	if errorOf(plan("1", "256", nil)) == nil || errorOf(plan("", "little", []string{"get"})) == nil {
		t.Error("--memory was accepted without an effect")
	}
}
