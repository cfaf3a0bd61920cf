import { encodeBytes } from '@tikv-client/codec';
import { bank, bytesOf, listAppend, registers as registersOf } from '@tikv-client/workloads';
import type { TransactionWorkload } from '@tikv-client/workloads';

/** The bank's accounts, which all have the same opening balance. */
const accounts: readonly string[] = ['a0', 'a1', 'a2', 'a2\0', 'a3', 'a4', 'a5', 'a6'];
const openingBalance = 100;

/** Lists that transactions append to. */
export const lists: readonly string[] = ['l0', 'l1', 'l1\0', 'l2', 'l3', 'l4'];

/** Registers that are written, deleted and scanned. They do not begin with `r`, which a change feed cannot follow. */
const registers: readonly string[] = ['qr0', 'qr1', 'qr1\0', 'qr2', 'qr3', 'qr4', 'qr5'];

const transfers = bank({ accounts, openingBalance, largestTransfer: 20, records: 'x/' });
const appends = listAppend({ lists });

/** The workloads, each with its percentage of the transactions. The remaining transactions read everything. */
export const workloads: ReadonlyArray<readonly [workload: TransactionWorkload, share: number]> = [
  [transfers, 34],
  [appends, 32],
  [registersOf({ registers }), 16],
];

/** The workloads that pipelined transactions can run, which neither scan nor lock. */
const pipelinedWorkloads = [transfers, appends] as const;

/** The split keys before the sessions begin. */
const firstSplits: readonly string[] = ['a2', 'l1', 'qr'];

/** The split keys of faults: at keys, right after keys, and between them. */
const laterSplits: readonly string[] = ['a1', 'a2\0', 'a4', 'l0', 'l1\0', 'l2', 'qr1', 'qr1\0', 'qr3', 'x/', 'x/c1'];

/** The transactions of a scenario, and the keys at which its regions split. */
export interface TxnMix {
  readonly workloads: typeof workloads;
  readonly pipelinedWorkloads: readonly [TransactionWorkload, ...TransactionWorkload[]];
  readonly firstSplits: readonly string[];
  readonly laterSplits: readonly string[];
  /** The number of sessions that append to `lists` with hand-built commits. */
  readonly shortCommitSessions: number;
}

export const snapshotMix: TxnMix = { workloads, pipelinedWorkloads, firstSplits, laterSplits, shortCommitSessions: 2 };

/** Returns the boundary of a region that begins with a key. */
export function borderOf(key: string): Uint8Array {
  return encodeBytes(bytesOf(key));
}
