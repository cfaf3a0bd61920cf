import type { mvccpb } from '@tikv-client/etcd-proto';
import type { Change } from '@tikv-client/workloads';
import { textOf } from '../etcd/etcd-client.js';

/** The response to a read of all keys at a revision. */
export interface OldRead {
  readonly revision: number;
  /** 0 for none. */
  readonly limit: number;
  readonly count: number;
  /** As `describeKey` gives them. */
  readonly keys: readonly string[];
}

/** The events that a watch of all keys delivered. */
export interface Replay {
  readonly from: number;
  readonly events: {
    readonly change: Change;
    /** As `describeKey` gives it. */
    readonly previous: string | undefined;
    /** Whether the watch may have started at the compact revision, and the change is of that revision. */
    readonly mayLackPrevious: boolean;
  }[];
}

/** A transaction that puts several values, which no other transaction writes. */
export interface ManyWrite {
  readonly values: readonly string[];
  /** Undefined without a response. */
  revision: number | undefined;
}

interface KeyState {
  readonly value: string;
  readonly created: number;
  readonly modified: number;
  readonly version: number;
}

/** Returns a key with its value, revisions and version as text, for comparison and for findings. */
export function describeKey({ key, value, createRevision, modRevision, version }: mvccpb.KeyValue): string {
  const numbers = { created: Number(createRevision), modified: Number(modRevision), version: Number(version) };
  return describeState(textOf(key), { value: textOf(value), ...numbers });
}

export function checkRead(truth: readonly Change[], { revision, limit, count, keys }: OldRead): string[] {
  const all = [...keysAt(truth, revision)].toSorted(([a], [b]) => (a < b ? -1 : 1));
  const expected = all.slice(0, limit || Infinity).map(([key, state]) => describeState(key, state));
  if (count === all.length && keys.join() === expected.join()) return [];
  return [
    `revision ${revision} has ${all.length} keys (${expected.join()}), but a read found ${count} (${keys.join()})`,
  ];
}

export function checkReplay(truth: readonly Change[], { from, events }: Replay): string[] {
  const keys = keysAt(truth, from - 1);
  const changes = truth.filter(({ revision }) => revision >= from);
  for (const [at, { change, previous, mayLackPrevious }] of events.entries()) {
    const { revision, key, value } = change;
    const what = `a watch from ${from} delivers ${key} at revision ${revision}`;
    const real = changes[at];
    if (real?.revision !== revision || real.key !== key || real.value !== value) {
      return [`${what} instead of the change of ${real?.key} at revision ${real?.revision}`];
    }
    const before = keys.get(key);
    const expected = before && describeState(key, before);
    if (previous !== expected && !(previous === undefined && mayLackPrevious)) {
      return [`${what} with prev_kv ${previous} instead of ${expected}`];
    }
    apply(keys, change);
  }
  const last = events.at(-1)?.change.revision;
  const isCut = last !== undefined && changes[events.length]?.revision === last;
  return isCut ? [`a watch from ${from} delivers only a part of revision ${last}`] : [];
}

export function checkWrite(truth: readonly Change[], { values, revision }: ManyWrite): string[] {
  const found = truth.filter(({ value }) => value !== null && values.includes(value)).map((change) => change.revision);
  if (revision === undefined && found.length === 0) return [];
  if (found.length === values.length && found.every((one) => one === (revision ?? found[0]))) return [];
  return [`${shortened(values[0]!)} was acknowledged at revision ${revision}, and written at [${found.join()}]`];
}

function keysAt(truth: readonly Change[], revision: number): Map<string, KeyState> {
  const keys = new Map<string, KeyState>();
  for (const change of truth) if (change.revision <= revision) apply(keys, change);
  return keys;
}

function apply(keys: Map<string, KeyState>, { key, value, revision }: Change): void {
  const { created = revision, version = 0 } = keys.get(key) ?? {};
  if (value === null) keys.delete(key);
  else keys.set(key, { value, created, modified: revision, version: version + 1 });
}

function describeState(key: string, { value, created, modified, version }: KeyState): string {
  return `${key}=${shortened(value)} ${created}/${modified}/${version}`;
}

/** Large values differ only in their start and length. */
function shortened(value: string): string {
  return value.length > 40 ? `${value.slice(0, 20)}+${value.length - 20}` : value;
}
