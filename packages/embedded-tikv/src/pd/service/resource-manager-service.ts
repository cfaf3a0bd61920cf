import { resourceManagerMethods } from '@tikv-client/kvproto';
import type { Method } from '@tikv-client/kvproto';
import { StatusCode, StatusError, decodeRequest } from '@tikv-client/transport';
import type { Handlers, UnaryHandler } from '@tikv-client/transport';
import { ResourceGroupError, keyspaceOf } from '../state/resource-groups.js';
import { notLeader, servedByLeader } from './admission.js';
import type { MemberContext } from './member-context.js';
import { failStream } from './stream-method.js';

const done = { error: undefined, body: 'Success!' };

/** Resource groups and the token buckets that meter them. */
export function resourceManagerHandlers(context: MemberContext): Handlers {
  const { state } = context;
  const { resourceGroups } = state;
  const method =
    <Req, Res>({ request, response }: Method<Req, Res>, run: (request: Req) => Res): UnaryHandler =>
    (bytes, call) => {
      if (!servedByLeader(context, call.metadata)) {
        throw notLeader();
      }
      try {
        return response.encode(run(decodeRequest(request, bytes)));
      } catch (thrown) {
        if (thrown instanceof ResourceGroupError) throw new StatusError(StatusCode.UNKNOWN, thrown.message);
        throw thrown;
      }
    };
  const methods = resourceManagerMethods;
  return {
    unary: {
      [methods.ListResourceGroups.path]: method(methods.ListResourceGroups, ({ keyspaceId }) => ({
        error: undefined,
        groups: resourceGroups.list(keyspaceOf(keyspaceId)),
      })),
      [methods.GetResourceGroup.path]: method(methods.GetResourceGroup, ({ keyspaceId, resourceGroupName }) => ({
        error: undefined,
        group: resourceGroups.getOrThrow(keyspaceOf(keyspaceId), resourceGroupName),
      })),
      [methods.AddResourceGroup.path]: method(methods.AddResourceGroup, ({ group }) => {
        if (group !== undefined) resourceGroups.add(group);
        return done;
      }),
      [methods.ModifyResourceGroup.path]: method(methods.ModifyResourceGroup, ({ group }) => {
        if (group !== undefined) resourceGroups.modify(group);
        return done;
      }),
      [methods.DeleteResourceGroup.path]: method(methods.DeleteResourceGroup, ({ keyspaceId, resourceGroupName }) => {
        resourceGroups.delete(keyspaceOf(keyspaceId), resourceGroupName);
        return done;
      }),
    },
    stream: {
      [methods.AcquireTokenBuckets.path]: (stream, call) => ({
        onMessage(bytes) {
          failStream(stream, () => {
            if (!servedByLeader(context, call.metadata)) {
              throw notLeader();
            }
            const decoded = decodeRequest(methods.AcquireTokenBuckets.request, bytes);
            const client = { id: decoded.clientUniqueId, periodMs: Number(decoded.targetRequestPeriodMs) };
            const responses = decoded.requests.flatMap(
              (request) => resourceGroups.acquire(request, client, state.now()) ?? [],
            );
            stream.send(methods.AcquireTokenBuckets.response.encode({ error: undefined, responses }));
          });
        },
        onHalfClose() {
          stream.end();
        },
      }),
    },
  };
}
