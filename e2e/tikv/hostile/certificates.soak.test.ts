import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { systemClock } from '@tikv-client/runtime';
import type { TikvClient } from 'tikv-client';
import { expect, onTestFinished, test } from 'vitest';
import { makeCertificates } from '../../../packages/transport/test/certificates.js';
import { connect } from '../rawkv/raw-setup.js';

const timeoutMs = 3000;

const calls: Readonly<Record<string, (client: TikvClient) => Promise<unknown>>> = {
  'a raw write': async ({ raw }) => raw.put('k', 'v', { timeoutMs }),
  'a timestamp': async ({ pd }) => pd.getTimestamp({ timeoutMs }),
  'a transaction': async (client) => client.runTransaction(async (txn) => txn.put('t', 'v'), { timeoutMs }),
};

test('expired certificates are named in errors, and the first call of each kind works after renewal', async () => {
  const expired = await makeCertificates(new Date(systemClock.now() - 1000));
  const [first, renewed] = [await makeCertificates(), await makeCertificates()];
  // One shared source, like a directory that an agent keeps up to date.
  let files = first;
  const cluster = await createEmbeddedCluster({
    regions: 2,
    tls: {
      get cert() {
        return files.server.cert;
      },
      get key() {
        return files.server.key;
      },
      get clientCa() {
        return files.ca;
      },
    },
  });
  onTestFinished(async () => cluster.close());
  const client = await connect(cluster, {
    tls: {
      get ca() {
        return files.ca;
      },
      get cert() {
        return files.client.cert;
      },
      get key() {
        return files.client.key;
      },
    },
  });
  const outcomes = async (): Promise<Record<string, unknown>> => {
    const all = Object.entries(calls).map(async ([name, call]) => {
      const outcome = await call(client).then(
        () => 'done',
        ({ message }: Error) => message,
      );
      return [name, outcome];
    });
    return Object.fromEntries(await Promise.all(all)) as Record<string, unknown>;
  };
  const done = Object.fromEntries(Object.keys(calls).map((name) => [name, 'done']));
  expect(await outcomes()).toEqual(done);
  files = expired;
  // Existing connections keep working until something restarts.
  expect(await outcomes()).toEqual(done);
  await cluster.stopPd(0);
  for (const { id } of cluster.stores) await cluster.stopStore(id);
  await cluster.startPd(0);
  for (const { id } of cluster.stores) await cluster.startStore(id);
  for (const outcome of Object.values(await outcomes())) expect(outcome).toMatch(/certificate has expired/);
  files = renewed;
  expect(await outcomes()).toEqual(done);
});
