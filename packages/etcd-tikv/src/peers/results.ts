import { etcdserverpb as rpc, mvccpb } from '@tikv-client/etcd-proto';
import { encodeResponse, headerAt, Refusal } from '@tikv-client/etcd-server/internal';
import type {
  CommandKind,
  EtcdErrorReason,
  NextTurn,
  StoredDeletion,
  StoredResponse,
  StoredTxn,
} from '@tikv-client/etcd-server/internal';
import { ReplicationError } from '@tikv-client/replication';
import type { ReplicationErrorCode, ReplicationOutcome } from '@tikv-client/replication';
import { StatusCode, StatusError } from '@tikv-client/transport';

// Results cross the network as etcd's response messages, whose encoding does not change between releases.

interface ResponseCodec {
  fromPartial(partial: never): unknown;
  encode(message: never): { finish(): Uint8Array };
  decode(bytes: Uint8Array): object;
}

const codecs: Readonly<Record<Exclude<CommandKind, 'deleteRange' | 'put' | 'txn'>, ResponseCodec>> = {
  compact: rpc.CompactionResponse,
  leaseGrant: rpc.LeaseGrantResponse,
  leaseRevoke: rpc.LeaseRevokeResponse,
  expireLease: rpc.LeaseRevokeResponse,
  leaseCheckpoint: rpc.LeaseCheckpointResponse,
  alarm: rpc.AlarmResponse,
  authEnable: rpc.AuthEnableResponse,
  authDisable: rpc.AuthDisableResponse,
  authStatus: rpc.AuthStatusResponse,
  authenticate: rpc.AuthenticateResponse,
  userAdd: rpc.AuthUserAddResponse,
  userGet: rpc.AuthUserGetResponse,
  userList: rpc.AuthUserListResponse,
  userDelete: rpc.AuthUserDeleteResponse,
  userChangePassword: rpc.AuthUserChangePasswordResponse,
  userGrantRole: rpc.AuthUserGrantRoleResponse,
  userRevokeRole: rpc.AuthUserRevokeRoleResponse,
  roleAdd: rpc.AuthRoleAddResponse,
  roleGet: rpc.AuthRoleGetResponse,
  roleList: rpc.AuthRoleListResponse,
  roleDelete: rpc.AuthRoleDeleteResponse,
  roleGrantPermission: rpc.AuthRoleGrantPermissionResponse,
  roleRevokePermission: rpc.AuthRoleRevokePermissionResponse,
  downgrade: rpc.DowngradeResponse,
};

export function encodeResult(kind: CommandKind, result: object, nextTurn: NextTurn): Uint8Array | Promise<Uint8Array> {
  if (kind === 'put' || kind === 'deleteRange' || kind === 'txn') {
    return encodeResponse({ kind, response: result } as StoredResponse, nextTurn);
  }
  const codec = codecs[kind];
  return codec.encode(codec.fromPartial(result as never) as never).finish();
}

export function decodeResult(kind: CommandKind, bytes: Uint8Array): object {
  switch (kind) {
    case 'put':
      return rpc.PutResponse.decode(bytes);
    case 'deleteRange':
      return storedDeletion(rpc.DeleteRangeResponse.decode(bytes));
    case 'txn':
      return storedTxn(rpc.TxnResponse.decode(bytes));
    default:
      return codecs[kind].decode(bytes);
  }
}

function storedDeletion({ header = headerAt(0), deleted, prevKvs }: rpc.DeleteRangeResponse): StoredDeletion {
  return { header, deleted: Number(deleted), records: prevKvs.map(toRecord) };
}

function storedTxn({ header = headerAt(0), succeeded, responses }: rpc.TxnResponse): StoredTxn {
  return { header, succeeded, responses: responses.map(({ response }) => storedResponse(response!)) };
}

function storedResponse(operation: NonNullable<rpc.ResponseOp['response']>): StoredResponse {
  switch (operation.$case) {
    case 'responseRange': {
      const { header = headerAt(0), kvs, more, count } = operation.responseRange;
      return { kind: 'range', response: { header, records: kvs.map(toRecord), more, count: Number(count) } };
    }
    case 'responsePut':
      return { kind: 'put', response: operation.responsePut };
    case 'responseDeleteRange':
      return { kind: 'deleteRange', response: storedDeletion(operation.responseDeleteRange) };
    case 'responseTxn':
      return { kind: 'txn', response: storedTxn(operation.responseTxn) };
  }
}

function toRecord(kv: mvccpb.KeyValue): Uint8Array {
  return mvccpb.KeyValue.encode(kv).finish();
}

type WireError =
  | { readonly refusal: EtcdErrorReason }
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
