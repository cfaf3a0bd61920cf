import { decodeRequest } from '@tikv-client/transport';
import type { Codec, Method, pdpb } from '@tikv-client/kvproto';
import type { ServerCall, UnaryHandler } from '@tikv-client/transport';
import { admit } from './admission.js';
import type { ServedBy } from './admission.js';
import type { MemberContext } from './member-context.js';
import { errorHeader, notBootstrapped, okHeader } from './response-header.js';
import type { PdStateError } from '../state/pd-error.js';

interface WithRequestHeader {
  readonly header: { readonly clusterId: bigint } | undefined;
}

interface WithResponseHeader {
  header: pdpb.ResponseHeader | undefined;
}

/** The call context that a method receives. */
export interface PdCall {
  readonly header: pdpb.ResponseHeader;
  /** Whether a follower serves the call itself, without forwarding it. */
  readonly follower: boolean;
  readonly call: ServerCall;
}

export interface MethodRules {
  readonly servedBy: ServedBy;
  /** The method reports NOT_BOOTSTRAPPED in the header until the cluster has its first store and region. */
  readonly needsCluster: boolean;
  /** Maps a `PdStateError` to the error type in the header. @default UNKNOWN */
  readonly errorType?: (error: PdStateError) => pdpb.ErrorType;
}

/** Served by the leader, and by followers if the caller allows it. */
export const regionRead: MethodRules = { servedBy: 'follower', needsCluster: true };
export const leaderOnly: MethodRules = { servedBy: 'leader', needsCluster: true };
export const leaderEarly: MethodRules = { servedBy: 'leader', needsCluster: false };

/** A response that has only a header. */
function withHeader<Res extends WithResponseHeader>(response: Codec<Res>, header: pdpb.ResponseHeader): Res {
  const message = response.decode(new Uint8Array(0));
  message.header = header;
  return message;
}

/**
 * Builds a unary handler that decodes the request, checks the member's role and the cluster id, calls `run` and encodes
 * the response. A `HeaderError` or `PdStateError` goes into the response header.
 */
export function unaryMethod<Req extends WithRequestHeader, Res extends WithResponseHeader>(
  context: MemberContext,
  rules: MethodRules,
  { request, response }: Method<Req, Res>,
  run: (request: Req, call: PdCall) => Res | Promise<Res>,
): UnaryHandler {
  const { state } = context;
  const header = okHeader(state.clusterId);
  const failed = (thrown: unknown) => {
    const bad = errorHeader(state.clusterId, thrown, rules.errorType);
    if (bad === undefined) {
      throw thrown;
    }
    return response.encode(withHeader(response, bad));
  };
  const finish = (message: Res) => response.encode(message);
  return (bytes, call) => {
    const decoded = decodeRequest(request, bytes);
    const follower = admit(context, rules.servedBy, decoded.header?.clusterId ?? 0n, call.metadata);
    if (rules.needsCluster && !state.bootstrapped) {
      return failed(notBootstrapped());
    }
    try {
      const message = run(decoded, { header, follower, call });
      return message instanceof Promise ? message.then(finish, failed) : finish(message);
    } catch (thrown) {
      return failed(thrown);
    }
  };
}
