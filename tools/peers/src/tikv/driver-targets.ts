import { bytesOf } from '@tikv-client/workloads';
import type { Pair, RawTarget, TransactionHandle, TxnReads, TxnTarget } from '@tikv-client/workloads';
import type { Driver, Reply } from '../runner/driver.js';

/** A step that the driver rejected, or that got no response because the driver exited. */
class StepFailed extends Error {
  override readonly name = 'StepFailed';
  readonly code: string;

  constructor(op: string, error: string, code: string) {
    super(`${op}: ${error}`);
    this.code = code;
  }
}

/** Sends a step to the client's current process, which changes on a restart. */
export type Send = (step: Record<string, unknown>) => Promise<Reply>;

export function sendTo(driver: () => Promise<Driver>): Send {
  return async (step) => (await driver()).send(step);
}

async function sure(send: Send, step: Record<string, unknown>, code = 'FAILED'): Promise<Reply> {
  const reply = await send(step);
  if (!reply.ok) throw new StepFailed(String(step['op']), String(reply.error), code);
  return reply;
}

/** Adapts a third-party client's raw API to the harness's workloads. */
export function driverRawTarget(send: Send): Pick<RawTarget, 'get' | 'put' | 'delete'> {
  return {
    get: async (key) => fromHex((await sure(send, { op: 'get', key: hex(key) }))['value']),
    put: async (key, value) => void (await sure(send, { op: 'put', key: hex(key), value: hex(value), ttl: 0 })),
    delete: async (key) => void (await sure(send, { op: 'delete', key: hex(key) })),
  };
}

/** Adapts a third-party client's transactions to the harness's workloads. `name` prefixes the transaction names. */
export function driverTxnTarget(send: Send, name: string): TxnTarget {
  let count = 0;
  const readsOf = (txn: string): TxnReads => ({
    get: async (key) => fromHex((await sure(send, { op: 'get', txn, key: hex(key) }))['value']),
    async batchGet(keys) {
      const { values } = await sure(send, { op: 'batchGet', txn, keys: keys.map(hex) });
      return pairsOf(keys, values as readonly unknown[]);
    },
    async scan(start, end, limit) {
      const { pairs } = await sure(send, { op: 'scan', txn, start: hex(start), end: hex(end), limit });
      return (pairs as readonly (readonly [string, string])[]).map(([key, value]) => ({
        key: Buffer.from(key, 'hex'),
        value: Buffer.from(value, 'hex'),
      }));
    },
  });
  const begin: TxnTarget['begin'] = async (mode, isolation) => {
    const txn = `${name}/${count++}`;
    const begun = await sure(send, {
      op: 'begin',
      txn,
      pessimistic: mode === 'pessimistic',
      ...(isolation && { serializable: true }),
    });
    let commitTs: bigint | undefined;
    // Buffered writes are not awaited individually. The commit reports any that failed.
    const writes: Promise<unknown>[] = [];
    const write = (step: Record<string, unknown>): void => void writes.push(send({ txn, ...step }));
    const getForUpdate = async (key: Uint8Array): Promise<Uint8Array | undefined> =>
      fromHex((await sure(send, { op: 'getForUpdate', txn, key: hex(key) }))['value']);
    const handle: TransactionHandle = {
      ...readsOf(txn),
      startTs: timestamp(begun['startTs']) ?? 0n,
      get commitTs() {
        return commitTs;
      },
      put: (key, value) => write({ op: 'put', key: hex(key), value: hex(value) }),
      insert: (key, value) => write({ op: 'insert', key: hex(key), value: hex(value) }),
      delete: (key) => write({ op: 'delete', key: hex(key) }),
      getForUpdate,
      async batchGetForUpdate(keys) {
        // Lock in the same order everywhere, so that sessions wait for each other but seldom deadlock.
        const found: Pair[] = [];
        for (const key of keys.toSorted((a, b) => Buffer.compare(a, b))) {
          const value = await getForUpdate(key);
          if (value !== undefined) found.push({ key, value });
        }
        return found;
      },
      lockKeys: async (keys) => void (await sure(send, { op: 'lock', txn, keys: keys.map(hex) })),
      rollback: async () => void (await send({ op: 'rollback', txn })),
      async commit() {
        const refused = ((await Promise.all(writes)) as Reply[]).find(({ ok }) => !ok);
        if (refused !== undefined) throw new StepFailed('write', String(refused.error), 'FAILED');
        const reply = await send({ op: 'commit', txn });
        if (reply.ok) {
          commitTs = timestamp(reply['commitTs']);
          return;
        }
        // A conflict is a definite failure. After any other error, the commit may have taken effect.
        const code = /conflict/i.test(String(reply.error)) ? 'KEY_WRITE_CONFLICT' : 'UNDETERMINED';
        throw new StepFailed('commit', String(reply.error), code);
      },
    };
    return handle;
  };
  return {
    begin,
    async runTransaction(mode, work, isolation) {
      const txn = await begin(mode, isolation);
      const result = await work(txn);
      await txn.commit();
      return result;
    },
    async snapshot() {
      const txn = `${name}/${count++}`;
      const begun = await sure(send, { op: 'snapshot', txn });
      return { timestamp: timestamp(begun['startTs']) ?? 0n, ...readsOf(txn) };
    },
  };
}

function pairsOf(keys: readonly Uint8Array[], values: readonly unknown[]): Pair[] {
  return keys.flatMap((key, at) => {
    const value = fromHex(values[at]);
    return value === undefined ? [] : [{ key, value }];
  });
}

function timestamp(value: unknown): bigint | undefined {
  return typeof value === 'string' ? BigInt(value) : undefined;
}

export function hex(key: Uint8Array | string): string {
  return Buffer.from(typeof key === 'string' ? bytesOf(key) : key).toString('hex');
}

function fromHex(value: unknown): Uint8Array | undefined {
  return typeof value === 'string' ? Buffer.from(value, 'hex') : undefined;
}
