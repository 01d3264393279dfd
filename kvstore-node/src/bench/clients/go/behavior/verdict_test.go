package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

var outcomes = map[string]outcome{
	"ok":       {},
	"late":     {failure: fmt.Errorf("get: %w", context.DeadlineExceeded)},
	"lost":     {failure: errLockLost},
	"rejected": {failure: rpctypes.ErrTooManyRequests},
	"wrong":    {failure: expectValues(nil, 1, "value")},
	"dead":     {failure: errLate, damage: errors.New("died")},
	"leak":     {damage: errors.New("budgets are not free")},
}

// Each row lists exactly the attempts that its verdict needs, with two controls.
func TestVerdicts(t *testing.T) {
	for _, row := range []struct {
		subject, controls string
		want              verdict
	}{
		{"ok", "", served},
		{"rejected", "ok", worse},
		{"rejected", "late ok", worse},
		{"rejected", "leak", worse},
		{"rejected", "dead rejected", unserved},
		{"late late", "ok", worse},
		{"late ok late", "ok", worse},
		{"late rejected", "ok", worse},
		{"late ok ok", "", lateOnce},
		{"lost ok ok", "", lateOnce},
		{"lost lost", "lost lost", unserved},
		{"dead", "", broken},
		{"late leak", "", broken},
		{"wrong", "", broken},
		{"missing", "", ""},
		{"rejected", "missing", ""},
	} {
		t.Run(row.subject+" against "+row.controls, func(t *testing.T) {
			got, err := judge(scripted(t, row.subject), slices.Repeat([]attempt{scripted(t, row.controls)}, 2))
			if got != row.want || (err != nil) != (row.want == "") {
				t.Errorf("got %q and %v, want %q", got, err, row.want)
			}
		})
	}
}

func TestWithoutControlsEachFailureCounts(t *testing.T) {
	if got, _ := judge(scripted(t, "rejected"), nil); !got.fails() {
		t.Errorf("got %q", got)
	}
}

func scripted(t *testing.T, script string) attempt {
	left := strings.Fields(script)
	t.Cleanup(func() {
		if len(left) > 0 {
			t.Errorf("attempts were left out: %v", left)
		}
	})
	return func() (outcome, error) {
		if len(left) == 0 {
			t.Fatal("a needless attempt")
		}
		result, exists := outcomes[left[0]]
		if left = left[1:]; !exists {
			return result, errors.New("cannot start")
		}
		return result, nil
	}
}

func TestFreeBudgets(t *testing.T) {
	const free = `paxoskv_budget_used{budget="connections",port="grpc"} 2.0
paxoskv_budget_limit{budget="calls",port="grpc"} 100.0
paxoskv_budget_used{budget="calls",port="grpc"} 0.0
`
	for metrics, want := range map[string]bool{
		free: true,
		free + `paxoskv_budget_used{budget="unread_bytes",port="grpc"} 1.0E7`: false,
		free + `paxoskv_budget_used{budget="unread_bytes",port="grpc"} -1.0`:  false,
		"paxoskv_renamed 0.0": false,
	} {
		if err := expectFreeBudgets(metrics); (err == nil) != want {
			t.Errorf("%s: got %v", metrics, err)
		}
	}
}
