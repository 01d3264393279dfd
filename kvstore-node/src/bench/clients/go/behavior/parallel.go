package main

import (
	"context"
	"sync/atomic"
	"time"
)

// together runs n tasks at once. It returns the first error without waiting for the others, which end with the
// context of their trial.
func together(n int, task func(i int) error) error {
	results := make(chan error, n)
	for i := range n {
		go func() { results <- task(i) }()
	}
	for range n {
		if err := <-results; err != nil {
			return err
		}
	}
	return nil
}

func all(tasks ...func() error) error {
	return together(len(tasks), func(i int) error { return tasks[i]() })
}

// share divides n tasks among workers.
func share(n, workers int, task func(i int) error) error {
	var taken atomic.Int64
	return together(workers, func(int) error {
		for i := int(taken.Add(1)); i <= n; i = int(taken.Add(1)) {
			if err := task(i - 1); err != nil {
				return err
			}
		}
		return nil
	})
}

// pause tells whether the time has passed before the context ended.
func pause(ctx context.Context, duration time.Duration) bool {
	select {
	case <-time.After(duration):
		return true
	case <-ctx.Done():
		return false
	}
}

// eventually repeats a check until it passes or the context ends. It returns the last error that this end did not cause.
func eventually(ctx context.Context, check func() error) error {
	err := check()
	for err != nil && pause(ctx, 100*time.Millisecond) {
		if next := check(); next == nil || ctx.Err() == nil {
			err = next
		}
	}
	return err
}

func errorOf[T any](_ T, err error) error { return err }
