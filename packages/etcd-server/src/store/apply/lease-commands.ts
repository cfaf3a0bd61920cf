import type { Awaitable } from '@tikv-client/engine';
import { continueWith } from '../continue-with.js';
import { Refusal } from '../etcd-errors.js';
import { headerAt } from '../mvcc/range-read.js';
import { sortInTurns } from '../work-in-turns.js';
import { commitWrite } from './command-handler.js';
import type { ApplyContext, CommandHandlers } from './command-handler.js';

/** The commands of the Lease service, and those with which the leader expires and checkpoints leases. */
export const leaseCommands: CommandHandlers<'leaseGrant' | 'leaseRevoke' | 'expireLease' | 'leaseCheckpoint'> = {
  leaseGrant: {
    footprint: ({ request }, footprint) => void footprint.leases.push(request.ID),
    apply({ request }, { state, events }) {
      const lease = state.leases.grant(request.ID, request.TTL);
      events.leaseGranted(lease);
      return { header: headerAt(state.keys.revision), ID: lease.id, TTL: lease.ttl, error: '' };
    },
  },
  leaseRevoke: {
    footprint: ({ request }, footprint) => footprint.addLeaseWithKeys(request.ID),
    apply({ request, caller }, context) {
      context.state.permission.whenApplied.leaseWrite(caller, request.ID);
      return revokeLease(request.ID, context);
    },
  },
  expireLease: {
    footprint: ({ request }, footprint) => footprint.addLeaseWithKeys(request.ID),
    apply({ request }, context) {
      // The proposer lost its leadership before the entry was appended, and the next leader has restarted the lease's
      // TTL.
      if (request.term !== context.position.term) throw new Refusal('not-leader');
      return revokeLease(request.ID, context);
    },
  },
  leaseCheckpoint: {
    footprint({ request }, footprint) {
      for (const { ID } of request.checkpoints) footprint.leases.push(ID);
    },
    apply({ request }, { state, position }) {
      if (request.term !== position.term) throw new Refusal('not-leader');
      for (const { ID, remainingTTL } of request.checkpoints) state.leases.checkpoint(ID, remainingTTL);
      return { header: headerAt(state.keys.revision) };
    },
  },
};

/** Deletes a lease and its keys, in key order and at one revision. */
function revokeLease(id: bigint, context: ApplyContext): Awaitable<object> {
  const { state, events, budget } = context;
  const lease = state.leases.get(id);
  if (lease === undefined) throw new Refusal('lease-not-found');
  const txn = state.keys.begin();
  return continueWith(sortInTurns([...lease.keys], inOrder, budget.nextTurn), (keys) =>
    continueWith(txn.deleteInTurns(keys, budget.nextTurn), () => {
      state.leases.remove(id);
      events.leaseRevoked(id);
      return commitWrite(context, txn, { header: headerAt(txn.revision) });
    }),
  );
}

function inOrder(one: string, other: string): number {
  return one < other ? -1 : 1;
}
