import { pdMethods, pdpb } from '@tikv-client/kvproto';
import type { Handlers } from '@tikv-client/transport';
import type { MemberContext } from './member-context.js';
import { HeaderError } from './response-header.js';
import { leaderEarly, leaderOnly, unaryMethod } from './unary-method.js';
import type { MethodRules } from './unary-method.js';
import { urlOf } from '../state/members.js';
import type { PdMember } from '../state/members.js';

/** For methods that a client calls before it knows the leader and the cluster id. */
const openToAll: MethodRules = { servedBy: 'any', needsCluster: false };
/** Maximum number of ids that one call allocates. */
const maxIds = 100_000;

function memberOf(member: PdMember): pdpb.Member {
  const urls = [urlOf(member)];
  return pdpb.Member.fromPartial({ name: member.name, memberId: member.memberId, peerUrls: urls, clientUrls: urls });
}

/** Handlers for members, bootstrap state, id allocation and cluster settings. */
export function clusterHandlers(context: MemberContext): Handlers {
  const { state } = context;
  return {
    unary: {
      [pdMethods.GetMembers.path]: unaryMethod(context, openToAll, pdMethods.GetMembers, (_, { header }) => {
        const leader = state.members.leader;
        return {
          header,
          members: state.members.all.map(memberOf),
          leader: leader && memberOf(leader),
          etcdLeader: leader && memberOf(leader),
          tsoAllocatorLeaders: new Map(),
        };
      }),
      [pdMethods.GetClusterInfo.path]: unaryMethod(context, openToAll, pdMethods.GetClusterInfo, (_, { header }) => ({
        header,
        serviceModes: [pdpb.ServiceMode.PD_SVC_MODE],
        tsoUrls: [],
      })),
      [pdMethods.IsBootstrapped.path]: unaryMethod(context, leaderEarly, pdMethods.IsBootstrapped, (_, { header }) => ({
        header,
        bootstrapped: state.bootstrapped,
      })),
      [pdMethods.Bootstrap.path]: unaryMethod(context, leaderEarly, pdMethods.Bootstrap, () => {
        const text = state.bootstrapped ? 'cluster is already bootstrapped' : 'an embedded cluster bootstraps itself';
        throw new HeaderError(state.bootstrapped ? pdpb.ErrorType.ALREADY_BOOTSTRAPPED : pdpb.ErrorType.UNKNOWN, text);
      }),
      [pdMethods.AllocID.path]: unaryMethod(context, leaderEarly, pdMethods.AllocID, (request, { header }) => {
        const count = Math.max(request.count, 1);
        if (count > maxIds) {
          throw new HeaderError(pdpb.ErrorType.UNKNOWN, `at most ${maxIds} ids can be allocated at once, got ${count}`);
        }
        // The response has the last id, from which the caller counts back.
        const id = state.allocId(count) + BigInt(count - 1);
        return { header, id, count: count > 1 ? count : 0 };
      }),
      [pdMethods.IsSnapshotRecovering.path]: unaryMethod(
        context,
        openToAll,
        pdMethods.IsSnapshotRecovering,
        (_, { header }) => ({ header, marked: false }),
      ),
      [pdMethods.GetClusterConfig.path]: unaryMethod(
        context,
        leaderOnly,
        pdMethods.GetClusterConfig,
        (_, { header }) => ({ header, cluster: { id: state.clusterId, maxPeerCount: state.maxReplicas } }),
      ),
    },
  };
}
