import { noBytes } from '@tikv-client/wire';
import { confChangeCodec, confChangeV2Codec } from './codec.js';
import { ConfChangeTransition, EntryType } from './enums.js';
import type { AnyConfChange, ConfChangeV2, Entry } from './messages.js';

/** Converts a change to a `ConfChangeV2`. */
export function asV2(change: AnyConfChange): ConfChangeV2 {
  if ('changes' in change) return change;
  return { changes: [{ type: change.type, nodeId: change.nodeId }], context: change.context };
}

/** An empty change ends a joint configuration. */
export function leavesJoint(change: ConfChangeV2): boolean {
  return (change.transition ?? 0) === 0 && change.changes.length === 0;
}

/** Returns how the change leaves joint consensus, or `undefined` if it does not enter it. */
export function entersJoint(change: ConfChangeV2): 'auto-leave' | 'explicit-leave' | undefined {
  const transition = change.transition ?? ConfChangeTransition.ConfChangeTransitionAuto;
  if (transition === ConfChangeTransition.ConfChangeTransitionJointExplicit) return 'explicit-leave';
  if (transition !== ConfChangeTransition.ConfChangeTransitionAuto || change.changes.length > 1) return 'auto-leave';
  return undefined;
}

/** The type and data of the entry that carries a change. */
export function encodeConfChange(change: AnyConfChange): Pick<Entry, 'type' | 'data'> {
  return 'changes' in change
    ? { type: EntryType.EntryConfChangeV2, data: confChangeV2Codec.encode(change) }
    : { type: EntryType.EntryConfChange, data: confChangeCodec.encode(change) };
}

/** The entry that leaves joint consensus. It has no payload, so no size limit can reject it. */
export const leaveJointEntry: Pick<Entry, 'type' | 'data'> = { type: EntryType.EntryConfChangeV2, data: noBytes };

/**
 * Decodes the configuration change in a committed entry, for `applyConfChange`. Returns undefined for any other entry.
 */
export function confChangeOf(entry: Pick<Entry, 'type' | 'data'>): AnyConfChange | undefined {
  if (entry.type === EntryType.EntryConfChange) return confChangeCodec.decode(entry.data);
  if (entry.type === EntryType.EntryConfChangeV2) return confChangeV2Codec.decode(entry.data);
  return undefined;
}
