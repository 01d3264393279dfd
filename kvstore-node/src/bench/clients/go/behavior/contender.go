package main

import (
	"cmp"
	"context"
	"fmt"
	"time"
)

// warmUp lets a new JVM load and compile its code, so that the first scenario meets the same server as a later one.
const warmUp = "import:workers=8,keys=200,size=10k,locked=on get:workers=100,size=50k"

// A contender is the subject or a control. It starts a server when it needs one, and keeps it while the settings last.
type contender struct {
	name, log string
	options   *options
	server    *server
}

func (c *contender) try(ctx context.Context, what scenario) (result outcome, err error) {
	if c.server == nil || c.server.settings != what.settings {
		err = c.restart(ctx, what.settings)
	}
	began := time.Now()
	if err == nil {
		result, err = c.server.try(what, c.options.patience)
	}
	if err = cmp.Or(context.Cause(ctx), err); err != nil {
		return result, fmt.Errorf("%s: %w", c.name, err)
	}
	fmt.Printf("  %s, %.1f s: %v\n", c.name, time.Since(began).Seconds(), result)
	if result.damage != nil {
		c.stop()
	}
	return result, nil
}

func (c *contender) restart(ctx context.Context, with settings) error {
	c.stop()
	b, err := findBuild(ctx, c.name, c.options.repository)
	if err != nil {
		return err
	}
	c.server = &server{build: b, settings: with, log: c.log}
	if err := c.server.start(ctx); err != nil {
		return err
	}
	fmt.Printf("  started %s %s from %s, with %s\n", product(b.isEtcd), b.version, cmp.Or(b.jars, b.executable), c.server.memoryNote)
	light, err := parseScenario(warmUp)
	if err != nil {
		return err
	}
	for _, light.httpPort = range []bool{false, true} {
		result, err := c.server.try(light, time.Minute)
		if err != nil {
			return err
		}
		if result != (outcome{}) && !result.isOnlyLate() {
			return fmt.Errorf("the warm-up has failed: %v", result)
		}
	}
	return nil
}

func (c *contender) stop() {
	if c.server != nil {
		c.server.stop()
		c.server = nil
	}
}
