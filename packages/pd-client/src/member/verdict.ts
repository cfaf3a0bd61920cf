import { ClusterMismatchError, PdError } from '@tikv-client/errors';
import type { PdErrorKind } from '@tikv-client/errors';
import { pdpb } from '@tikv-client/kvproto';
import { StatusCode, describeStatus } from '@tikv-client/transport';
import type { Status } from '@tikv-client/transport';

/**
 * How to handle a failed attempt on a member. `retry` means that a retry after a member refresh may succeed.
 * `elsewhere` means that the member is not the leader. `refuse` means that no retry can help.
 */
export type Verdict =
  | { readonly kind: 'retry' | 'elsewhere'; readonly reason: PdError }
  | { readonly kind: 'refuse'; readonly reason: PdError | ClusterMismatchError };

/** Messages by which PD reports, in a status or a header, that this member is not the leader. */
const elsewhereTexts = ['not leader', 'no leader', 'is not served', 'not primary', 'mismatch callee'];

/**
 * Errors that no retry can fix. PD sends them with the status UNKNOWN, like transient failures of its storage, so only
 * the text distinguishes them. Releases up to 8.5 send many of them without an error code. The first match applies.
 */
const permanentErrors: readonly (readonly [RegExp, PdErrorKind])[] = [
  [/ErrRegionNotFound|ErrEmptyRegion|^region not found$|^empty region$/, 'regionNotFound'],
  // The resource manager reports a keyspace as missing until it has a group.
  [/\[PD:resourcemanager:Err(Group|Keyspace)NotExists\]|^resource group not found$/, 'entryNotFound'],
  [/\[PD:(resourcemanager:|gc:|common:ErrInvalidArgument)/, 'invalidValue'],
  [/^invalid resource group |^only support reconfigure in same mode/, 'invalidValue'],
  [/^service id of service safepoint cannot be empty|^TTL of gc_worker's service safe point/, 'invalidValue'],
  [/^cannot remove service safe point of gc_worker|^don't allow update (gc|service) safe point/, 'invalidValue'],
];

/** Classifies a gRPC status other than OK. */
export function classifyStatus(status: Status, endpoint: string, clusterId: bigint): Verdict {
  const { code, message } = status;
  const text = describeStatus(status);
  if (message.includes('mismatch cluster id')) {
    return { kind: 'refuse', reason: mismatch(message, endpoint, clusterId) };
  }
  const kind = permanentErrors.find(([pattern]) => pattern.test(message))?.[1];
  if (kind !== undefined) return { kind: 'refuse', reason: new PdError({ kind, message, endpoint }, { trace: false }) };
  const elsewhere = classifyText(message);
  if (elsewhere !== undefined) {
    return { kind: 'elsewhere', reason: new PdError({ kind: elsewhere, message: text, endpoint }, { trace: false }) };
  }
  if (code === StatusCode.RESOURCE_EXHAUSTED && /larger than max|the limit is/i.test(message)) {
    const advice = `the message is too large: request less data or raise channel.maxReceiveBytes (${text})`;
    return { kind: 'refuse', reason: new PdError({ kind: 'unknown', message: advice, endpoint }, { trace: false }) };
  }
  switch (code) {
    case StatusCode.UNAVAILABLE:
    case StatusCode.DEADLINE_EXCEEDED:
    case StatusCode.CANCELLED:
      return { kind: 'retry', reason: new PdError({ kind: 'unreachable', message: text, endpoint }, { trace: false }) };
    case StatusCode.UNKNOWN:
    case StatusCode.INTERNAL:
    case StatusCode.ABORTED:
    case StatusCode.RESOURCE_EXHAUSTED:
      return { kind: 'retry', reason: new PdError({ kind: 'unknown', message: text, endpoint }, { trace: false }) };
    case StatusCode.UNIMPLEMENTED:
      return {
        kind: 'refuse',
        reason: new PdError({ kind: 'unimplemented', message: text, endpoint }, { trace: false }),
      };
    default:
      return { kind: 'refuse', reason: new PdError({ kind: 'unknown', message: text, endpoint }, { trace: false }) };
  }
}

/** Classifies the error in a response header. Returns `undefined` if there is none. */
export function classifyHeader(header: pdpb.ResponseHeader | undefined, endpoint: string): Verdict | undefined {
  const error = header?.error;
  if (error === undefined || error.type === pdpb.ErrorType.OK) return undefined;
  const elsewhere = classifyText(error.message);
  const kind = elsewhere ?? kinds[error.type] ?? 'unknown';
  const reason = new PdError({ kind, message: error.message || kind, endpoint }, { trace: false });
  if (elsewhere !== undefined) return { kind: 'elsewhere', reason };
  return { kind: kind === 'notBootstrapped' ? 'retry' : 'refuse', reason };
}

const kinds: Readonly<Record<number, PdErrorKind>> = {
  [pdpb.ErrorType.NOT_BOOTSTRAPPED]: 'notBootstrapped',
  [pdpb.ErrorType.STORE_TOMBSTONE]: 'storeTombstone',
  [pdpb.ErrorType.ALREADY_BOOTSTRAPPED]: 'alreadyBootstrapped',
  [pdpb.ErrorType.INCOMPATIBLE_VERSION]: 'incompatibleVersion',
  [pdpb.ErrorType.REGION_NOT_FOUND]: 'regionNotFound',
  [pdpb.ErrorType.GLOBAL_CONFIG_NOT_FOUND]: 'globalConfigNotFound',
  [pdpb.ErrorType.DUPLICATED_ENTRY]: 'duplicatedEntry',
  [pdpb.ErrorType.ENTRY_NOT_FOUND]: 'entryNotFound',
  [pdpb.ErrorType.INVALID_VALUE]: 'invalidValue',
  [pdpb.ErrorType.DATA_COMPACTED]: 'dataCompacted',
  [pdpb.ErrorType.REGIONS_NOT_CONTAIN_ALL_KEY_RANGE]: 'regionsNotContainAllKeyRange',
};

function classifyText(message: string): 'noLeader' | 'notLeader' | undefined {
  const lower = message.toLowerCase();
  if (!elsewhereTexts.some((text) => lower.includes(text))) return undefined;
  return lower.includes('no leader') ? 'noLeader' : 'notLeader';
}

/** Parses PD's message, `mismatch cluster id, need 1 but got 2`. */
function mismatch(message: string, endpoint: string, clusterId: bigint): ClusterMismatchError {
  const needed = /need (\d+)/.exec(message)?.[1];
  return new ClusterMismatchError({
    expected: clusterId,
    actual: needed === undefined ? 0n : BigInt(needed),
    endpoint,
  });
}
