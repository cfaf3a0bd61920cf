import { electionMethods, leaseMethods, watchMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { ServedStore } from './served-store.js';

const maxRequests = 60_000;

/** Counts the requests that a client can send while it reads only the first response. */
async function sentUnread(open: (served: ServedStore, take: () => Promise<void>) => () => boolean): Promise<number> {
  const served = await ServedStore.start();
  const send = open(served, () => new Promise(() => undefined));
  let sent = 0;
  while (sent < maxRequests && send()) {
    sent += 1;
    if (sent % 100 === 0) await served.clock.advance(1);
  }
  await served.close();
  return sent;
}

test('a client that renews leases without reading responses gets backpressure', async () => {
  const sent = await sentUnread((served, take) => {
    const stream = served.open(leaseMethods.LeaseKeepAlive, undefined, take);
    return () => stream.send({ ID: 0x7fff_ffff_ffff_ffffn });
  });
  expect(sent).toBeLessThan(maxRequests);
});

test('a client that creates watches without reading responses gets backpressure', async () => {
  // The request is rejected, with a response that is larger than a bare header.
  const createRequest = { key: Buffer.alloc(1_000, 'k'), startRevision: -1n };
  const sent = await sentUnread((served, take) => {
    const stream = served.open(watchMethods.Watch, undefined, take);
    return () => stream.send({ requestUnion: { $case: 'createRequest', createRequest } });
  });
  expect(sent).toBeLessThan(maxRequests);
});

test('requests that had to wait are served once the client reads again', async () => {
  const served = await ServedStore.start();
  let [sent, responses, resumeReading] = [0, 0, (): void => undefined];
  const stream = served.open(watchMethods.Watch, undefined, () =>
    (responses += 1) > 1 ? undefined : new Promise<void>((resolve) => (resumeReading = resolve)),
  );
  const createRequest = { key: Buffer.alloc(1_000, 'k'), startRevision: -1n };
  for (let hasCapacity = true; hasCapacity; sent += 1) {
    hasCapacity = stream.send({ requestUnion: { $case: 'createRequest', createRequest } });
    if (sent % 100 === 0) await served.clock.advance(1);
  }
  resumeReading();
  await served.clock.runUntil(() => responses === sent, { limitMs: 10_000 });
  expect(responses).toBe(sent);
  await served.close();
});

test('an election observer that pauses reading misses nothing', async () => {
  const served = await ServedStore.start();
  const name = Buffer.from('e');
  const seen: number[] = [];
  let [isReading, resumeReading] = [false, (): void => undefined];
  const observed = served.open(electionMethods.Observe, undefined, ({ kv }) => {
    seen.push(kv!.value[0]!);
    return isReading ? undefined : new Promise<void>((resolve) => (resumeReading = resolve));
  });
  observed.send({ name });
  await served.call(leaseMethods.LeaseGrant, { TTL: 1_000n, ID: 5n });
  const values = Array.from({ length: 30 }, (_, place) => place);
  const valueOf = (place: number): Uint8Array => new Uint8Array(50_000).fill(place);
  const { leader } = await served.call(electionMethods.Campaign, { name, lease: 5n, value: valueOf(0) });
  for (const place of values.slice(1)) await served.call(electionMethods.Proclaim, { leader, value: valueOf(place) });
  isReading = true;
  resumeReading();
  await served.clock.runUntil(() => seen.length === values.length, { limitMs: 10_000 });
  expect(seen).toEqual(values);
  await served.close();
});
