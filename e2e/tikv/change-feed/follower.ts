import type { Change, ChangeBatch, ChangeFeed, TikvClient } from 'tikv-client';
import { expect } from 'vitest';
import { failure, text } from '../txn/txn-setup.js';

/** `key=value` or `key deleted`. */
export function describeChange({ key, value }: Change): string {
  return value === undefined ? `${text(key)} deleted` : `${text(key)}=${text(value)}`;
}

/** The next batch. It leaves the feed open. */
export async function nextBatch<K, V, C>(feed: ChangeFeed<K, V, C>): Promise<ChangeBatch<K, V, C>> {
  const result = await feed[Symbol.asyncIterator]().next();
  if (result.done === true) throw new Error('the feed has ended');
  return result.value;
}

/** Reads batches until they hold at least this many changes. */
export async function nextChanges<K, V, C>(feed: ChangeFeed<K, V, C>, count: number): Promise<C[]> {
  const changes: C[] = [];
  while (changes.length < count) changes.push(...(await nextBatch(feed)).changes);
  return changes;
}

/** Reads all changes up to now, formatted by `describeChange`. The feed needs the option `progress`. */
export async function catchUp(feed: ChangeFeed, client: TikvClient): Promise<string[]> {
  const now = await client.pd.getTimestamp();
  const changes: Change[] = [];
  while (feed.timestamp < now) changes.push(...(await nextBatch(feed)).changes);
  return changes.map(describeChange);
}

/**
 * Commits `secondary=first` and `conflicting=second`. Then a transaction that started at the first commit's timestamp
 * fails. Its rollback of `secondary` writes no record, because the commit record already occupies that timestamp.
 * `conflicting` must be in a different region from the other two keys.
 */
export async function rollBackWithoutRecord(
  client: TikvClient,
  primary: string,
  secondary: string,
  conflicting: string,
): Promise<void> {
  const first = await client.begin();
  first.put(secondary, 'first');
  const { commitTs } = await first.commit();
  // PD may not have issued `commitTs` yet, and the next transaction must not get it.
  await client.pd.getTimestamp();
  await client.runTransaction(async (txn) => txn.put(conflicting, 'second'));
  const loser = await client.begin({ startTs: commitTs });
  for (const key of [primary, secondary, conflicting]) loser.put(key, 'lost');
  expect(await failure(loser.commit())).toMatchObject({ code: 'KEY_WRITE_CONFLICT' });
}
