import { clusterMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { Member } from '@tikv-client/replication';
import type { Handlers, ServerCall } from '@tikv-client/transport';
import { capability } from './backend.js';
import type { MembershipChanges } from './backend.js';
import type { Gate } from './gate.js';
import { bounds } from './call-context.js';
import type { CallContext } from './call-context.js';
import type { ServedMember } from './served-member.js';

/** The `etcdserverpb.Cluster` service. */
export function clusterHandlers(member: ServedMember, gate: Gate): NonNullable<Handlers['unary']> {
  const { backend } = member;
  const change = async <Changed>(
    call: ServerCall,
    run: (changes: MembershipChanges) => Promise<Changed>,
  ): Promise<Changed> => {
    await member.requireAdmin(call);
    return member.run(run(capability(backend, 'membership')));
  };
  const responseOf = (members: readonly Member[]) => ({ header: headerOf(member), members: members.map(describe) });
  return {
    ...gate.unary(clusterMethods.MemberAdd, async ({ peerURLs, isLearner }, call) => {
      const added = await change(call, (changes) => changes.addMember({ peerUrls: peerURLs, isLearner }, bounds(call)));
      return { ...responseOf(added.members), member: describe(added.member) };
    }),
    ...gate.unary(clusterMethods.MemberRemove, async ({ ID }, call) =>
      responseOf(await change(call, (changes) => changes.removeMember(ID, bounds(call)))),
    ),
    ...gate.unary(clusterMethods.MemberUpdate, async ({ ID, peerURLs }, call) =>
      responseOf(await change(call, (changes) => changes.updateMember(ID, peerURLs, bounds(call)))),
    ),
    ...gate.unary(clusterMethods.MemberPromote, async ({ ID }, call) =>
      responseOf(await change(call, (changes) => changes.promoteMember(ID, bounds(call)))),
    ),
    ...gate.unary(clusterMethods.MemberList, async ({ linearizable }, call) => {
      if (linearizable) await member.linearize(call);
      await member.requireCaller(call);
      return responseOf(backend.members);
    }),
  };
}

/** Adds a voter with an ID that the caller chooses, which the gRPC API does not allow. */
export function addMemberAs(member: ServedMember): (id: bigint, peerUrl: string, call: CallContext) => Promise<void> {
  return async (id, peerUrl, call) => {
    await member.requireAdmin(call);
    await member.run(
      capability(member.backend, 'membership').addMember({ id, peerUrls: [peerUrl], isLearner: false }, bounds(call)),
    );
  };
}

/** Membership responses have no revision. */
function headerOf(member: ServedMember): rpc.ResponseHeader {
  return member.header(0n);
}

function describe({ id, name, peerUrls, clientUrls, isLearner }: Member): rpc.Member {
  return { ID: id, name, peerURLs: [...peerUrls], clientURLs: [...clientUrls], isLearner };
}
