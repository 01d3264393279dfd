package main

import (
	"log"
	"sync/atomic"
	"time"
)

// showProgress logs a counter every 15 seconds, until the returned function is called.
func showProgress(what string, total int) (*atomic.Int64, func()) {
	var done atomic.Int64
	ended := make(chan struct{})
	go func() {
		for tick := time.Tick(15 * time.Second); ; {
			select {
			case <-ended:
				return
			case <-tick:
				log.Printf("%s: %d of about %d", what, done.Load(), total)
			}
		}
	}()
	return &done, func() { close(ended) }
}
