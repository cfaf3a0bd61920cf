import { InvalidArgumentError, checkNames, checkTimestamp } from '@tikv-client/errors';
import { pdMethods } from '@tikv-client/kvproto';
import type { pdpb } from '@tikv-client/kvproto';
import { jsonReady } from '@tikv-client/runtime';
import { checkPathName } from '../call/path-names.js';
import type { PdCaller } from '../call/pd-caller.js';
import { scopeOf } from '../keyspace.js';
import type { GcBarrier, GcBarrierScope, GcBarriers, PdCallOptions } from '../pd-client.js';

/** The TTL that means no expiry. */
export const forever = 2n ** 63n - 1n;

const barrierNames: Readonly<Record<keyof GcBarrier, true>> = { id: true, timestamp: true, ttlSeconds: true };
const scopeNames: Readonly<Record<keyof GcBarrierScope, true>> = { keyspaceId: true, everywhere: true };

/** GC barriers of a keyspace, of the data outside keyspaces, or of the whole cluster. */
export class GcBarrierCalls implements GcBarriers {
  readonly #caller: PdCaller;

  constructor(caller: PdCaller) {
    this.#caller = caller;
  }

  async set(barrier: GcBarrier, scope: GcBarrierScope = {}, options?: PdCallOptions): Promise<GcBarrier> {
    // A misspelt `ttlSeconds` would keep all versions forever.
    checkNames(barrier, barrierNames, 'barrier');
    checkNames(scope, scopeNames, 'scope');
    const { id: barrierId, timestamp: barrierTs, ttlSeconds = forever } = barrier;
    checkId(barrierId);
    checkTimestamp('barrier.timestamp', barrierTs, 0n);
    if (typeof ttlSeconds !== 'bigint' || ttlSeconds < 1n || ttlSeconds > forever) {
      throw InvalidArgumentError.of('barrier.ttlSeconds', `a bigint from 1 to ${forever}, or omitted`, ttlSeconds);
    }
    const fields = { barrierId, barrierTs, ttlSeconds };
    const { newBarrierInfo } = await (scope.everywhere === true
      ? this.#caller.call(pdMethods.SetGlobalGCBarrier, fields, options)
      : this.#caller.call(pdMethods.SetGCBarrier, { ...fields, keyspaceScope: scopeOf(scope.keyspaceId) }, options));
    return newBarrierInfo === undefined ? barrier : barrierOf(newBarrierInfo);
  }

  async remove(id: string, scope: GcBarrierScope = {}, options?: PdCallOptions): Promise<GcBarrier | undefined> {
    checkId(id);
    checkNames(scope, scopeNames, 'scope');
    const { deletedBarrierInfo } = await (scope.everywhere === true
      ? this.#caller.call(pdMethods.DeleteGlobalGCBarrier, { barrierId: id }, options)
      : this.#caller.call(
          pdMethods.DeleteGCBarrier,
          { barrierId: id, keyspaceScope: scopeOf(scope.keyspaceId) },
          options,
        ));
    return deletedBarrierInfo === undefined ? undefined : barrierOf(deletedBarrierInfo);
  }

  async list(scope: GcBarrierScope = {}, options?: PdCallOptions): Promise<GcBarrier[]> {
    checkNames(scope, scopeNames, 'scope');
    const everywhere = scope.everywhere === true;
    const fields = {
      keyspaceScope: scopeOf(scope.keyspaceId),
      excludeGcBarriers: everywhere,
      includeGlobalGcBarriers: everywhere,
    };
    const { gcState, globalGcBarriers } = await this.#caller.call(pdMethods.GetGCState, fields, options);
    return (everywhere ? globalGcBarriers?.barriers : gcState?.gcBarriers)?.map(barrierOf) ?? [];
  }
}

function checkId(id: unknown): void {
  if (typeof id !== 'string' || id === '') throw InvalidArgumentError.of('id', 'a name', id);
  checkPathName('id', id);
}

function barrierOf({ barrierId, barrierTs, ttlSeconds }: pdpb.GCBarrierInfo): GcBarrier {
  const ttl = ttlSeconds >= forever ? undefined : ttlSeconds;
  return jsonReady({ id: barrierId, timestamp: barrierTs, ttlSeconds: ttl });
}
