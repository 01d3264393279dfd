package main

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
)

// A shape is an ordinary use of a program. A seed picks one of the numbers between bars.
type shape struct {
	usual  string
	little string // replaces the usual load where that exceeds the documented limits of a node with little memory
	lock   bool   // its clients hold locks, if their link lets keepalives pass
	direct bool   // etcd's proxy cannot relay it
}

// A change of these tables changes the meaning of seeds. TestQuickSeeds guards those that run before each merge.
var shapes = []shape{
	{usual: "list:clients=2|3,keys=250,size=100k", little: "list:clients=1|2,keys=15,size=1M"},
	{usual: "stream:workers=14|16,keys=200,size=100k", little: "stream:workers=4|6,keys=200,size=100k", direct: true},
	{usual: "import:workers=1000,keys=1000,size=20k", little: "import:workers=600,keys=600,size=16k", lock: true},
	{usual: "watch:clients=64|100,size=1M", little: "watch:clients=12|30,size=400k|1M"},
	{usual: "take:workers=200,keys=200,size=30k|100k", lock: true},
	{usual: "import:clients=5,workers=8,keys=8,size=1M", little: "import:clients=2|3,workers=8,keys=8,size=1M"},
	{usual: "get:clients=5,workers=12,keys=2,size=1M", lock: true},
	{usual: "update:clients=2|4,workers=8|16,keys=16,size=10k|50k", lock: true},
	{usual: "login:clients=50|200", direct: true},
	{usual: "watch:workers=64|100,size=400k|1M", little: "watch:workers=64|100,size=100k|400k"},
	{usual: "list:clients=50|100,keys=200,size=4k"},
	{usual: "lock:clients=3|5,keys=2"},
	{usual: "import:workers=150|500,keys=1500,size=100|4k,hasty=on", lock: true},
	{usual: "replay:clients=2|10,workers=1|8,keys=100,size=1k|10k"},
	{usual: "get:clients=1|4,workers=1200,keys=100"},
	{usual: "get:workers=64|200,keys=10,size=200k", lock: true},
	{usual: "import:workers=1000,keys=1000,size=100k", little: "import:workers=300,keys=300,size=100k"},
}

// companions are light loads that some seeds run beside their shape.
var companions = []shape{
	{usual: "import:workers=4,keys=8,size=100k|500k", lock: true},
	{usual: "list:keys=40,size=100k", lock: true},
	{usual: "watch:clients=4,keys=5,size=100k"},
	{usual: "update:workers=4,keys=4,size=10k"},
	{usual: "lock:clients=2"},
}

// quickSeeds run before each merge. They share one server.
const quickSeeds = "2,4,172,175,247,426,428,431,612"

// quietLoads wait for an event, wait for a lock, and make a call on an idle connection.
const quietLoads = "watch:clients=2,keys=3 queue:clients=2 get:clients=2"

// firewallScenarios have no seeds, because each takes most of a minute.
var firewallScenarios = []string{
	"firewall=on " + quietLoads,
	"firewall=on port=http " + quietLoads,
	"firewall=on tls=on " + quietLoads,
	"firewall=on tls=on port=http " + quietLoads,
}

var alternatives = regexp.MustCompile(`\w+(\|\w+)+`)

// generate returns the text of a seed's scenario. Shapes, links, ports and the proxy take turns. Their periods have no
// common divisor, so consecutive seeds try every combination. All else is random.
// memory is "default", "little" or "any".
func generate(seed int, memory string) string {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	oneIn := func(n int) bool { return random.IntN(n) == 0 }
	first := shapes[(seed-1)%len(shapes)]
	little := oneIn(4) && memory == "any" || memory == "little"

	var words []string
	add := func(wanted bool, word string) {
		if wanted {
			words = append(words, word)
		}
	}
	add(little, "memory=little")
	add(oneIn(4), "tls=on")
	add(seed%3 == 1, "port=http")
	add(seed%7 == 0 && !first.direct, "proxy=on")
	add(oneIn(4), "neighbor=10k|300k")
	add(true, first.over(linkKinds[seed%len(linkKinds)], little))
	add(oneIn(4), pick(random, companions).over(pick(random, linkKinds), little))
	return alternatives.ReplaceAllStringFunc(strings.Join(words, " "), func(list string) string {
		return pick(random, strings.Split(list, "|"))
	})
}

func (s shape) over(link linkKind, littleMemory bool) string {
	text := s.usual
	if littleMemory {
		text = cmp.Or(s.little, s.usual)
	}
	if s.lock && (link == near || link == distant) {
		text += ",locked=on"
	}
	text += ",link=" + string(link)
	if link == slow {
		text += ",mbit=1|2"
	}
	return text
}

func pick[T any](random *rand.Rand, from []T) T { return from[random.IntN(len(from))] }

// parseSeeds reads a list such as "7,20-30".
func parseSeeds(list string) (seeds []int, err error) {
	const most = 100_000
	list = strings.ReplaceAll(list, "quick", quickSeeds)
	for part := range strings.SplitSeq(list, ",") {
		from, to, isRange := strings.Cut(part, "-")
		if !isRange {
			to = from
		}
		first, badFirst := strconv.Atoi(from)
		last, badLast := strconv.Atoi(to)
		if badFirst != nil || badLast != nil || first < 1 || last < first || last-first >= most {
			return nil, fmt.Errorf("invalid seeds %q: expected a positive number, or a range such as 20-30 of at most %d", part, most)
		}
		for i := range last - first + 1 {
			seeds = append(seeds, first+i)
		}
	}
	return seeds, nil
}
