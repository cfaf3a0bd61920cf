// Executes steps of transactions with our own client, as the other drivers do: v1|v2 [--commit=2pc|async|1pc] HOST:PORT...
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { createTikvClient } from 'tikv-client';
import type { Snapshot, Transaction } from 'tikv-client';
import { Abandonment } from './abandonment.js';
import type { Stage } from './abandonment.js';
import { SingleCommands } from './single-commands.js';

interface SentStep {
  readonly n: number;
  readonly op: string;
  readonly txn: string;
  readonly key: string;
  readonly value: string;
  readonly keys: readonly string[];
  readonly start: string;
  readonly end: string;
  readonly limit: number;
  readonly keyOnly?: boolean;
  readonly pessimistic?: boolean;
  readonly asyncCommit?: boolean;
  readonly onePc?: boolean;
  readonly serializable?: boolean;
  readonly after: Stage;
  readonly noWait?: boolean;
  readonly at?: string;
  readonly isolation?: 'SI' | 'RC';
  readonly command: string;
  readonly request: object;
  readonly context?: object;
  readonly as: string;
  readonly via?: string;
  readonly follower?: boolean;
}

const operations = [
  'begin',
  'get',
  'batchGet',
  'scan',
  'reverseScan',
  'put',
  'insert',
  'delete',
  'lock',
  'getForUpdate',
  'commit',
  'rollback',
  'snapshot',
  'pessimistic',
  'at',
  'isolation',
  'keyOnly',
  'noWait',
  'asyncCommit',
  'onePc',
  'serializable',
  'mode',
  'abandon',
  'command',
  'locate',
  'destroyRange',
  'splitRegions',
  'collectGarbage',
];

/** The commit protocols for a step that specifies none: the client's defaults, unless the command line selects one. */
const protocols = {
  default: {},
  '2pc': { asyncCommit: false, onePhaseCommit: false },
  async: { asyncCommit: true, onePhaseCommit: false },
  '1pc': { asyncCommit: false, onePhaseCommit: true },
} as const;
/** The name of each commit protocol in the driver's response to `commit`. */
const modeNames = { '2pc': '2pc', async: 'async_commit', '1pc': '1pc' } as const;

const [apiVersion, ...rest] = process.argv.slice(2) as ['v1' | 'v2', ...string[]];
const protocol = rest.find((flag) => flag.startsWith('--commit='))?.slice('--commit='.length) ?? 'default';
const pd = rest.filter((flag) => !flag.startsWith('--'));
// The locks of a client that is killed should not hold up the others for 20 seconds.
const client = await createTikvClient({
  pd,
  apiVersion,
  timeoutMs: 60_000,
  txn: { managedLockTtlMs: 3_000, closeGraceMs: 100, ...protocols[protocol as keyof typeof protocols] },
});
const commands = await SingleCommands.open(pd, apiVersion);
const { version } = JSON.parse(
  readFileSync(new URL('../../../../../packages/tikv-client/package.json', import.meta.url), 'utf8'),
) as { version: string };
const open = new Map<string, Transaction | Snapshot>();
const abandonments = new Map<string, Abandonment>();

// A client in the DEFAULT keyspace rejects garbage collection, because other keyspaces may have locks.
const offered = apiVersion === 'v2' ? operations.filter((op) => op !== 'collectGarbage') : operations;
emit({ ready: true, peer: 'tikv-client (ours)', version, ops: offered });
const running = new Set<Promise<void>>();
for await (const line of createInterface({ input: process.stdin })) {
  const step = JSON.parse(line) as SentStep;
  const work = answer(step).finally(() => running.delete(work));
  running.add(work);
}
await Promise.all(running);
commands.close();
await client.close();
process.exit(0);

async function answer(step: SentStep): Promise<void> {
  try {
    emit({ n: step.n, ok: true, ...(await execute(step)) });
  } catch (error) {
    emit({ n: step.n, ok: false, error: error instanceof Error ? `${error.name}: ${error.message}` : String(error) });
  }
}

async function execute(step: SentStep): Promise<Record<string, unknown>> {
  const { op, at } = step;
  if (op === 'begin') {
    const abandonment = new Abandonment();
    const txn = await client.begin({
      mode: step.pessimistic === true ? 'pessimistic' : 'optimistic',
      isolation: step.serializable === true ? 'serializable' : undefined,
      startTs: at === undefined ? undefined : BigInt(at),
      interceptors: [abandonment],
      ...protocolOf(step),
    });
    open.set(step.txn, txn);
    abandonments.set(step.txn, abandonment);
    return { startTs: String(txn.startTs) };
  }
  if (op === 'locate') {
    await commands.locate(bytes(step.key), step.as, step.follower === true);
    return {};
  }
  if (op === 'command') {
    const { command, request, context, via } = step;
    return { reply: await commands.send(command, request, context, via === undefined ? bytes(step.key) : via) };
  }
  if (op === 'snapshot') {
    const timestamp = at === undefined ? undefined : BigInt(at);
    const snapshot = await client.snapshot({ timestamp, isolation: step.isolation });
    open.set(step.txn, snapshot);
    return { startTs: String(snapshot.timestamp) };
  }
  if (op === 'destroyRange') {
    await client.admin.unsafeDestroyRange({ start: bytes(step.start), end: bytes(step.end) });
    return {};
  }
  if (op === 'collectGarbage') {
    await client.txn.collectGarbage(client.pd, BigInt(at ?? 0));
    return {};
  }
  if (op === 'splitRegions') return { made: (await client.admin.splitRegions(step.keys.map(bytes))).length };
  const from = open.get(step.txn);
  if (from === undefined) throw new Error(`no transaction or snapshot ${step.txn}`);
  return read(from, step) ?? write(from as Transaction, step);
}

/** The commit protocol options of a step. A step that enables only async commit or only 1PC disables the other. */
function protocolOf({ asyncCommit, onePc }: SentStep): { asyncCommit?: boolean; onePhaseCommit?: boolean } {
  if (asyncCommit === undefined && onePc === undefined) return {};
  return { asyncCommit: asyncCommit === true, onePhaseCommit: onePc === true };
}

function read(from: Transaction | Snapshot, step: SentStep): Promise<Record<string, unknown>> | undefined {
  const range = { limit: step.limit, keyOnly: step.keyOnly };
  switch (step.op) {
    case 'get':
      return from.get(bytes(step.key)).then((value) => ({ value: hex(value) }));
    case 'batchGet':
      return from.batchGet(step.keys.map(bytes)).then((values) => ({ values: values.map(hex) }));
    case 'scan':
      return from.scan({ start: bytes(step.start), end: bytes(step.end) }, range).then(pairs);
    case 'reverseScan':
      // The step names the upper bound first, as TiKV's request does.
      return from.reverseScan({ start: bytes(step.end), end: bytes(step.start) }, range).then(pairs);
    default:
      return undefined;
  }
}

async function write(txn: Transaction, step: SentStep): Promise<Record<string, unknown>> {
  switch (step.op) {
    case 'put':
      txn.put(bytes(step.key), bytes(step.value));
      return {};
    case 'insert':
      txn.insert(bytes(step.key), bytes(step.value));
      return {};
    case 'delete':
      txn.delete(bytes(step.key));
      return {};
    case 'lock':
      await txn.lockKeys(step.keys.map(bytes), { noWait: step.noWait });
      return {};
    case 'getForUpdate':
      return { value: hex(await txn.getForUpdate(bytes(step.key), { noWait: step.noWait })) };
    case 'commit': {
      const { commitTs, mode } = await txn.commit();
      return { commitTs: String(commitTs), mode: mode === undefined ? undefined : modeNames[mode] };
    }
    case 'abandon':
      await abandonments.get(step.txn)?.commit(txn, step.after);
      return {};
    case 'rollback':
      await txn.rollback();
      return {};
    default:
      throw new Error(`unknown operation ${step.op}`);
  }
}

function pairs(found: readonly { readonly key: Uint8Array; readonly value: Uint8Array }[]): Record<string, unknown> {
  return { pairs: found.map(({ key, value }) => [hex(key), hex(value)]) };
}

function bytes(text: string): Buffer {
  return Buffer.from(text, 'hex');
}

function hex(value: Uint8Array | undefined): string | null {
  return value === undefined ? null : Buffer.from(value).toString('hex');
}

function emit(reply: Record<string, unknown>): void {
  process.stdout.write(`${JSON.stringify(reply)}\n`);
}
