import { decodeRequest } from '@tikv-client/transport';
import { keyspaceMethods, keyspacepb } from '@tikv-client/kvproto';
import type { Handlers } from '@tikv-client/transport';
import { admit } from './admission.js';
import type { MemberContext } from './member-context.js';
import { keyspaceErrorType, okHeader } from './response-header.js';
import { failStream } from './stream-method.js';
import { leaderEarly, unaryMethod } from './unary-method.js';
import type { MethodRules } from './unary-method.js';
import { keyspaceStates } from '../state/keyspaces.js';
import type { KeyspaceRecord } from '../state/keyspaces.js';

const rules: MethodRules = { ...leaderEarly, errorType: keyspaceErrorType };

function metaOf(keyspace: KeyspaceRecord): keyspacepb.KeyspaceMeta {
  return keyspacepb.KeyspaceMeta.fromPartial({
    // PD omits the DEFAULT keyspace's id, 0. Protobuf would encode a zero inside a oneof, so leave the field unset.
    keyspace: keyspace.id === 0 ? undefined : { $case: 'id', id: keyspace.id },
    name: keyspace.name,
    state: keyspacepb.KeyspaceState[keyspace.state],
    createdAt: keyspace.createdAt,
    stateChangedAt: keyspace.stateChangedAt,
    config: new Map(Object.entries(keyspace.config)),
  });
}

/** Handlers that read keyspaces and change their state. */
export function keyspaceHandlers(context: MemberContext): Handlers {
  const { state } = context;
  const { keyspaces } = state;
  return {
    unary: {
      [keyspaceMethods.LoadKeyspace.path]: unaryMethod(
        context,
        rules,
        keyspaceMethods.LoadKeyspace,
        (request, { header }) => ({ header, keyspace: metaOf(keyspaces.byName(request.name)) }),
      ),
      [keyspaceMethods.LoadKeyspaceByID.path]: unaryMethod(
        context,
        rules,
        keyspaceMethods.LoadKeyspaceByID,
        ({ keyspace }, { header }) => {
          const id = keyspace?.$case === 'id' ? keyspace.id : (keyspace?.keyspaceIdentity.keyspaceId ?? 0);
          return { header, keyspace: metaOf(keyspaces.byId(id)) };
        },
      ),
      [keyspaceMethods.GetAllKeyspaces.path]: unaryMethod(
        context,
        rules,
        keyspaceMethods.GetAllKeyspaces,
        ({ startKeyspace, limit }, { header }) => {
          const from = startKeyspace?.$case === 'startId' ? startKeyspace.startId : 0;
          return { header, keyspaces: keyspaces.list(from, limit).map(metaOf) };
        },
      ),
      [keyspaceMethods.UpdateKeyspaceState.path]: unaryMethod(
        context,
        rules,
        keyspaceMethods.UpdateKeyspaceState,
        (request, { header }) => {
          const { keyspace } = request;
          const id = keyspace?.$case === 'id' ? keyspace.id : (keyspace?.keyspaceIdentity.keyspaceId ?? 0);
          const wanted = keyspaceStates[request.state] ?? 'ENABLED';
          return { header, keyspace: metaOf(keyspaces.setState(id, wanted, state.unixSeconds())) };
        },
      ),
    },
    stream: {
      // Sends the current keyspaces once. Later changes are not pushed.
      [keyspaceMethods.WatchKeyspaces.path]: (stream, call) => ({
        onMessage(bytes) {
          failStream(stream, () => {
            const request = decodeRequest(keyspaceMethods.WatchKeyspaces.request, bytes);
            admit(context, 'leader', request.header?.clusterId ?? 0n, call.metadata);
            const response = { header: okHeader(state.clusterId), keyspaces: keyspaces.list(0, 0).map(metaOf) };
            stream.send(keyspaceMethods.WatchKeyspaces.response.encode(response));
          });
        },
      }),
    },
  };
}
