import { authMethods, electionMethods, kvMethods, lockMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import type { Metadata } from '@tikv-client/transport';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { SignedTokens, TokenClaims } from '../src/server/signed-tokens.js';
import { passwordIdOf } from '../src/server/signed-tokens.js';
import { encodeCommand } from '../src/store/command.js';
import { ServedStore } from './served-store.js';

const readable: SignedTokens = {
  sign: async (claims) => JSON.stringify(claims),
  verify: async (token) => JSON.parse(token) as TokenClaims,
};
const tokenWith = (claims: TokenClaims): Metadata => [['token', JSON.stringify(claims)]];
const isOld = 'revision of auth store is old';
const name = Buffer.from('n');

async function start(tokens: SignedTokens | undefined) {
  const served = await ServedStore.start({}, 'memory', tokens);
  onTestFinished(() => served.close());
  await served.call(authMethods.UserAdd, { name: 'root', password: 'old' });
  await served.call(authMethods.UserGrantRole, { user: 'root', role: 'root' });
  await served.call(authMethods.AuthEnable, {});
  const login = async (password: string): Promise<Metadata> => [
    ['token', (await served.call(authMethods.Authenticate, { name: 'root', password })).token],
  ];
  const old = await login('old');
  const change = () => served.call(authMethods.UserChangePassword, { name: 'root', password: 'new' }, old);
  /** Lets the member apply a password change only when it catches up. */
  const changeElsewhere = (): void => {
    const request = { name: 'root', password: '', hashedPassword: btoa('hash') };
    const data = encodeCommand({ kind: 'userChangePassword', request, caller: { user: 'root', authRevision: 1 } });
    vi.spyOn(served.backend, 'linearize').mockImplementationOnce(async () => void (await served.backend.propose(data)));
  };
  return { served, login, old, change, changeElsewhere };
}

test('one signed token makes several changes to users and roles', async () => {
  const { served, old } = await start(readable);
  await served.call(authMethods.UserAdd, { name: 'app', password: 'a' }, old);
  await served.call(authMethods.UserChangePassword, { name: 'app', password: 'b' }, old);
  await served.call(authMethods.RoleAdd, { name: 'extra' }, old);
  await served.call(authMethods.UserGrantRole, { user: 'root', role: 'extra' }, old);
  expect((await served.call(authMethods.UserList, {}, old)).users).toEqual(['app', 'root']);
});

test('a token that names no password, such as one from etcd, still administers', async () => {
  const { served } = await start(readable);
  const foreign = tokenWith({ user: 'root', authRevision: 1 });
  expect((await served.call(authMethods.UserList, {}, foreign)).users).toEqual(['root']);
});

test('a signed token from before a password change cannot administer', async () => {
  const { served, login, old, change } = await start(readable);
  await change();
  await expect(change()).rejects.toThrow(isOld);
  await expect(served.call(authMethods.AuthDisable, {}, old)).rejects.toThrow(isOld);
  await expect(served.call(maintenanceMethods.Defragment, {}, old)).rejects.toThrow(isOld);
  const snapshot = served.open(maintenanceMethods.Snapshot, old);
  snapshot.send({});
  expect((await snapshot.end()).message).toContain(isOld);
  await served.call(authMethods.AuthDisable, {}, await login('new'));
});

test('a member that has not applied the change rejects the old token', async () => {
  const { served, old, changeElsewhere } = await start(readable);
  changeElsewhere();
  await expect(served.call(authMethods.AuthDisable, {}, old)).rejects.toThrow(isOld);
});

test('a member that has not applied the change accepts the new token', async () => {
  const { served, changeElsewhere } = await start(readable);
  const { auth } = served.store.state;
  const passwordId = passwordIdOf({ user: () => ({ ...auth.user('root')!, password: Buffer.from('hash') }) }, 'root');
  const token = tokenWith({ user: 'root', authRevision: auth.revision + 1, passwordId });
  changeElsewhere();
  expect((await served.call(kvMethods.Put, { key: name }, token)).header?.revision).toBe(2n);
});

test.each([
  ['simple', undefined],
  ['signed', readable],
])('with an old %s token, a waiter gets no lock and an observer sees no later leader', async (_kind, tokens) => {
  const { served, login, old, change } = await start(tokens);
  const { key } = await served.call(lockMethods.Lock, { name }, old);
  const waiter = served.begin(lockMethods.Lock, { name }, old).catch(String);
  const observer = served.open(electionMethods.Observe, old);
  observer.send({ name });
  await observer.next();
  await served.clock.advance(100);
  await change();
  const current = await login('new');
  await served.call(lockMethods.Unlock, { key }, current);
  expect(await served.clock.runUntil(waiter)).toContain('invalid auth token');
  await expect(served.call(electionMethods.Leader, { name }, current)).rejects.toThrow('no leader');
  await observer.end();
  expect(observer.waiting).toBe(0);
});
