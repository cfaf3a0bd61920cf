//go:build servers

// What etcd itself is built from: `go build go.etcd.io/etcd/server/v3`, `…/etcdctl/v3`. The tag keeps it out of the driver.
package main

import (
	_ "go.etcd.io/etcd/etcdctl/v3"
	_ "go.etcd.io/etcd/etcdutl/v3"
	_ "go.etcd.io/etcd/server/v3"
)
