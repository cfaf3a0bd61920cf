import type { Meter } from '@opentelemetry/api';
import { commands, kvrpcpb } from '@tikv-client/kvproto';
import { metricPrefix } from '@tikv-client/region-request';
import type { RpcInterceptor } from '@tikv-client/region-request';
import type { Clock } from '@tikv-client/runtime';
import { callSeconds } from './instruments.js';

const assertionTypes: Readonly<Record<number, string>> = {
  [kvrpcpb.Assertion.None]: 'none',
  [kvrpcpb.Assertion.Exist]: 'exist',
  [kvrpcpb.Assertion.NotExist]: 'not-exist',
};

/** Counts lock resolution requests, heartbeats, assertions and 1PC fallbacks, with client-go's names and labels. */
export function txnRequestMetrics(meter: Meter, clock: Pick<Clock, 'monotonic'>): RpcInterceptor {
  const counter = (name: string, description: string) => meter.createCounter(metricPrefix + name, { description });
  const actions = counter('lock_resolver_actions_total', 'Lock resolver actions');
  const onePhase = counter('one_pc_txn_counter', 'One-phase commits');
  const assertions = counter('prewrite_assertion_count', 'Prewritten keys, by assertion');
  const beats = meter.createHistogram(`${metricPrefix}txn_heart_beat`, {
    ...callSeconds,
    description: 'Lock heartbeats',
  });
  const act = (type: string): void => actions.add(1, { type });

  const countRequest = (name: string, request: unknown, response: unknown): void => {
    if (name === commands.KvCheckTxnStatus.name) {
      const { commitVersion, lockTtl, regionError, error } = response as kvrpcpb.CheckTxnStatusResponse;
      act('query_txn_status');
      if (regionError !== undefined || error !== undefined || lockTtl > 0n) return;
      act(commitVersion > 0n ? 'query_txn_status_committed' : 'query_txn_status_rolled_back');
    } else if (name === commands.KvCheckSecondaryLocks.name) {
      act('query_check_secondary_locks');
    } else if (name === commands.KvResolveLock.name) {
      const { keys } = request as kvrpcpb.ResolveLockRequest;
      act(keys.length > 0 ? 'query_resolve_lock_lite' : 'query_resolve_locks');
    } else if (name === commands.KvPrewrite.name) {
      const { tryOnePc, mutations } = request as kvrpcpb.PrewriteRequest;
      const { onePcCommitTs, errors, regionError } = response as kvrpcpb.PrewriteResponse;
      if (regionError !== undefined || errors.length > 0) return;
      for (const { assertion } of mutations) assertions.add(1, { type: assertionTypes[assertion] ?? 'unknown' });
      if (tryOnePc && onePcCommitTs === 0n) onePhase.add(1, { type: 'fallback' });
    }
  };

  return {
    name: 'opentelemetry-txn-metrics',
    async intercept(call, next) {
      const { name } = call.command;
      if (name !== commands.KvTxnHeartBeat.name) {
        const response = await next(call);
        countRequest(name, call.request, response);
        return response;
      }
      const start = clock.monotonic();
      let type = 'err';
      try {
        const response = await next(call);
        const { regionError, error } = response as kvrpcpb.TxnHeartBeatResponse;
        if (regionError === undefined && error === undefined) type = 'ok';
        return response;
      } finally {
        beats.record((clock.monotonic() - start) / 1000, { type });
      }
    },
  };
}
