package main

import (
	"context"
	"errors"
	"math/rand"
	"time"

	tikverr "github.com/tikv/client-go/v2/error"
	"github.com/tikv/client-go/v2/kv"
	"github.com/tikv/client-go/v2/txnkv"
	"github.com/tikv/client-go/v2/txnkv/transaction"
)

// Keys that all workers of the contention load compete for.
const hotKeys = 16

// contention locks and reads one hot key in a pessimistic transaction, writes it and commits.
// shorter allows async commit and 1PC.
func contention(ctx context.Context, client *txnkv.Client, with load, shorter bool) call {
	return func(_ int, random *rand.Rand) error {
		txn, err := client.Begin()
		if err != nil {
			return err
		}
		txn.SetPessimistic(true)
		txn.SetEnableAsyncCommit(shorter)
		txn.SetEnable1PC(shorter)
		key := txnKey(random.Intn(hotKeys))
		if err := lockForUpdate(ctx, client, txn, key); err != nil {
			return err
		}
		if err := txn.Set(key, with.value); err != nil {
			return err
		}
		return txn.Commit(ctx)
	}
}

// lockForUpdate retries a write conflict at a newer timestamp, as TiDB does for a statement.
func lockForUpdate(ctx context.Context, client *txnkv.Client, txn *transaction.KVTxn, key []byte) error {
	for {
		forUpdateTs, err := client.GetTimestamp(ctx)
		if err != nil {
			return err
		}
		lockCtx := kv.NewLockCtx(forUpdateTs, kv.LockAlwaysWait, time.Now())
		lockCtx.InitReturnValues(1)
		err = txn.LockKeys(ctx, lockCtx, key)
		var conflict *tikverr.ErrWriteConflict
		if !errors.As(err, &conflict) {
			return err
		}
	}
}
