// The verdicts of a scenario. Only the last two fail the comparison.
//
//   - served: the programs and the neighbor got the right answers.
//   - late once: a timeout or a lost lock did not recur in two more attempts.
//   - served by none: the subject and all controls failed.
//   - WORSE: the subject failed, and a control did not.
//   - BROKEN: the subject died, gave a wrong answer, or kept a budget in use.

package main

import (
	"context"
	"errors"
	"fmt"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

var (
	errWrong = errors.New("wrong answer")
	errLate  = errors.New("too late")
)

// An outcome is what one server made of a scenario. It is empty if all went well.
type outcome struct {
	failure error // the first thing that a program or the neighbor did not get
	damage  error // the server has died, or has not recovered after its clients left
}

func (o outcome) String() string {
	switch {
	case o.failure != nil && o.damage != nil:
		return fmt.Sprintf("%v; %v", o.failure, o.damage)
	case o.failure != nil || o.damage != nil:
		return errors.Join(o.failure, o.damage).Error()
	}
	return "served"
}

func (o outcome) isInexcusable() bool { return o.damage != nil || errors.Is(o.failure, errWrong) }

// isOnlyLate tells whether a busy moment of the machine could explain the outcome.
func (o outcome) isOnlyLate() bool {
	return !o.isInexcusable() && (errors.Is(o.failure, errLate) || errors.Is(o.failure, context.DeadlineExceeded) ||
		errors.Is(o.failure, rpctypes.ErrTimeout) || status.Code(o.failure) == codes.DeadlineExceeded)
}

type verdict string

const (
	served   verdict = "served"
	lateOnce verdict = "late once"
	unserved verdict = "served by none"
	skipped  verdict = "skipped"
	worse    verdict = "WORSE"
	broken   verdict = "BROKEN"
)

var verdicts = []verdict{served, lateOnce, unserved, skipped, worse, broken}

func (v verdict) fails() bool { return v == worse || v == broken }

// An attempt runs the scenario on one server. Its error means that it could not try.
type attempt func() (outcome, error)

// judge makes only the attempts that the verdict needs. Lateness counts if the subject fails two of three attempts.
func judge(subject attempt, controls []attempt) (verdict, error) {
	good := served
	result, err := subject()
	if err == nil && result.isOnlyLate() {
		good = lateOnce
		if result, err = subject(); err == nil && result == (outcome{}) {
			result, err = subject()
		}
	}
	switch {
	case err != nil:
		return "", err
	case result.isInexcusable():
		return broken, nil
	case result.failure == nil:
		return good, nil
	case len(controls) == 0:
		return worse, nil
	}
	for _, control := range controls {
		result, err := control()
		if err != nil {
			return "", err
		}
		if result.failure == nil {
			return worse, nil
		}
	}
	return unserved, nil
}
