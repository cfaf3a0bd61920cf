import { etcdserverpb as rpc, mvccpb } from '@tikv-client/etcd-proto';
import type { StoredDeletion, StoredResponse, StoredTxn } from '../store/apply/stored-response.js';
import type { CommandKind } from '../store/command.js';
import { headerAt } from '../store/mvcc/range-read.js';
import type { NextTurn } from '../store/work-in-turns.js';
import { encodeResponse } from './encode-response.js';

// For a backend that applies a command on one member and responds on another. Results cross the network as etcd's
// response messages, whose encoding does not change between releases.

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
