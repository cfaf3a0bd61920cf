import { checkSnapshotReads } from '@tikv-client/checkers';
import type { Transaction, TransactionStep } from '@tikv-client/checkers';
import type { Random } from '@tikv-client/runtime';
import { sample } from '../plans/sample.js';
import { bytesOf, textOf } from '../target/text.js';
import type { TransactionBody, TxnReads } from '../target/txn-target.js';
import type { Invariant } from '../workload/invariant.js';
import type { PlannedTransaction, TransactionWorkload } from './transaction-workload.js';

/** Options of {@link bookings}. */
export interface BookingsOptions {
  /** The key prefixes of the rooms, sorted. No other key may begin with one. */
  readonly rooms: readonly string[];
  /**
   * Whether to generate only the writes that read nothing and cannot break the rule. Use it for clients without
   * serializable transactions that share the rooms. Default false.
   */
  readonly blindWritesOnly?: boolean | undefined;
}

type Scan = Extract<TransactionStep, { op: 'scan' }>;
type Put = Extract<TransactionStep, { op: 'put' }>;

const capacity = 3;
const guests = ['a', 'b', 'c', 'x', 'y', 'z'];
/** A key in the middle of a room that is not a booking. */
const note = 'note';
const wholeRoom = 100;
const shown = 3;

/**
 * Creates a workload with a rule over ranges: a room has at most three bookings. Serializable transactions scan a room
 * and book it, while ordinary transactions cancel bookings and leave notes. It fails under snapshot isolation.
 */
export function bookings({ rooms, blindWritesOnly = false }: BookingsOptions): TransactionWorkload {
  const keys = rooms.flatMap((room) => [...guests, note].sort().map((name) => room + name));
  return {
    name: 'bookings',
    keys,
    draw(random) {
      const kind = random.below(5);
      if (blindWritesOnly || kind === 0) return blindWrites(random, sample(random, keys, 2));
      const [room = '', other = room] = sample(random, rooms, Math.min(2, rooms.length));
      const [guest = ''] = sample(random, guests, 1);
      return kind === 1 ? cancellation(room + guest, other, 1 + random.below(capacity)) : booking(room, room + guest);
    },
    async observe(reads) {
      const steps: Scan[] = [];
      for (const room of rooms) steps.push(await scanRoom(reads, room, wholeRoom));
      return steps;
    },
    writtenKeys: ({ steps }) => steps.flatMap((step) => (step.op === 'put' ? [step.key] : [])),
    async judge(history, { truth }) {
      const { ok, reads, transactions, findings } = checkSnapshotReads(history, {
        level: 'serializable',
        truth,
        maxFindings: shown,
      });
      const replay: Invariant = {
        name: 'every scan matches a replay in commit order',
        result: ok ? 'held' : 'violated',
        detail: `${reads} reads of ${transactions} transactions`,
        findings,
      };
      return { invariants: [checkCapacity(history), replay], checked: { reads } };
    },
  };
}

function booking(room: string, key: string): PlannedTransaction {
  const writes = (id: string): Put[] => [{ op: 'put', key, value: id }];
  return {
    plan: { book: key },
    isolation: 'serializable',
    writes,
    async perform(txn, id) {
      const scan = await scanRoom(txn, room, wholeRoom);
      return bookingsIn(scan) < capacity ? [scan, ...write(txn, writes(id))] : [scan];
    },
  };
}

/** Reads the start of a room first, so that scans with a limit are validated too. */
function cancellation(key: string, room: string, limit: number): PlannedTransaction {
  const writes = (): Put[] => [{ op: 'put', key, value: null }];
  return {
    plan: { cancel: key, scan: room, limit },
    isolation: 'serializable',
    writes,
    perform: async (txn) => [await scanRoom(txn, room, limit), ...write(txn, writes())],
  };
}

function blindWrites(random: Random, keys: readonly string[]): PlannedTransaction {
  const notes = keys.filter((key) => key.endsWith(note) && random.below(3) > 0);
  const writes = (id: string): Put[] => keys.map((key) => ({ op: 'put', key, value: notes.includes(key) ? id : null }));
  return { plan: { keys, notes }, writes, perform: async (txn, id) => write(txn, writes(id)) };
}

function write(txn: TransactionBody, steps: Put[]): Put[] {
  for (const { key, value } of steps) {
    if (value === null) txn.delete(bytesOf(key));
    else txn.put(bytesOf(key), bytesOf(value));
  }
  return steps;
}

async function scanRoom(reads: TxnReads, start: string, limit: number): Promise<Scan> {
  const end = `${start}~`;
  const found = await reads.scan(bytesOf(start), bytesOf(end), limit);
  return { op: 'scan', start, end, limit, pairs: found.map(({ key, value }) => [textOf(key), textOf(value)]) };
}

function bookingsIn({ pairs = [] }: Scan): number {
  return pairs.filter(([key]) => !key.endsWith(note)).length;
}

function checkCapacity(history: readonly Transaction[]): Invariant {
  const scans = history.flatMap(({ id, steps }) => steps.flatMap((scan) => (scan.op === 'scan' ? [{ id, scan }] : [])));
  const overbooked = scans.filter(({ scan }) => bookingsIn(scan) > capacity);
  return {
    name: 'no room has more than three bookings',
    result: overbooked.length === 0 ? 'held' : 'violated',
    detail: `${scans.length} scans`,
    findings: overbooked
      .slice(0, shown)
      .map(({ id, scan }) => `${id} saw ${bookingsIn(scan)} bookings in ${scan.start}`),
  };
}
