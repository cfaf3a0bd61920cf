// Starts many calls at once on a new client, and prints how they ended. Arguments: operation, count, PD endpoints.
import { TikvError, createTikvClient } from 'tikv-client';
import type { RpcInterceptor } from 'tikv-client';
import { txnKey } from './keys.js';

const [operation = '', count = '', ...pd] = process.argv.slice(2);

/** Fails each first attempt as a new leader does, so that every call backs off once. */
const failFirst: RpcInterceptor = {
  name: 'fail first attempts',
  intercept: async (call, next) =>
    call.attempt === 1 ? call.command.response.fromPartial({ regionError: { maxTimestampNotSynced: {} } }) : next(call),
};
const interceptors = operation === 'retried-get' ? [failFirst] : [];
const client = await createTikvClient({ pd, raw: { atomic: true } }, { interceptors });
const options = { signal: new AbortController().signal };
const calls: Readonly<Record<string, (index: number) => Promise<unknown>>> = {
  get: (index) => client.raw.get(txnKey(index), options),
  'retried-get': (index) => client.raw.get(txnKey(index), options),
  'batch-get': (index) => client.raw.batchGet([txnKey(index)], options),
  increment: () => client.raw.increment('counter', 1n, options),
  transaction: (index) => client.runTransaction(async (txn) => txn.put(txnKey(index), 'value'), options),
};
const call = calls[operation];
if (call === undefined) throw new Error(`unknown operation ${operation}`);

const failures: Record<string, number> = {};
function countFailure(error: unknown): void {
  if (!(error instanceof TikvError)) throw error;
  failures[error.code] = (failures[error.code] ?? 0) + 1;
}

const before = process.cpuUsage();
await Promise.all(Array.from({ length: Number(count) }, (_, index) => call(index).catch(countFailure)));
const { user, system } = process.cpuUsage(before);
await client.close();
process.stdout.write(`${JSON.stringify({ micros: (user + system) / Number(count), failures })}\n`);
