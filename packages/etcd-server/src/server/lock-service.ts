import { lockMethods } from '@tikv-client/etcd-proto';
import type { v3lockpb } from '@tikv-client/etcd-proto';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Handlers, ServerCall } from '@tikv-client/transport';
import { EtcdServerError } from '../store/etcd-errors.js';
import type { Claims } from './claim.js';
import type { Gate } from './gate.js';
import type { KvService } from './kv-service.js';

/**
 * The `v3lockpb.Lock` service. Each contender writes a key (its claim) under the lock's name, and the oldest claim
 * holds the lock.
 */
export function lockHandlers(claims: Claims, kv: KvService, gate: Gate): NonNullable<Handlers['unary']> {
  const lock = async ({ name, lease }: v3lockpb.LockRequest, original: ServerCall): Promise<v3lockpb.LockResponse> => {
    const call = await claims.lasting(original);
    const claim = await claims.claim(name, lease, new Uint8Array(0), call);
    try {
      const header = await claims.waitForTurn(name, claim, call);
      if (header === undefined) throw new Error('mutex: session is expired');
      return { header, key: claim.key };
    } catch (error) {
      await claims.abandon(claim, call);
      throw error;
    }
  };
  return {
    ...gate.unary(lockMethods.Lock, (request, call) => withPlainErrors(lock(request, call))),
    ...gate.unary(lockMethods.Unlock, async ({ key }, call) => {
      const { header } = await withPlainErrors(
        kv.deleteRange({ key, rangeEnd: new Uint8Array(0), prevKv: false }, call),
      );
      return { header };
    }),
  };
}

/**
 * Replaces the status code of an etcd error with UNKNOWN, and keeps its text. etcd does the same, because its lock and
 * election services call the server through an internal client, which drops the code. In etcd, DEADLINE_EXCEEDED comes
 * from gRPC itself, so that code stays unchanged.
 */
export async function withPlainErrors<Value>(result: Promise<Value>): Promise<Value> {
  try {
    return await result;
  } catch (error) {
    if (error instanceof EtcdServerError && error.status.code !== StatusCode.DEADLINE_EXCEEDED)
      throw new StatusError(StatusCode.UNKNOWN, error.message);
    throw error;
  }
}
