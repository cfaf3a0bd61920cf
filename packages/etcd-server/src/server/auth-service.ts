import { authMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { Handlers } from '@tikv-client/transport';
import { Refusal } from '../store/etcd-errors.js';
import type { Gate } from './gate.js';
import type { Passwords } from './passwords.js';
import { command } from './served-member.js';
import type { CallContext } from './call-context.js';
import type { ServedMember } from './served-member.js';
import { passwordIdOf } from './signed-tokens.js';

const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const tokenLength = 16;

/**
 * The `etcdserverpb.Auth` service. Passwords are hashed on a worker thread before they are proposed, so the log
 * contains only hashes.
 */
export function authHandlers(member: ServedMember, passwords: Passwords, gate: Gate): NonNullable<Handlers['unary']> {
  const hash = async (password: string): Promise<string> =>
    Buffer.from(await passwords.hash(password)).toString('base64');
  const propose: ServedMember['propose'] = (one, call) => member.propose(one, call, member.confirmedCaller(call));
  return {
    ...gate.unary(authMethods.AuthEnable, (request, call) => propose(command('authEnable', request), call)),
    ...gate.unary(authMethods.AuthDisable, (request, call) => propose(command('authDisable', request), call)),
    ...gate.unary(authMethods.AuthStatus, (request, call) => propose(command('authStatus', request), call)),
    ...gate.unary(authMethods.Authenticate, (request, call) => authenticate(member, passwords, request, call)),
    ...gate.unary(authMethods.UserAdd, async (request, call) => {
      const hashedPassword = request.options?.noPassword === true ? '' : await hash(request.password);
      return propose(command('userAdd', { ...request, password: '', hashedPassword }), call);
    }),
    ...gate.unary(authMethods.UserChangePassword, async (request, call) => {
      const hashedPassword = request.password === '' ? request.hashedPassword : await hash(request.password);
      return propose(command('userChangePassword', { ...request, password: '', hashedPassword }), call);
    }),
    ...gate.unary(authMethods.UserGet, (request, call) => propose(command('userGet', request), call)),
    ...gate.unary(authMethods.UserList, (request, call) => propose(command('userList', request), call)),
    ...gate.unary(authMethods.UserDelete, (request, call) => propose(command('userDelete', request), call)),
    ...gate.unary(authMethods.UserGrantRole, (request, call) => propose(command('userGrantRole', request), call)),
    ...gate.unary(authMethods.UserRevokeRole, (request, call) => propose(command('userRevokeRole', request), call)),
    ...gate.unary(authMethods.RoleAdd, (request, call) => propose(command('roleAdd', request), call)),
    ...gate.unary(authMethods.RoleGet, (request, call) => propose(command('roleGet', request), call)),
    ...gate.unary(authMethods.RoleList, (request, call) => propose(command('roleList', request), call)),
    ...gate.unary(authMethods.RoleDelete, (request, call) => propose(command('roleDelete', request), call)),
    ...gate.unary(authMethods.RoleGrantPermission, (request, call) =>
      propose(command('roleGrantPermission', request), call),
    ),
    ...gate.unary(authMethods.RoleRevokePermission, (request, call) =>
      propose(command('roleRevokePermission', request), call),
    ),
  };
}

async function authenticate(
  member: ServedMember,
  passwords: Passwords,
  { name, password }: rpc.AuthenticateRequest,
  call: CallContext,
): Promise<rpc.AuthenticateResponse> {
  await member.linearize(call);
  const { auth } = member.store.state;
  for (;;) {
    if (!auth.enabled) throw new Refusal('auth-not-enabled');
    const checkedAt = auth.revision;
    const user = auth.user(name);
    if (user === undefined) throw new Refusal('auth-failed');
    if (user.options?.noPassword === true)
      throw new Error('auth: authentication failed, password was given for no password user');
    if (!(await passwords.matches(password, Buffer.from(user.password).toString()))) throw new Refusal('auth-failed');
    if (member.signedTokens !== undefined) {
      // A signed token needs no proposal. If permissions change later, the token's auth revision makes it stale.
      if (auth.revision !== checkedAt) continue;
      const passwordId = passwordIdOf(auth, name);
      const token = await member.signedTokens.sign({ user: name, authRevision: checkedAt, passwordId });
      return { header: member.header(), token };
    }
    const request = { name, password: newTokenSecret(member) };
    const response = await member.propose<rpc.AuthenticateResponse>(command('authenticate', request), call, {
      user: '',
      authRevision: 0,
    });
    // If users changed during the check, the password may have changed too, so check it again.
    if (auth.revision === checkedAt) return response;
  }
}

/** Generates the random part of a token. Rejection sampling avoids modulo bias. */
function newTokenSecret({ random }: ServedMember): string {
  const fair = 256 - (256 % letters.length);
  let secret = '';
  while (secret.length < tokenLength) {
    for (const byte of random.bytes(tokenLength)) {
      if (byte < fair && secret.length < tokenLength) secret += letters[byte % letters.length]!;
    }
  }
  return secret;
}
