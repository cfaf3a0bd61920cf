import { readdirSync, readFileSync } from 'node:fs';
import { cdcpb } from '@tikv-client/kvproto';
import { expect, test } from 'vitest';
import { errorVerdict } from '../src/core/error-verdict.js';
import { Matcher } from '../src/core/matcher.js';
import type { MatchScope } from '../src/core/matcher.js';
import { describeChange, initialized } from './rows.js';

const folder = new URL('transcripts/', import.meta.url);

/** Converts a recorded message, in which bytes are latin1 text or a length, to the generated types. */
function revive(name: string, value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => revive(name, item));
  if (typeof value === 'string') {
    if (name === 'type') return cdcpb.Event_LogType[value as 'COMMIT'];
    if (name === 'op_type') return cdcpb.Event_Row_OpType[value as 'PUT'];
    if (/key$|value$/.test(name)) return Buffer.from(value, 'latin1');
    return /^\d+$/.test(value) ? BigInt(value) : value;
  }
  if (typeof value !== 'object' || value === null) return value;
  if ('bytes' in value) return Buffer.alloc(value.bytes as number, 'x');
  const camel = (field: string): string => field.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase());
  return Object.fromEntries(Object.entries(value).map(([field, inner]) => [camel(field), revive(field, inner)]));
}

interface Line {
  readonly sent?: Partial<cdcpb.ChangeDataRequest> & { readonly deregister?: object };
  readonly received?: {
    readonly events?: readonly { requestId: bigint; entries?: { entries: object[] }; error?: object }[];
  };
}

/** What the matchers make of a transcript: changes and the verdicts on errors, in the order of arrival. */
function replay(name: string, scope: Partial<MatchScope>): string[] {
  const seen: string[] = [];
  const matchers = new Map<bigint, Matcher>();
  const sink = {
    ceiling: 2n ** 64n,
    add: (change: Parameters<typeof describeChange>[0]) => seen.push(describeChange(change)),
  };
  const register = (requestId: bigint, checkpointTs = 0n): Matcher => {
    const matcher = new Matcher({ start: '', end: '', prefix: new Uint8Array(), checkpointTs, ...scope }, sink);
    matchers.set(requestId, matcher);
    return matcher;
  };
  // Some recordings begin on a stream that is registered already.
  register(1n).accept(initialized);
  for (const text of readFileSync(new URL(`${name}.jsonl`, folder), 'utf8')
    .trim()
    .split('\n')) {
    const { sent, received } = revive('', JSON.parse(text)) as Line;
    if (sent !== undefined && sent.deregister === undefined) register(sent.requestId ?? 0n, sent.checkpointTs);
    for (const { requestId, entries, error } of received?.events ?? []) {
      const matcher = matchers.get(requestId) ?? expect.unreachable();
      for (const row of entries?.entries ?? []) matcher.accept(cdcpb.Event_Row.fromPartial(row));
      expect(matcher.isIncomplete).toBe(false);
      if (error === undefined) continue;
      const verdict = errorVerdict(cdcpb.Error.fromPartial(error), 'store');
      seen.push(verdict instanceof Error ? verdict.name : verdict);
    }
  }
  return seen;
}

const scopes: Readonly<Record<string, Partial<MatchScope>>> = {
  keyspace: { prefix: Buffer.from('x\0\0\x01'), start: 'a', end: 's' },
  'raw-v2': { prefix: Buffer.from('r\0\0\x01'), start: 'a', end: 'm' },
};

/** Taken from the `step` lines of each recording, which say what was written. */
const expected: Readonly<Record<string, readonly string[]>> = {
  'abandoned-lock': [],
  'below-safe-point': ['gc1=3 (2)', 'gc1=2 (1)', 'gc1=1', 'gc2 deleted (1)', 'gc2=1', 'gc1=3'],
  heartbeat: ['i=256 bytes'],
  'keys-with-r': ['row0=before', ...Array<string>(6).fill('regionNotFound')],
  keyspace: ['a=1', 'row=1', 'a=2 (1)', 'row=2 (1)', 'ServerError'],
  'leader-change': [
    'notLeader',
    'notLeader',
    'zzcdc1=1 (1)',
    'zzcdc2=2 (2)',
    'notLeader',
    'zzcdc2=2 (2)',
    'zzcdc3=3 (3)',
  ],
  live: [
    'a=a3 (a2)',
    'c deleted (256 bytes)',
    'a=255 bytes (a3)',
    'f=256 bytes',
    'd deleted (d1)',
    'a=a4 (255 bytes)',
    'f=f2 (256 bytes)',
    'a=a5 (a4)',
    'a=a6 (a5)',
    'b=b2',
    'n=n1',
    'a=a7 (a6)',
  ],
  merge: ['epochNotMatch', 'epochNotMatch', 'regionNotFound'],
  multiplexing: ['a=mux (afterEnd)', 'a=mux (afterEnd)', 'regionNotFound', 'regionNotFound'],
  pipelined: ['p1=three', 'p2=s', 'p3=x'],
  'raw-v2': ['a=1', 'b deleted', 'c=expired', 'a=2', 'd=1', 'e=1', 'a deleted', 'f=1', 'g='],
  refusals: [
    'ClusterMismatchError',
    'ServerError',
    'ServerError',
    'regionNotFound',
    'epochNotMatch',
    'ClusterMismatchError',
    'ServerError',
    'duplicateRequest',
    'a=dup (a7)',
    'a=dup (a7)',
  ],
  scan: ['a=a2 (a1)', 'a=a1 (a0)', 'b deleted (b0)', 'c=256 bytes', 'd=d1'],
  split: ['epochNotMatch', 'epochNotMatch'],
};

test.each(readdirSync(folder).map((file) => file.replace('.jsonl', '')))(
  'the recording "%s" of a real TiKV',
  (name) => {
    expect(replay(name, scopes[name] ?? {})).toEqual(expected[name]);
  },
);
