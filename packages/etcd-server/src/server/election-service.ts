import { electionMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb, mvccpb, v3electionpb as election } from '@tikv-client/etcd-proto';
import type { Handlers, ServerCall } from '@tikv-client/transport';
import type { Claims } from './claim.js';
import type { Gate } from './gate.js';
import { withPlainErrors } from './lock-service.js';
import { observeLeaders } from './observe-leaders.js';
import type { ObserveDeps } from './observe-leaders.js';
import type { CallContext } from './call-context.js';

/**
 * The `v3electionpb.Election` service. Each candidate writes a key (its claim) under the election's name. The oldest
 * claim is the leader, and observers see its value.
 */
export function electionHandlers(
  claims: Claims,
  observe: ObserveDeps,
  gate: Gate,
): Required<Pick<Handlers, 'unary' | 'stream'>> {
  const proclaim = async (
    { key, rev, lease }: election.LeaderKey,
    value: Uint8Array,
    call: CallContext,
  ): Promise<etcdserverpb.ResponseHeader | undefined> => {
    const requestPut = { key, value, lease, prevKv: false, ignoreValue: false, ignoreLease: false };
    const response = await claims.ifHeld({ key, revision: rev }, { $case: 'requestPut', requestPut }, call);
    if (!response.succeeded) throw new Error('election: not leader');
    return response.header;
  };

  const campaign = async (
    request: election.CampaignRequest,
    original: ServerCall,
  ): Promise<election.CampaignResponse> => {
    const call = await claims.lasting(original);
    const { name, lease, value } = request;
    const claim = await claims.claim(name, lease, value, call);
    const leader = { name, key: claim.key, rev: claim.revision, lease: claim.lease };
    try {
      if ((await claims.waitForTurn(name, claim, call)) === undefined) throw new Error('election: session is expired');
    } catch (error) {
      await claims.abandon(claim, call);
      throw error;
    }
    return { header: claim.header, leader };
  };

  const resign = async ({ key, rev }: election.LeaderKey, call: ServerCall): Promise<election.ResignResponse> => {
    const requestDeleteRange = { key, rangeEnd: new Uint8Array(0), prevKv: false };
    const { header } = await claims.ifHeld(
      { key, revision: rev },
      { $case: 'requestDeleteRange', requestDeleteRange },
      call,
    );
    return { header };
  };

  const leader = async ({ name }: election.LeaderRequest, call: ServerCall): Promise<election.LeaderResponse> => {
    const { header, kvs } = await claims.owner(name, call);
    const [kv]: (mvccpb.KeyValue | undefined)[] = kvs;
    if (kv === undefined) throw new Error('election: no leader');
    return { header, kv };
  };

  return {
    unary: {
      ...gate.unary(electionMethods.Campaign, (request, call) => withPlainErrors(campaign(request, call))),
      ...gate.unary(electionMethods.Proclaim, async (request, call) => ({
        header: await withPlainErrors(proclaim(required(request.leader), request.value, call)),
      })),
      ...gate.unary(electionMethods.Resign, (request, call) => withPlainErrors(resign(required(request.leader), call))),
      ...gate.unary(electionMethods.Leader, (request, call) => withPlainErrors(leader(request, call))),
    },
    stream: gate.stream(
      electionMethods.Observe,
      (stream, { clientName, deadline, metadata, peer }) => {
        // The call's own signal does not abort when this member ends the stream.
        const closed = new AbortController();
        const call = { clientName, deadline, metadata, peer, signal: closed.signal };
        return {
          onMessage: ({ name }) => {
            // As in etcd, an error such as a denied permission ends the stream with the status OK, and is not reported.
            const end = (): void => stream.raw.end();
            void observeLeaders(name, claims, observe, stream, call).then(end, end);
          },
          onDrain: () => observe.hub.resume(),
          onClose: () => closed.abort(),
        };
      },
      { isWatch: true },
    ),
  };
}

function required(leader: election.LeaderKey | undefined): election.LeaderKey {
  if (leader === undefined) throw new Error('"leader" field must be provided');
  return leader;
}
