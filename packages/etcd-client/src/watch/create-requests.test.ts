import { etcdserverpb } from '@tikv-client/etcd-proto';
import { SeededRandom } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { CreateRequests } from './create-requests.js';

/** Sends 60 requests to a server that responds in random order. Returns the most that were in flight together. */
function createAll(seed: number, adoptsIds: boolean, reasons: readonly string[]): number {
  const random = new SeededRandom(seed);
  const reasonOf = Array.from({ length: 60 }, () => reasons[random.below(reasons.length)]!);
  const responses: etcdserverpb.WatchResponse[] = [];
  const created = new Map<bigint, number>();
  const requests = new CreateRequests<number>((request, proposed) => {
    const cancelReason = reasonOf[request]!;
    const canceled = cancelReason !== '';
    const watchId = canceled ? -1n : adoptsIds ? proposed : BigInt(created.size);
    if (!canceled) created.set(watchId, request);
    responses.push(etcdserverpb.WatchResponse.fromPartial({ created: true, canceled, cancelReason, watchId }));
  });
  const outcomes: [number, unknown][] = [];
  let [added, mostInFlight] = [0, 0];
  while (added < reasonOf.length || responses.length > 0) {
    for (let burst = random.below(6); burst > 0 && added < reasonOf.length; burst--) requests.add(added++);
    mostInFlight = Math.max(mostInFlight, responses.length);
    if (responses.length === 0) continue;
    const [next] = responses.splice(random.below(responses.length), 1);
    for (const [request, { cancelReason, watchId }] of requests.take(next!))
      outcomes.push([request, cancelReason || created.get(watchId)]);
  }
  expect(outcomes.toSorted(([a], [b]) => a - b)).toEqual(reasonOf.map((reason, at) => [at, reason || at]));
  expect(requests.size).toBe(0);
  return mostInFlight;
}

test.each([true, false])('each request gets its own response or rejection (IDs are adopted: %s)', (adoptsIds) => {
  for (let seed = 1; seed <= 50; seed++) {
    expect(createAll(seed, adoptsIds, ['', '', '', 'denied', 'expired']) > 1).toBe(adoptsIds);
  }
});

test('a server that adopts IDs does not cost a round trip for each watch', () => {
  expect(createAll(1, true, [''])).toBeGreaterThan(20);
});
