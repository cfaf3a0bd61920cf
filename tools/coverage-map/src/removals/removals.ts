/** The behaviour that a case tests, as an expression in our sources, and the replacement that removes it. */
export interface Removal {
  /** The case's file and name in the coverage map. */
  readonly of: string;
  /** The behaviour, in a few words. */
  readonly what: string;
  readonly source: string;
  /** The expression. It must occur exactly once in the source. */
  readonly from: string;
  readonly to: string;
}

export const removals: readonly Removal[] = [
  {
    of: 'tikvrpc/interceptor/interceptor_test.go TestInterceptor',
    what: 'the first interceptor is the outermost',
    source: 'packages/interceptor/src/interceptor.ts',
    from: 'interceptors.reduceRight<Next<Req, Res>>((inner, one) => (request) => one.intercept(request, inner), next)',
    to: 'interceptors.reduce((inner, one) => (request) => one.intercept(request, inner), next)',
  },
  {
    of: 'internal/client/priority_queue_test.go TestPriority',
    what: 'queued requests are sent in priority order',
    source: 'packages/rpc/src/priority-lanes.ts',
    from: 'priorityOf(context)',
    to: 'highest / 2',
  },
  {
    of: 'integration_tests/async_commit_test.go TestAsyncCommitLifecycleHooks',
    what: 'the pre hook runs before a background commit',
    source: 'packages/txnkv/src/commit/committer.ts',
    from: 'runHook(pre)',
    to: 'undefined',
  },
  {
    of: 'integration_tests/isolation_test.go TestWriteWriteConflict',
    what: 'a transaction is retried after a write conflict',
    source: 'packages/txnkv/src/transaction/retry-table.ts',
    from: "verdicts[error.code] ?? 'fail'",
    to: "'fail'",
  },
  {
    of: 'internal/unionstore/art/art_test.go TestLongPrefix2',
    what: 'keys are compared in full, not by a prefix',
    source: 'packages/txnkv/src/state/membuffer/sorted-nodes.ts',
    from: 'compareBytes((nodes[middle] as T).key, key) < 0',
    to: 'compareBytes((nodes[middle] as T).key.subarray(0, 4), key.subarray(0, 4)) < 0',
  },
  {
    of: 'internal/locate/region_cache_test.go TestUpdateBucketsConcurrently',
    what: 'concurrent lookups of a region share one request',
    source: 'packages/region-cache/src/load/lookups.ts',
    from: 'this.#idFlights.get(id)',
    to: 'undefined',
  },
  {
    of: 'internal/unionstore/memdb_norace_test.go TestRandomAB',
    what: 'the write buffer has one entry per key',
    source: 'packages/txnkv/src/state/membuffer/sorted-nodes.ts',
    from: 'there !== undefined && compareBytes(there.key, key) === 0',
    to: 'false',
  },
  {
    of: 'internal/unionstore/pipelined_memdb_test.go TestPipelinedFlushGeneration',
    what: 'each flush has a new generation number',
    source: 'packages/txnkv/src/pipelined/pipelined-writes.ts',
    from: 'this.#generation += 1n',
    to: 'this.#generation',
  },
  {
    of: 'integration_tests/1pc_test.go Test1PCIsolation',
    what: 'a commit timestamp exceeds the timestamps of earlier reads',
    source: 'packages/embedded-tikv/src/command/txn/raise-max-ts.ts',
    from: 'txn.options.seededBugs.maxTsNotRaisedByRead === true',
    to: 'true',
  },
  {
    of: 'internal/locate/region_request3_test.go TestStoreTokenLimit',
    what: 'the number of requests in flight to one store is limited',
    source: 'packages/rpc/src/create-store-rpc.ts',
    from: 'most > 0 && pool.load >= most',
    to: 'false',
  },
  {
    of: 'txnkv/transaction/txn_test.go TestSharedLockCommitterIncompatibilities',
    what: 'a transaction with a shared lock uses two-phase commit',
    source: 'packages/txnkv/src/commit/commit-mode.ts',
    from: 'mutation.op === kvrpcpb.Op.SharedLock',
    to: 'false',
  },
  {
    of: 'internal/client/client_test.go TestGetConnAfterClose',
    what: 'closing rejects the requests in flight',
    source: 'packages/rpc/src/create-store-rpc.ts',
    from: 'pool.close(closedError)',
    to: 'undefined',
  },
  {
    of: 'oracle/oracles/pd_test.go TestNonFutureStaleTSO',
    what: 'the age of a timestamp counts from its arrival',
    source: 'packages/txnkv/src/timestamp/recent-timestamp.ts',
    from: 'this.#clock.monotonic() - this.#arrivedAt',
    to: 'this.#clock.monotonic() - this.#seenAt',
  },
  {
    of: 'integration_tests/1pc_test.go Test1PCLinearizability',
    what: 'a one-phase commit fetches a timestamp first',
    source: 'packages/txnkv/src/commit/commit-mode.ts',
    from: 'now + 1n',
    to: 'startTs + 1n',
  },
  {
    of: 'internal/client/client_test.go TestBatchClientReceiveHealthFeedback',
    what: 'health feedback from stores reaches the listeners',
    source: 'packages/rpc/src/create-store-rpc.ts',
    from: 'listener(from, feedback)',
    to: 'undefined',
  },
  {
    of: 'internal/locate/region_cache_test.go TestSimple',
    what: 'an invalid region is not used',
    source: 'packages/region-cache/src/region/region-index.ts',
    from: "region.invalidReason !== 'ok'",
    to: 'false',
  },
  {
    of: 'internal/client/client_batch_test.go TestEncodedBatchCmd_SizeAndMarshalTo',
    what: 'a batch carries the IDs of its requests',
    source: 'packages/kvproto/src/batch/envelope.ts',
    from: 'writer.compactUint64(entries[index]!.id)',
    to: 'undefined',
  },
  {
    of: 'integration_tests/2pc_test.go TestPessimisticLockReturnValues',
    what: 'a pessimistic lock returns the value on request',
    source: 'packages/txnkv/src/transaction/transaction.ts',
    from: 'wanted ? copyOf(value) : undefined',
    to: 'undefined',
  },
  {
    of: 'config/retry/backoff_test.go TestBackoffUpdateUsingFork',
    what: 'a backoffer is charged for the sleep of its fork',
    source: 'packages/backoff/src/backoffer.ts',
    from: 'this.#account.take(child.#account)',
    to: 'undefined',
  },
  {
    of: 'internal/locate/region_cache_test.go TestNeedExpireRegionAfterTTL',
    what: 'a region with a failed store expires after its TTL',
    source: 'packages/region-cache/src/region/region-index.ts',
    from: 'region.flags.expireAfterTtl = true',
    to: 'undefined',
  },
  {
    of: 'internal/unionstore/union_store_test.go TestUnionStoreIterReverse',
    what: 'a descending scan merges buffered writes in descending order',
    source: 'packages/txnkv/src/snapshot/merge-page.ts',
    from: 'reverse ? order >= 0 : order <= 0',
    to: 'order <= 0',
  },
  {
    of: 'internal/unionstore/memdb_test.go TestSetMemoryFootprintChangeHook',
    what: 'a replaced value no longer counts towards the buffer size',
    source: 'packages/txnkv/src/state/membuffer/mem-buffer.ts',
    from: 'value.length - (node.value?.length ?? 0)',
    to: 'value.length',
  },
  {
    of: 'internal/locate/replica_selector_test.go TestReplicaReadAccessPathByBasicCaseUsingAsyncAPI',
    what: 'each region error gets the action in its table row',
    source: 'packages/region-cache/src/verdict/verdict.ts',
    from: 'row.verdict',
    to: "{ action: 'handUp' }",
  },
  {
    of: 'internal/locate/replica_selector_test.go TestReplicaReadAccessPathByProxyCase',
    what: 'requests to an unreachable leader are forwarded through another store',
    source: 'packages/region-cache/src/replica/replica-selector.ts',
    from: 'this.#throughProxy(replica)',
    to: 'undefined',
  },
  {
    of: 'internal/locate/region_request3_test.go TestSendReqWithReplicaSelector',
    what: 'followers are tried after the attempts on the leader have failed',
    source: 'packages/region-cache/src/replica/replica-selector.ts',
    from: 'trial.attempts < (hasSecondAttempt ? 2 : 1)',
    to: 'false',
  },
  {
    of: 'internal/locate/region_cache_test.go TestRefreshCache',
    what: 'the cache periodically reloads all regions',
    source: 'packages/region-cache/src/region-cache.ts',
    from: 'this.loadAll({ deadline: this.#clock.monotonic() + refreshIntervalMs })',
    to: 'undefined',
  },
  {
    of: 'integration_tests/raw/api_mock_test.go TestDeleteRange',
    what: 'a range deletion sends its end key',
    source: 'packages/rawkv/src/raw-client.ts',
    from: '({ context: undefined, startKey: start, endKey: end, cf })',
    to: '({ context: undefined, startKey: start, endKey: start, cf })',
  },
  {
    of: 'internal/locate/region_cache_test.go TestStoreHealthStatus',
    what: 'a store counts as slow if it reports a high slow score',
    source: 'packages/region-cache/src/store/store-health.ts',
    from: 'this.#timings.value >= slowFrom || this.#reported >= slowFrom',
    to: 'this.#timings.value >= slowFrom',
  },
  {
    of: 'integration_tests/lock_test.go TestCheckTxnStatus',
    what: 'a read pushes the minimum commit timestamp of a lock that it bypasses',
    source: 'packages/txnkv/src/lock/lock-resolver.ts',
    from: 'this.#caller(callerStartTs, { read: true, lite: options.lite === true })',
    to: 'this.#caller(0n, { read: true, lite: options.lite === true })',
  },
  {
    of: 'integration_tests/assertion_test.go TestPrewriteAssertion',
    what: 'a prewrite carries the assertions of its keys',
    source: 'packages/txnkv/src/commit/mutation-plan.ts',
    from: 'assertions[assertionOf(flags)]',
    to: 'assertions.none',
  },
];
