package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// A result is what the application saw in one trial.
type result struct {
	sent, failed, slow, leaders int
	watch                       time.Duration // the longest time from the answer to a put until its event
	pause                       time.Duration // the longest time without an acknowledged write
	lostLease                   bool          // with Kubernetes, the leadership of the controller manager
	wrong                       []string
}

// report completes the result, and prints it. It needs the lock.
func (t *trial) report(r *result) {
	errors, bad := map[string]int{}, map[int]int{}
	for _, each := range t.requests {
		since := each.due.Sub(t.began)
		if since >= 0 {
			r.sent++
		}
		if each.err != nil {
			r.failed++
			errors[fmt.Sprintf("%s after %.0f s: %.160v", each.kind, each.took.Seconds(), each.err)]++
		} else if each.took > second {
			r.slow++
		} else {
			continue
		}
		bad[int(since/second)]++
	}
	r.pause = longestPause(t.requests, t.began)
	r.leaders = len(t.leaders) - 1
	fmt.Printf("%s, %s: %d sent, %d failed, %d slow, pause %.2f s, watch %.1f s, lost lease %t, %d leader changes, wrong data %q\n",
		current, system.name, r.sent, r.failed, r.slow, r.pause.Seconds(), r.watch.Seconds(), r.lostLease, r.leaders, r.wrong)
	if *verbose {
		fmt.Printf("    %s\n    failed or slow, by second: %v\n", strings.Join(t.incidents, "\n    "), bad)
		for _, text := range slices.Sorted(maps.Keys(errors)) {
			fmt.Printf("    %4d × %s\n", errors[text], text)
		}
	}
}

// longestPause is the longest time from the start of the fault to the last request in which no write was acknowledged.
func longestPause(requests []request, began time.Time) time.Duration {
	times, lastDue := []time.Time{began}, began
	for _, each := range requests {
		if answered := each.due.Add(each.took); each.kind == "write" && each.err == nil && answered.After(began) {
			times = append(times, answered)
		}
		if each.due.After(lastDue) {
			lastDue = each.due
		}
	}
	times = append(times, lastDue)
	slices.SortFunc(times, time.Time.Compare)
	var longest time.Duration
	for i, later := range times[1:] {
		longest = max(longest, later.Sub(times[i]))
	}
	return longest
}

// spread gives the lowest and the highest figure of the runs.
func spread(runs []result, format string, figure func(result) float64) string {
	low, high := figure(runs[0]), figure(runs[0])
	for _, r := range runs {
		low, high = min(low, figure(r)), max(high, figure(r))
	}
	return strings.Join(slices.Compact([]string{fmt.Sprintf(format, low), fmt.Sprintf(format, high)}), " to ")
}

func printRow(scenario, system string, runs []result) {
	lost := 0
	for _, r := range runs {
		if r.lostLease {
			lost++
		}
	}
	fmt.Printf("| %s | %s | %s | %s | %s | %s | %d of %d | %s |\n", scenario, system,
		spread(runs, "%.0f", func(r result) float64 { return float64(r.failed) }),
		spread(runs, "%.0f", func(r result) float64 { return float64(r.slow) }),
		spread(runs, "%.2f", func(r result) float64 { return r.pause.Seconds() }),
		spread(runs, "%.1f", func(r result) float64 { return r.watch.Seconds() }), lost, len(runs),
		spread(runs, "%.0f", func(r result) float64 { return float64(r.leaders) }))
}
