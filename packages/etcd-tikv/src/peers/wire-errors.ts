import { Refusal } from '@tikv-client/etcd-server/internal';
import { ReplicationError } from '@tikv-client/replication';
import type { ReplicationErrorCode, ReplicationOutcome } from '@tikv-client/replication';
import { StatusCode, StatusError } from '@tikv-client/transport';

type WireError =
  | { readonly refusal: Refusal['reason'] }
  | { readonly replication: ReplicationErrorCode; readonly outcome: ReplicationOutcome; readonly message: string }
  | { readonly status: StatusCode; readonly message: string };

export function encodeError(error: Error): Uint8Array {
  let wire: WireError = { status: StatusCode.UNKNOWN, message: error.message };
  if (error instanceof Refusal) wire = { refusal: error.reason };
  else if (error instanceof StatusError) wire = { status: error.status.code, message: error.status.message };
  else if (error instanceof ReplicationError) {
    wire = { replication: error.code, outcome: error.outcome, message: error.message };
  }
  return Buffer.from(JSON.stringify(wire));
}

export function decodeError(bytes: Uint8Array): Error {
  const wire = JSON.parse(Buffer.from(bytes).toString()) as WireError;
  if ('refusal' in wire) return new Refusal(wire.refusal);
  if ('status' in wire) return new StatusError(wire.status, wire.message);
  return new ReplicationError(wire.replication, wire.message, { outcome: wire.outcome });
}
