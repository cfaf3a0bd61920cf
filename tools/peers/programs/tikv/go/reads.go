//go:build !newest

package main

import "context"

// reader is a transaction or a snapshot.
type reader interface {
	Get(ctx context.Context, key []byte) ([]byte, error)
	BatchGet(ctx context.Context, keys [][]byte) (map[string][]byte, error)
}

func getFrom(from reader) func(ctx context.Context, key []byte) ([]byte, error) {
	return from.Get
}

func batchGetFrom(from reader) func(ctx context.Context, keys [][]byte) (map[string][]byte, error) {
	return from.BatchGet
}

func reverseFrom[I iterator](iterate func(below []byte) (I, error), below []byte) (iterator, error) {
	return iterate(below)
}
