import { pdpb } from '@tikv-client/kvproto';
import { PdStateError } from '../state/pd-error.js';

/** An error that is reported in the response header, with gRPC status OK. */
export class HeaderError extends Error {
  override readonly name = 'HeaderError';
  readonly type: pdpb.ErrorType;

  constructor(type: pdpb.ErrorType, message: string) {
    super(message);
    this.type = type;
  }
}

export function notBootstrapped(): HeaderError {
  return new HeaderError(pdpb.ErrorType.NOT_BOOTSTRAPPED, 'cluster is not bootstrapped');
}

export function regionNotFound(): HeaderError {
  return new HeaderError(pdpb.ErrorType.REGION_NOT_FOUND, 'region not found');
}

export function okHeader(clusterId: bigint): pdpb.ResponseHeader {
  return { clusterId, error: undefined };
}

/** The response header for a handler's error, or undefined if the error must become a gRPC status. */
export function errorHeader(
  clusterId: bigint,
  thrown: unknown,
  typeOf: (error: PdStateError) => pdpb.ErrorType = () => pdpb.ErrorType.UNKNOWN,
): pdpb.ResponseHeader | undefined {
  if (thrown instanceof HeaderError) {
    return { clusterId, error: { type: thrown.type, message: thrown.message } };
  }
  if (thrown instanceof PdStateError) {
    return { clusterId, error: { type: typeOf(thrown), message: thrown.message } };
  }
  return undefined;
}

/** Only the keyspace service distinguishes these errors. The other services report them as `UNKNOWN`. */
export function keyspaceErrorType(error: PdStateError): pdpb.ErrorType {
  switch (error.code) {
    case 'keyspace:ErrKeyspaceNotFound':
      return pdpb.ErrorType.ENTRY_NOT_FOUND;
    case 'keyspace:ErrKeyspaceExists':
      return pdpb.ErrorType.DUPLICATED_ENTRY;
    default:
      return pdpb.ErrorType.UNKNOWN;
  }
}
