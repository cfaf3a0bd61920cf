package main

import (
	"context"
	"errors"
	"math/rand"
	"time"

	tikverr "github.com/tikv/client-go/v2/error"
	"github.com/tikv/client-go/v2/txnkv"
)

// Keys that all workers of the transfer load compete for.
const accounts = 10

// transfers reads and writes two accounts in an optimistic transaction. It retries conflicts with the
// backoff of runTransaction. shorter allows async commit and 1PC.
func transfers(ctx context.Context, client *txnkv.Client, with load, shorter bool) call {
	return func(_ int, random *rand.Rand) error {
		from := random.Intn(accounts)
		keys := [][]byte{txnKey(from), txnKey((from + 1 + random.Intn(accounts-1)) % accounts)}
		for half := 1; ; half *= 2 {
			err := transfer(ctx, client, keys, with.value, shorter)
			var retryable *tikverr.ErrRetryable
			if !tikverr.IsErrWriteConflict(err) && !errors.As(err, &retryable) {
				return err
			}
			if half > 250 {
				half = 250
			}
			time.Sleep(time.Duration(half+random.Intn(half)) * time.Millisecond)
		}
	}
}

func transfer(ctx context.Context, client *txnkv.Client, keys [][]byte, value []byte, shorter bool) error {
	txn, err := client.Begin()
	if err != nil {
		return err
	}
	txn.SetEnableAsyncCommit(shorter)
	txn.SetEnable1PC(shorter)
	if _, err := txn.BatchGet(ctx, keys); err != nil {
		return err
	}
	for _, key := range keys {
		if err := txn.Set(key, value); err != nil {
			return err
		}
	}
	return txn.Commit(ctx)
}
