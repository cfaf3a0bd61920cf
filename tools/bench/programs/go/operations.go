package main

import (
	"context"
	"encoding/binary"
	"fmt"
	"math/rand"

	"github.com/tikv/client-go/v2/config"
	"github.com/tikv/client-go/v2/rawkv"
	"github.com/tikv/client-go/v2/txnkv"
	"github.com/tikv/client-go/v2/txnkv/txnsnapshot"
)

// Keys of one scan or batch get.
const many = 100

type load struct {
	inFlight, keys int
	value          []byte
	pd             []string
}

// One call of a worker, which has a source of random numbers of its own.
type call func(worker int, random *rand.Rand) error

func operationNamed(ctx context.Context, name string, with load) (call, error) {
	switch name {
	case "get", "put", "get-anywhere", "scan", "batch-get":
		client, err := rawkv.NewClient(ctx, with.pd, config.Security{})
		if err != nil {
			return nil, err
		}
		return rawOperation(ctx, client, name, with), nil
	}
	client, err := txnkv.NewClient(with.pd)
	if err != nil {
		return nil, err
	}
	switch name {
	case "snapshot-get":
		timestamp, err := client.GetTimestamp(ctx)
		if err != nil {
			return nil, err
		}
		snapshot := client.GetSnapshot(timestamp)
		return func(_ int, random *rand.Rand) error {
			_, err := snapshot.Get(ctx, txnKey(random.Intn(with.keys)))
			return err
		}, nil
	case "snapshot-scan", "snapshot-batch-get":
		timestamp, err := client.GetTimestamp(ctx)
		if err != nil {
			return nil, err
		}
		keys := manyKeys(with.keys)
		return func(_ int, random *rand.Rand) error {
			index := random.Intn(with.keys)
			// A new one each time: a snapshot keeps what batch gets have read.
			snapshot := client.GetSnapshot(timestamp)
			if name == "snapshot-scan" {
				return scan(snapshot, keys[index])
			}
			_, err := snapshot.BatchGet(ctx, keys[index:index+many])
			return err
		}, nil
	case "begin-get":
		return func(_ int, random *rand.Rand) error {
			txn, err := client.Begin()
			if err != nil {
				return err
			}
			if _, err = txn.Get(ctx, txnKey(random.Intn(with.keys))); err != nil {
				return err
			}
			return txn.Rollback()
		}, nil
	case "txn-1":
		return transactions(ctx, client, with, 1, false), nil
	case "txn-10":
		return transactions(ctx, client, with, 10, false), nil
	case "txn-1-1pc":
		return transactions(ctx, client, with, 1, true), nil
	case "txn-10-1pc":
		return transactions(ctx, client, with, 10, true), nil
	case "transfers":
		return transfers(ctx, client, with, false), nil
	case "transfers-1pc":
		return transfers(ctx, client, with, true), nil
	case "contention":
		return contention(ctx, client, with, false), nil
	case "contention-1pc":
		return contention(ctx, client, with, true), nil
	}
	return nil, fmt.Errorf("unknown operation %s", name)
}

func rawOperation(ctx context.Context, client *rawkv.Client, name string, with load) call {
	keys := manyKeys(with.keys)
	return func(_ int, random *rand.Rand) error {
		index := random.Intn(with.keys)
		var err error
		switch name {
		case "get":
			_, err = client.Get(ctx, rawKey(index))
		case "put":
			err = client.Put(ctx, rawKey(index), with.value)
		case "get-anywhere":
			_, err = client.Get(ctx, txnKey(index))
		case "scan":
			_, _, err = client.Scan(ctx, keys[index], nil, many)
		case "batch-get":
			_, err = client.BatchGet(ctx, keys[index:index+many])
		}
		return err
	}
}

// Reads `many` pairs in one page.
func scan(snapshot *txnsnapshot.KVSnapshot, start []byte) error {
	snapshot.SetScanBatchSize(many)
	pairs, err := snapshot.Iter(start, nil)
	if err != nil {
		return err
	}
	defer pairs.Close()
	for read := 1; pairs.Valid() && read < many; read++ {
		if err := pairs.Next(); err != nil {
			return err
		}
	}
	return nil
}

// Every worker walks through keys of its own, so that none meets another's locks. Two phases are the library's default;
// shorter lets it choose async commit and 1PC.
func transactions(ctx context.Context, client *txnkv.Client, with load, size int, shorter bool) call {
	slots := with.keys / with.inFlight
	next := make([]int, with.inFlight)
	return func(worker int, _ *rand.Rand) error {
		txn, err := client.Begin()
		if err != nil {
			return err
		}
		if shorter {
			txn.SetEnableAsyncCommit(true)
			txn.SetEnable1PC(true)
		}
		for i := 0; i < size; i++ {
			key := txnKey(next[worker]*with.inFlight + worker)
			next[worker] = (next[worker] + 1) % slots
			if err := txn.Set(key, with.value); err != nil {
				return err
			}
		}
		return txn.Commit(ctx)
	}
}

// Keys by number, which lie all over the key space; the first ones again at the end, so that any `many` in a row are a list.
func manyKeys(count int) [][]byte {
	keys := make([][]byte, count+many)
	for i := range keys {
		keys[i] = txnKey(i % count)
	}
	return keys
}

func rawKey(index int) []byte {
	return []byte(fmt.Sprintf("bench/%08d", index))
}

// Neighbours in number lie all over the key space.
func txnKey(index int) []byte {
	key := []byte(fmt.Sprintf("??nch/%08d", index))
	binary.BigEndian.PutUint16(key, uint16(uint32(index)*0x9E3779B1>>16))
	return key
}
