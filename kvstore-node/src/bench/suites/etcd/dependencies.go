//go:build dependencies

package robustness

// These imports keep what the tests of etcd's package common need in go.mod.
import (
	_ "go.etcd.io/etcd/tests/v3/common"
	_ "go.etcd.io/etcd/tests/v3/framework"
)
