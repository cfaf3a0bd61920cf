import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { anonymous } from './auth/auth-table.js';
import type { Caller } from './auth/auth-table.js';
import { ExpiredLease } from './lease/expired-lease.js';
import { LeaseTimes } from './lease/lease-times.js';
import { isPlainPut, plainPutBytes, readPut, writePlainPut } from './put-request.js';

/** The codec of a protobuf message. */
interface MessageCodec<Message> {
  encode(message: Message): { finish(): Uint8Array };
  decode(bytes: Uint8Array): Message;
}

/** Builds a table row. The explicit type keeps the protobuf library out of the declarations. */
function row<const Num extends number, Message>(
  number: Num,
  codec: MessageCodec<Message>,
): readonly [Num, MessageCodec<Message>] {
  return [number, codec];
}

/** The kinds of command, with the numbers that identify them in the log. Never reuse a number. */
const commands = {
  put: row(1, rpc.PutRequest),
  deleteRange: row(2, rpc.DeleteRangeRequest),
  txn: row(3, rpc.TxnRequest),
  compact: row(4, rpc.CompactionRequest),
  leaseGrant: row(5, rpc.LeaseGrantRequest),
  leaseRevoke: row(6, rpc.LeaseRevokeRequest),
  expireLease: row(7, ExpiredLease),
  // Number 8 is retired: it was a lease checkpoint without a term.
  leaseCheckpoint: row(28, LeaseTimes),
  alarm: row(9, rpc.AlarmRequest),
  authEnable: row(10, rpc.AuthEnableRequest),
  authDisable: row(11, rpc.AuthDisableRequest),
  authStatus: row(12, rpc.AuthStatusRequest),
  /** `password` holds the random part of the token: the real password was checked before. */
  authenticate: row(13, rpc.AuthenticateRequest),
  userAdd: row(14, rpc.AuthUserAddRequest),
  userGet: row(15, rpc.AuthUserGetRequest),
  userList: row(16, rpc.AuthUserListRequest),
  userDelete: row(17, rpc.AuthUserDeleteRequest),
  userChangePassword: row(18, rpc.AuthUserChangePasswordRequest),
  userGrantRole: row(19, rpc.AuthUserGrantRoleRequest),
  userRevokeRole: row(20, rpc.AuthUserRevokeRoleRequest),
  roleAdd: row(21, rpc.AuthRoleAddRequest),
  roleGet: row(22, rpc.AuthRoleGetRequest),
  roleList: row(23, rpc.AuthRoleListRequest),
  roleDelete: row(24, rpc.AuthRoleDeleteRequest),
  roleGrantPermission: row(25, rpc.AuthRoleGrantPermissionRequest),
  roleRevokePermission: row(26, rpc.AuthRoleRevokePermissionRequest),
  /** `version` has been validated, and has the form `3.6.0`. */
  downgrade: row(27, rpc.DowngradeRequest),
} as const;

type Commands = typeof commands;
export type CommandKind = keyof Commands;
type RequestOf<Kind extends CommandKind> = Commands[Kind][1] extends MessageCodec<infer Message> ? Message : never;

/** A request and the user who made it. */
export type Command<Kind extends CommandKind = CommandKind> = {
  [K in Kind]: { readonly kind: K; readonly request: RequestOf<K>; readonly caller: Caller };
}[Kind];

const kinds = new Map<number, CommandKind>(
  Object.entries(commands).map(([kind, [number]]) => [number, kind as CommandKind]),
);

/** The first byte of every command. Other versions are rejected. */
const formatVersion = 1;
/** The header holds the format version, the kind, the auth revision and the length of the user name. */
const headerBytes = 1 + 1 + 8 + 2;

export function encodeCommand({ kind, request, caller }: Command): Uint8Array {
  const [number, codec] = commands[kind];
  const isPlain = kind === 'put' && isPlainPut(request);
  const body = isPlain ? undefined : (codec as MessageCodec<unknown>).encode(request).finish();
  const user = caller.user === '' ? undefined : Buffer.from(caller.user);
  const userBytes = user?.length ?? 0;
  const bodyStart = headerBytes + userBytes;
  const out = Buffer.allocUnsafe(bodyStart + (isPlain ? plainPutBytes(request) : body!.length));
  out[0] = formatVersion;
  out[1] = number;
  out.writeUInt32LE(caller.authRevision >>> 0, 2);
  out.writeUInt32LE(Math.floor(caller.authRevision / 0x1_0000_0000), 6);
  out.writeUInt16LE(userBytes, 10);
  if (user !== undefined) out.set(user, headerBytes);
  if (isPlain) writePlainPut(request, out, bodyStart);
  else out.set(body!, bodyStart);
  return out;
}

/** Returns the kind of an encoded command. */
export function commandKind(data: Uint8Array): CommandKind {
  if (data[0] !== formatVersion) {
    throw new Error(`a command in the log has format ${data[0]}; this version reads format ${formatVersion}`);
  }
  const kind = kinds.get(data[1] ?? 0);
  if (kind === undefined) throw new Error(`a command in the log has kind ${data[1]}, which this version does not know`);
  return kind;
}

/** Decodes a command. The request's byte fields are views of `data`. */
export function decodeCommand(data: Uint8Array): Command {
  const kind = commandKind(data);
  const bodyStart = headerBytes + (data[10]! | (data[11]! << 8));
  const caller = bodyStart === headerBytes ? anonymousAt(data) : callerOf(data, bodyStart);
  if (kind === 'put') return { kind, request: readPut(data, bodyStart), caller };
  const request = commands[kind][1].decode(data.subarray(bodyStart));
  return { kind, request, caller } as Command;
}

/**
 * Returns the caller of a command without a user. If the command's auth revision is 0, it returns the shared
 * `anonymous` object, to save an allocation.
 */
function anonymousAt(data: Uint8Array): Caller {
  for (let at = 2; at < 10; at += 1) if (data[at] !== 0) return callerOf(data, headerBytes);
  return anonymous;
}

function callerOf(data: Uint8Array, bodyStart: number): Caller {
  const view = new DataView(data.buffer, data.byteOffset, data.length);
  return {
    user: Buffer.from(data.subarray(headerBytes, bodyStart)).toString(),
    authRevision: Number(view.getBigUint64(2, true)),
  };
}
