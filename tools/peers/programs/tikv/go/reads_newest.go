//go:build newest

package main

import (
	"context"

	"github.com/tikv/client-go/v2/kv"
)

// reader is a transaction or a snapshot, which tell commit timestamps too when they are asked for.
type reader interface {
	Get(ctx context.Context, key []byte, options ...kv.GetOption) (kv.ValueEntry, error)
	BatchGet(ctx context.Context, keys [][]byte, options ...kv.BatchGetOption) (map[string]kv.ValueEntry, error)
}

func getFrom(from reader) func(ctx context.Context, key []byte) ([]byte, error) {
	return func(ctx context.Context, key []byte) ([]byte, error) {
		entry, err := from.Get(ctx, key)
		return entry.Value, err
	}
}

func batchGetFrom(from reader) func(ctx context.Context, keys [][]byte) (map[string][]byte, error) {
	return func(ctx context.Context, keys [][]byte) (map[string][]byte, error) {
		entries, err := from.BatchGet(ctx, keys)
		values := make(map[string][]byte, len(entries))
		for key, entry := range entries {
			values[key] = entry.Value
		}
		return values, err
	}
}

func reverseFrom[I iterator](iterate func(below, from []byte) (I, error), below []byte) (iterator, error) {
	return iterate(below, nil)
}
