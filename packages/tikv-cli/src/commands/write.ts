import { nextKey } from '@tikv-client/codec';
import { UndeterminedError } from 'tikv-client';
import type { TikvClient, Transaction, TransactionOptions } from 'tikv-client';
import { CommandError } from '../command-error.js';
import { maxPairBytes } from '../context/client-options.js';
import type { Context } from '../context/context.js';
import { inBlocks } from '../dump/blocks.js';
import { scanCurrent } from '../dump/scan-current.js';
import { describePlace, placeOf } from '../format/place.js';
import { formatCount, formatSize } from '../format/quantities.js';
import { parseRange } from '../format/range.js';
import type { Range, RangeFlags } from '../format/range.js';
import { connectForWrite } from '../guard/check-write.js';
import type { WriteFlags } from '../guard/check-write.js';
import { withoutTxnValues } from '../guard/data-kind.js';
import { sendRawWrite } from '../guard/send-raw-write.js';

export interface PutFlags extends WriteFlags {
  readonly stdin?: boolean;
  /** Milliseconds. */
  readonly ttl?: number;
}

export interface DeleteFlags extends WriteFlags, RangeFlags {
  readonly yes?: boolean;
}

/** A range delete without `--yes` counts up to this many keys. */
const previewKeys = 10_000;

const freesSpace = { diskFullOpt: 'allowedOnAlmostFull' } as const;

/** Writes one key. */
export async function put(
  context: Context,
  keyText: string,
  valueText: string | undefined,
  flags: PutFlags,
): Promise<void> {
  const { call, formats } = context;
  if ((valueText === undefined) !== (flags.stdin === true)) {
    throw new CommandError('usage', 'give the value either as an argument or with --stdin');
  }
  if (flags.ttl !== undefined && flags.raw !== true) {
    throw new CommandError('usage', '--ttl needs --raw: transactional keys do not expire');
  }
  const key = formats.parseKey(keyText, 'the key');
  const value = valueText === undefined ? formats.decodeValue(await readStdin(context)) : formats.parseValue(valueText);
  // Reject an empty stdin, which usually means that the program before the pipe has failed.
  if (value.length === 0 && flags.stdin === true && flags.raw !== true) {
    throw new CommandError('usage', "the value is empty. To store an empty value, pass '' as the argument");
  }
  const client = await connectForWrite(context, { start: key, end: nextKey(key) }, flags);
  const ttlSeconds = flags.ttl === undefined ? undefined : Math.ceil(flags.ttl / 1000);
  const commitTs = await (flags.raw === true
    ? sendRawWrite(context, async () => client.raw.put(key, value, { ...call, ttlSeconds }))
    : commit(context, client, (txn) => txn.put(key, value)));
  await printWritten(context, key, commitTs);
}

/** Deletes one key, or a range. */
export async function remove(context: Context, keyText: string | undefined, flags: DeleteFlags): Promise<void> {
  const range = parseRange(flags, context.formats);
  if (range !== undefined && keyText === undefined) return removeRange(context, range, flags);
  if (range !== undefined || keyText === undefined) {
    throw new CommandError('usage', 'give either a key or a range (--prefix, --start with --end, or --all)');
  }
  const key = context.formats.parseKey(keyText, 'the key');
  const client = await connectForWrite(context, { start: key, end: nextKey(key) }, flags);
  const commitTs = await (flags.raw === true
    ? sendRawWrite(context, async () => client.raw.delete(key, context.call))
    : commit(context, client, (txn) => txn.delete(key), freesSpace));
  await printWritten(context, key, commitTs);
}

async function removeRange(context: Context, range: Range, flags: DeleteFlags): Promise<void> {
  const { call, print } = context;
  if ((flags.start === undefined) !== (flags.end === undefined)) {
    throw new CommandError('usage', 'deleting a range needs both --start and --end');
  }
  const client = await connectForWrite(context, range, flags);
  const place = describePlace(placeOf(client));
  const pairs =
    flags.raw === true
      ? withoutTxnValues(client, client.raw.scanIterator(range, { ...call, keyOnly: true }), call)
      : scanCurrent(context, range, { keyOnly: true });
  if (flags.yes !== true) {
    let length = 0;
    for await (const _pair of pairs) if ((length += 1) > previewKeys) break;
    const found = length > previewKeys ? `more than ${formatCount(previewKeys, 'key')}` : formatCount(length, 'key');
    throw new CommandError(
      'unsafe',
      `nothing was deleted. In ${place}, the range holds ${found}; add --yes to delete it`,
    );
  }
  // TiKV's own range deletion bypasses open snapshots and watches, so the keys are deleted in batches.
  let deleted = 0;
  print.note(`Deleting in ${place}`);
  try {
    for await (const block of inBlocks(pairs)) {
      const keys = block.map(({ key }) => key);
      await (flags.raw === true
        ? sendRawWrite(context, async () => client.raw.batchDelete(keys, call))
        : commit(context, client, (txn) => keys.forEach((key) => txn.delete(key)), freesSpace));
      deleted += keys.length;
      print.progress(() => `Deleting: ${formatCount(deleted, 'key')}`);
    }
  } catch (error) {
    print.warn(`stopped after deleting at least ${formatCount(deleted, 'key')}. Repeat the command to delete the rest`);
    throw error;
  }
  await print.result(
    () => `Deleted ${formatCount(deleted, 'key')}`,
    () => ({ deleted }),
  );
}

/** Commits `change` and returns the commit timestamp. If the commit's response is lost, it asks the cluster for the outcome once. */
async function commit(
  { call, signal }: Context,
  client: TikvClient,
  change: (txn: Transaction) => void,
  options: TransactionOptions = {},
): Promise<bigint | undefined> {
  let last: Transaction | undefined;
  try {
    await client.runTransaction((txn) => Promise.resolve(change((last = txn))), { ...call, ...options });
    return last?.commitTs;
  } catch (error) {
    if (!(error instanceof UndeterminedError) || signal.aborted) throw error;
    const outcome = await last?.outcome(call).catch(() => undefined);
    if (outcome === undefined) throw error;
    if (outcome.kind === 'committed') return outcome.commitTs;
    throw new CommandError('failed', 'the transaction did not commit and was rolled back', { cause: error });
  }
}

async function printWritten({ formats, print }: Context, key: Uint8Array, commitTs: bigint | undefined): Promise<void> {
  await print.result(
    () => 'OK',
    () => ({ ...formats.keyJson('key', key), commitTs }),
  );
}

async function readStdin(context: Context): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of context.stdin()) {
    length += chunk.length;
    if (length > maxPairBytes) {
      throw new CommandError('usage', `stdin is larger than the limit of ${formatSize(maxPairBytes)}`);
    }
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
