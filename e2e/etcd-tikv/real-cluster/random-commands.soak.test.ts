import { kvMethods, leaseMethods } from '@tikv-client/etcd-proto';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import { SeededRandom } from '@tikv-client/runtime';
import { StatusError } from '@tikv-client/transport';
import { expect, it, onTestFinished } from 'vitest';
import { leaseIds, RandomCommands } from '../../../packages/etcd-tikv/test/random-commands.js';
import { EtcdCalls } from '../../etcd/large/etcd-calls.js';
import { storeKinds, StoreUnderTest } from './store-under-test.js';

type Request = (server: EtcdCalls) => Promise<{ header?: { revision: bigint } | undefined }>;

const commands = 150;
const everything = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

function connect([endpoint]: readonly string[]): EtcdCalls {
  const server = new EtcdCalls(endpoint!);
  onTestFinished(() => server.close());
  return server;
}

/** Returns the error's status, or the response with only the revision of its header. */
function send(request: Request, server: EtcdCalls): Promise<object> {
  return request(server).then(
    (response) => ({ ...response, header: response.header?.revision }),
    (error: unknown) => {
      if (error instanceof StatusError) return { code: error.status.code, message: error.status.message };
      throw error;
    },
  );
}

function randomRequest(make: RandomCommands): Request {
  const [put, txn, range, deletion] = [make.put(), make.txn(), make.range(), make.deleteRange()];
  const ID = make.pick(leaseIds);
  const weighted: readonly (readonly [number, Request])[] = [
    [6, (server) => server.call(kvMethods.Put, put)],
    [6, (server) => server.call(kvMethods.Txn, txn)],
    [6, (server) => server.call(kvMethods.Range, range)],
    [1, (server) => server.call(kvMethods.DeleteRange, deletion)],
    [2, (server) => server.call(leaseMethods.LeaseGrant, { ID, TTL: 100_000n })],
    [1, (server) => server.call(leaseMethods.LeaseRevoke, { ID })],
  ];
  return make.pick(weighted.flatMap(([weight, request]) => Array.from({ length: weight }, () => request)));
}

it.each(storeKinds.map((kind, seed) => ({ ...kind, seed })))(
  'random commands give the same responses and revisions as etcd-raft under API $apiVersion with $regions region(s)',
  async ({ seed, ...kind }) => {
    const store = await StoreUnderTest.create(kind);
    const start = async (): Promise<EtcdCalls> => connect((await store.start()).frontEnd.endpoints);
    const frontEnds = [await start(), await start()];
    await using cluster = await createEtcdCluster({ members: 1 });
    const reference = connect(cluster.endpoints);
    const same = async (request: Request, ours: EtcdCalls): Promise<void> =>
      expect(await send(request, ours)).toEqual(await send(request, reference));
    const make = new RandomCommands(new SeededRandom(seed));
    for (let count = 0; count < commands; count += 1) {
      await same(randomRequest(make), make.pick(frontEnds));
      make.revision = Number((await reference.call(kvMethods.Range, everything)).header?.revision);
    }
    expect(make.revision).toBeGreaterThan(20);
    const cold = await start();
    for (let revision = 1n; revision <= make.revision; revision += 1n) {
      await same((server) => server.call(kvMethods.Range, { ...everything, revision }), cold);
    }
  },
);
