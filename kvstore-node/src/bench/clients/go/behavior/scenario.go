package main

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
)

// A scenario is what runs beside the healthy neighbor, and under which conditions. Its text has a word for each
// condition and for each load: "port=http tls=on list:clients=2,keys=250,size=100k,link=slow,mbit=8".
type scenario struct {
	settings
	text         string
	httpPort     bool // gRPC on PaxosKV's HTTP port; etcd has only one port
	proxy        bool // the loads share one connection of etcd's gRPC proxy
	neighborSize int  // bytes of each value of the neighbor
	loads        []load
}

// settings are the conditions that a running server cannot change.
type settings struct {
	littleMemory, tls bool
	firewall          bool // forgets idle connections, and the loads are silent for longer than that before they work
}

// A load is one program on several clients, each with its own connection and link.
type load struct {
	program          string
	clients, workers int
	keys, size       int
	link             linkKind
	mbit, rttMillis  int
	locked           bool // each client holds a lock, and must keep it
	hasty            bool // each client is shared with a caller whose calls time out
}

func (s scenario) needsLogins() bool {
	return slices.ContainsFunc(s.loads, func(l load) bool { return l.program == "login" })
}

func parseScenario(text string) (scenario, error) {
	s := scenario{text: text, neighborSize: 100_000}
	conditions := setters{
		"memory":   either(&s.littleMemory, "default", "little"),
		"tls":      either(&s.tls, "off", "on"),
		"port":     either(&s.httpPort, "grpc", "http"),
		"proxy":    either(&s.proxy, "off", "on"),
		"firewall": either(&s.firewall, "off", "on"),
		"neighbor": number(&s.neighborSize),
	}
	for word := range strings.FieldsSeq(text) {
		var err error
		if name, _, _ := strings.Cut(word, ":"); strings.Contains(name, "=") {
			err = conditions.set(word)
		} else {
			var l load
			l, err = parseLoad(word)
			s.loads = append(s.loads, l)
		}
		if err != nil {
			return s, err
		}
	}
	if len(s.loads) == 0 {
		return s, fmt.Errorf("the scenario %q names no program", text)
	}
	return s, nil
}

func parseLoad(word string) (load, error) {
	name, list, _ := strings.Cut(word, ":")
	l := load{program: name, clients: 1, workers: 1, keys: 1, size: 100, link: near, mbit: 8, rttMillis: 150}
	if programs[name] == nil {
		return l, fmt.Errorf("unknown program %q: expected one of %s", name, names(programs))
	}
	options := setters{
		"clients": number(&l.clients),
		"workers": number(&l.workers),
		"keys":    number(&l.keys),
		"size":    number(&l.size),
		"link":    l.link.set,
		"mbit":    number(&l.mbit),
		"rtt":     number(&l.rttMillis),
		"locked":  either(&l.locked, "off", "on"),
		"hasty":   either(&l.hasty, "off", "on"),
	}
	for option := range strings.FieldsFuncSeq(list, isComma) {
		if err := options.set(option); err != nil {
			return l, err
		}
	}
	return l, nil
}

type setters map[string]func(value string) error

func (s setters) set(option string) error {
	name, value, _ := strings.Cut(option, "=")
	if s[name] == nil {
		return fmt.Errorf("unknown option %q: expected one of %s", name, names(s))
	}
	if err := s[name](value); err != nil {
		return fmt.Errorf("invalid %s: %w", option, err)
	}
	return nil
}

func either(field *bool, no, yes string) func(string) error {
	return func(value string) error {
		if value != no && value != yes {
			return fmt.Errorf("expected %s or %s", no, yes)
		}
		*field = value == yes
		return nil
	}
}

func number(field *int) func(string) error {
	return func(value string) error {
		factor := 1
		if digits, has := strings.CutSuffix(value, "k"); has {
			value, factor = digits, 1000
		} else if digits, has := strings.CutSuffix(value, "M"); has {
			value, factor = digits, 1_000_000
		}
		n, err := strconv.Atoi(value)
		if err != nil || n < 1 || n > math.MaxInt32/factor {
			return errors.New("expected a positive number, such as 16, 100k or 1M")
		}
		*field = n * factor
		return nil
	}
}

func names[V any](table map[string]V) string {
	return strings.Join(slices.Sorted(maps.Keys(table)), ", ")
}

func isComma(r rune) bool { return r == ',' }
