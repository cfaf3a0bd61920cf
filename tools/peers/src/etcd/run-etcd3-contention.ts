import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdNamespace } from '@tikv-client/etcd-client';
import { Etcd3, EtcdLockFailedError } from 'etcd3';
import type { Namespace } from 'etcd3';
import assert from 'node:assert/strict';
import { eventually } from '../runner/eventually.js';
import { summary, verdictOf } from '../runner/peer-result.js';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { EtcdServers } from './etcd-servers.js';
import { ourProgram } from './our-program.js';

type Release = () => Promise<unknown>;

const turnsPerContender = 10;
const etcd3Compatible = true;

const cases: Readonly<Record<string, (ours: EtcdNamespace, theirs: Namespace) => Promise<void>>> = {
  'each lock excludes the other': async (ours, theirs) => {
    const old = await theirs.lock('once').acquire();
    assert.equal(await ours.tryLock('once', { etcd3Compatible }), undefined);
    await old.release();
    const lock = await ours.lock('once', { etcd3Compatible });
    await assert.rejects(theirs.lock('once').acquire(), EtcdLockFailedError);
    await lock.unlock();
  },
  'a contended lock has one holder': (ours, theirs) =>
    contend(ours, 'locked', [
      () => retried(() => tryEtcd3Lock(theirs, 'job')),
      () => retried(() => tryEtcd3Lock(theirs, 'job')),
      async () => releaseOf(await ours.lock('job', { etcd3Compatible })),
      () => retried(() => ours.tryLock('job', { etcd3Compatible }).then((lock) => lock && releaseOf(lock))),
    ]),
  'a contended election has one leader, whom both clients see': async (ours, theirs) => {
    const confirmed = async (value: string, resign: Release): Promise<Release> => {
      const seen = [await theirs.election('boss').leader(), (await ours.leader('election/boss'))?.text];
      assert.deepEqual(seen, [value, value]);
      return resign;
    };
    const oldProcess = async (): Promise<Release> => {
      const campaign = await theirs.election('boss').campaign('old').wait();
      return confirmed('old', () => campaign.resign());
    };
    const newProcess = async (): Promise<Release> =>
      confirmed('new', releaseOf(await ours.campaign('election/boss', 'new')));
    await contend(ours, 'led', [oldProcess, newProcess, oldProcess, newProcess]);
  },
};

/** The npm client `etcd3` and ours share locks and elections, as the processes of a rolling deploy do. */
export async function runEtcd3Contention(): Promise<PeerResult> {
  const servers = await EtcdServers.start(ourProgram(), 1);
  const ours = createEtcdClient({ endpoints: servers.endpoints });
  const theirs = new Etcd3({ hosts: [...servers.endpoints] });
  const verdicts: Verdict[] = [];
  try {
    for (const [name, run] of Object.entries(cases)) {
      const failure = (work: Promise<void>): Promise<string | undefined> => work.then(() => undefined, String);
      verdicts.push(verdictOf(name, await failure(run(ours, theirs))));
      verdicts.push(
        verdictOf(`${name}, in a namespace`, await failure(run(ours.namespace('app/'), theirs.namespace('app/')))),
      );
    }
  } finally {
    ours.close();
    theirs.close();
    await servers.stop();
  }
  return summary(
    { name: 'etcd3-contention', about: 'etcd3 and etcd-client share locks and elections' },
    '1.1.2',
    verdicts,
  );
}

/** Each holder increments a counter without a transaction, so two holders at once lose an increment. */
async function contend(
  keys: EtcdNamespace,
  counter: string,
  contenders: readonly (() => Promise<Release>)[],
): Promise<void> {
  const read = async (): Promise<number> => Number((await keys.get(counter))?.text ?? 0);
  const takeTurns = async (acquire: () => Promise<Release>): Promise<void> => {
    for (let turn = 0; turn < turnsPerContender; turn += 1) {
      const release = await acquire();
      await keys.put(counter, String((await read()) + 1));
      await release();
    }
  };
  await Promise.all(contenders.map(takeTurns));
  assert.equal(await read(), contenders.length * turnsPerContender);
}

function releaseOf(held: AsyncDisposable): Release {
  return async () => held[Symbol.asyncDispose]();
}

async function tryEtcd3Lock(keys: Namespace, name: string): Promise<Release> {
  const lock = await keys.lock(name).acquire();
  return () => lock.release();
}

async function retried(tryAcquire: () => Promise<Release | undefined>): Promise<Release> {
  let release: Release | undefined;
  await eventually('the lock', async () => (release = await tryAcquire()) !== undefined);
  return release!;
}
