import { SimulatedClock, silentLogger, systemRandom } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { SimpleTokens } from '../store/auth/simple-tokens.js';
import { EtcdStore } from '../store/etcd-store.js';
import { LeaseKeeper } from './lease-keeper.js';
import { ServedMember } from './served-member.js';
import type { ServedMemberDeps } from './served-member.js';
import { resolveServiceOptions } from './server-options.js';

test.each([
  ['renew', 2n, 'UndeterminedOutcome', 'timeout'],
  ['renew', undefined, 'Refusal', 'no-leader'],
  ['timeToLive', 2n, 'Refusal', 'timeout'],
] as const)('%s without a response, with leader %s, fails with %s', async (method, leader, name, reason) => {
  const clock = new SimulatedClock();
  const backend = {
    store: await EtcdStore.open({ clock }),
    status: { memberId: 1n, leader, term: 1n },
    onLeaderChange: () => () => undefined,
    setPeerHandler: () => undefined,
    callPeer: () => Promise.reject(new Error('the connection was reset')),
  } as unknown as ServedMemberDeps['backend'];
  const deps = {
    backend,
    clock,
    random: systemRandom,
    logger: silentLogger,
  };
  const keeper = new LeaseKeeper(new ServedMember(deps, resolveServiceOptions({}), new SimpleTokens(1000)));

  const call = { metadata: [], signal: new AbortController().signal, deadline: clock.monotonic() + 200 };
  const failure = keeper[method](7n, call).catch((error: unknown) => error);
  await clock.advance(1000);
  expect(await failure).toMatchObject({ name, reason });
  keeper.close();
});
