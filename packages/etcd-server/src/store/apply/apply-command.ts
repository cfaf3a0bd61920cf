import type { Awaitable } from '@tikv-client/engine';
import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { Command } from '../command.js';
import type { Lease } from '../lease/lease-table.js';
import type { Change, KeyValueStore, WriteTxn } from '../mvcc/key-value-store.js';
import type { RecordReader } from '../mvcc/record-store.js';
import { headerAt } from '../mvcc/range-read.js';
import { Refusal } from '../etcd-errors.js';
import type { StoreState } from '../store-state.js';
import { applyAuthCommand } from './auth-commands.js';
import type { TokenEvents } from './auth-commands.js';
import * as operations from './key-operations.js';
import { txnCost } from './quota-cost.js';
import { continueWith } from '../continue-with.js';
import { sortInTurns } from '../work-in-turns.js';
import type { TurnBudget } from '../work-in-turns.js';
import { deleteKeys, runTxn } from './txn.js';
import type { ExternalRanges } from './txn.js';

const { AlarmRequest_AlarmAction: AlarmAction, AlarmType, DowngradeRequest_DowngradeAction: DowngradeAction } = rpc;

/**
 * The events of applying commands, which each member handles locally: it notifies watchers, times leases and tracks
 * tokens.
 */
export interface ApplyEvents extends TokenEvents {
  /** Called with the key changes of a new revision. */
  changed(revision: number, changes: readonly Change[]): void;
  /** Called when a lease has been granted. */
  leaseGranted(lease: Lease): void;
  /** Called when a lease has been revoked or has expired. */
  leaseRevoked(id: bigint): void;
  /** Called for a compaction. `before` is the revision of the previous one, or −1. */
  compacted(revision: number, before: number): void;
}

/** The state that a command is applied to. It may hold only the keys and leases that the command can touch. */
export interface AppliedState extends Omit<StoreState, 'writes'> {
  readonly readElsewhere?: ExternalRanges | undefined;
}

/** The position of a command in the log. */
export interface EntryPosition {
  readonly index: bigint;
  readonly term: bigint;
  /** False if no caller on this member waits for the response. */
  readonly isAwaited?: boolean | undefined;
}

/**
 * Applies one command and returns its response, of whose header only the revision is set. 0 means the current revision.
 *
 * The effect depends only on the state, the command and its position. Reads are skipped if no caller waits for them.
 * The result is a promise if a disk engine must be read or many keys are deleted.
 * @throws Refusal without having changed anything
 */
export function applyCommand(
  state: AppliedState,
  events: ApplyEvents,
  command: Command,
  position: EntryPosition,
  budget: TurnBudget,
): Awaitable<object> {
  checkAlarms(state, command);
  if (command.kind === 'put') return applyPut(state, events, command);
  const { keys, leases, auth, alarms, downgrade, permission, readElsewhere } = state;
  const { caller } = command;
  const { isAwaited = true } = position;
  const write = (run: (txn: WriteTxn) => Awaitable<object>): Awaitable<object> => {
    const txn = keys.begin();
    return continueWith(run(txn), (response) => commitWrite(keys, events, txn, response));
  };

  switch (command.kind) {
    case 'deleteRange': {
      const { request } = command;
      permission.deleteRange(caller, request);
      return write((txn) => deleteKeys({ store: keys, write: txn, budget, isAwaited }, request));
    }
    case 'txn': {
      const { request } = command;
      permission.txn(caller, request);
      return write((txn) => runTxn({ store: keys, write: txn, budget, isAwaited, readElsewhere }, request));
    }
    case 'compact': {
      const { revision } = command.request;
      if (revision <= BigInt(keys.compactRevision)) throw new Refusal('compacted');
      if (revision > BigInt(keys.revision)) throw new Refusal('future-revision');
      const before = keys.compactRevision;
      keys.compactRevision = Number(revision);
      events.compacted(keys.compactRevision, before);
      return { header: headerAt(keys.revision) };
    }
    case 'leaseGrant': {
      const lease = leases.grant(command.request.ID, command.request.TTL);
      events.leaseGranted(lease);
      return { header: headerAt(keys.revision), ID: lease.id, TTL: lease.ttl, error: '' };
    }
    case 'leaseRevoke':
      permission.leaseWrite(caller, command.request.ID);
      return write((txn) => revokeLease(state, events, txn, command.request.ID, budget.nextTurn));
    case 'expireLease':
      // The proposer lost its leadership before the entry was appended, and the next leader has restarted the lease's
      // TTL.
      if (command.request.term !== position.term) throw new Refusal('not-leader');
      return write((txn) => revokeLease(state, events, txn, command.request.ID, budget.nextTurn));
    case 'leaseCheckpoint':
      if (command.request.term !== position.term) throw new Refusal('not-leader');
      for (const { ID, remainingTTL } of command.request.checkpoints) leases.checkpoint(ID, remainingTTL);
      return { header: headerAt(keys.revision) };
    case 'alarm': {
      const { action, memberID, alarm } = command.request;
      if (action === AlarmAction.GET) return { alarms: alarms.list(alarm) };
      const member = { memberID, alarm };
      if (action === AlarmAction.DEACTIVATE) {
        const deactivated = alarms.deactivate(member);
        return { alarms: deactivated === undefined ? [] : [deactivated] };
      }
      return { alarms: alarm === AlarmType.NONE ? [] : [alarms.activate(member)] };
    }
    case 'downgrade': {
      const { action, version } = command.request;
      if (action === DowngradeAction.ENABLE) downgrade.set(version);
      else downgrade.cancel();
      return {};
    }
    default:
      return { header: headerAt(keys.revision), ...applyAuthCommand(auth, events, command, position.index) };
  }
}

/** Applies a put. It has a separate path because most commands are puts that need no read. */
function applyPut({ keys, permission }: AppliedState, events: ApplyEvents, command: Command<'put'>): Awaitable<object> {
  const { caller, request } = command;
  permission.put(caller, request);
  operations.checkPut(keys, request);
  const read = keys.records.prefetch(operations.recordsOfPut(keys, request));
  return read instanceof Promise
    ? read.then((late) => putPrefetched(keys, events, late, request))
    : putPrefetched(keys, events, read, request);
}

function putPrefetched(keys: KeyValueStore, events: ApplyEvents, read: RecordReader, request: rpc.PutRequest): object {
  const txn = keys.begin();
  return commitWrite(keys, events, txn, operations.put(keys, read, txn, request));
}

/** Commits a write as the new revision, and reports its changes. */
function commitWrite(keys: KeyValueStore, events: ApplyEvents, txn: WriteTxn, response: object): object {
  const changes = txn.end();
  if (changes.length > 0) events.changed(keys.revision, changes);
  return response;
}

/** Deletes a lease and its keys, in key order and at one revision. */
function revokeLease(
  state: AppliedState,
  events: ApplyEvents,
  txn: WriteTxn,
  id: bigint,
  nextTurn: () => Promise<void>,
): Awaitable<object> {
  const lease = state.leases.get(id);
  if (lease === undefined) throw new Refusal('lease-not-found');
  return continueWith(sortInTurns([...lease.keys], inOrder, nextTurn), (keys) =>
    continueWith(txn.deleteInTurns(keys, nextTurn), () => {
      state.leases.remove(id);
      events.leaseRevoked(id);
      return { header: headerAt(txn.revision) };
    }),
  );
}

function inOrder(one: string, other: string): number {
  return one < other ? -1 : 1;
}

/** Rejects commands that need space under the NOSPACE alarm, and all key and lease changes under the CORRUPT alarm. */
function checkAlarms({ alarms }: AppliedState, { kind, request }: Command): void {
  if (alarms.has(AlarmType.CORRUPT)) {
    if (stoppedByCorruption.has(kind)) throw new Refusal('corrupt');
  }
  if (alarms.has(AlarmType.NOSPACE)) {
    if (kind === 'put' || kind === 'leaseGrant' || (kind === 'txn' && txnCost(request) > 0)) {
      throw new Refusal('no-space');
    }
  }
}

const stoppedByCorruption: ReadonlySet<Command['kind']> = new Set<Command['kind']>([
  'put',
  'deleteRange',
  'txn',
  'compact',
  'leaseGrant',
  'leaseRevoke',
  'expireLease',
]);
