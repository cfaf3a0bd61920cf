import type { Awaitable } from '@tikv-client/engine';
import type { Command, CommandKind } from '../command.js';
import type { Lease } from '../lease/lease-table.js';
import type { Change, WriteTxn } from '../mvcc/key-value-store.js';
import type { StoreState } from '../store-state.js';
import type { TurnBudget } from '../work-in-turns.js';
import type { Footprint, IsExternal } from './footprint.js';
import type { ExternalRanges } from './txn.js';

/** One kind of command: what it can touch, and what it does. */
export interface CommandHandler<Kind extends CommandKind> {
  /** Adds every key and lease that `apply` can read or change. */
  readonly footprint: (command: Command<Kind>, footprint: Footprint, isExternal: IsExternal) => void;
  /** Returns the response. @throws Refusal without having changed anything */
  readonly apply: (command: Command<Kind>, context: ApplyContext) => Awaitable<object>;
}

/** A handler for each of these kinds. */
export type CommandHandlers<Kinds extends CommandKind> = { readonly [Kind in Kinds]: CommandHandler<Kind> };

/** The context in which a command is applied. */
export interface ApplyContext {
  readonly state: AppliedState;
  readonly events: ApplyEvents;
  readonly position: EntryPosition;
  readonly budget: TurnBudget;
}

/** The events that affect simple tokens, which are not part of the replicated state. */
export interface TokenEvents {
  /** Called when a token has been issued to a user. */
  assigned(token: string, user: string): void;
  /** Called when the tokens of one user become invalid, or those of all users if `user` is `undefined`. */
  revoked(user: string | undefined): void;
}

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

/** Commits a write as the new revision, reports its changes, and returns `response`. */
export function commitWrite({ state, events }: ApplyContext, txn: WriteTxn, response: object): object {
  const changes = txn.end();
  if (changes.length > 0) events.changed(state.keys.revision, changes);
  return response;
}
