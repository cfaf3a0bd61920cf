import { ClosedError, DeadlineExceededError, UndeterminedError } from '@tikv-client/etcd-client';
import { authMethods, clusterMethods, kvMethods, leaseMethods, maintenanceMethods } from '@tikv-client/etcd-proto';
import type { Method } from '@tikv-client/etcd-proto';
import { ClientClosedError, Etcd3, GRPCDeadlineExceededError } from '@tikv-client/etcd3';
import { SeededRandom, silentLogger } from '@tikv-client/runtime';
import { expect, onTestFinished } from 'vitest';
import { EmbeddedEtcd } from '../../embedded-etcd.js';
import { ttlSeconds } from './writes.js';
import type { Write } from './writes.js';

const endings = ['deadline', 'abort', 'close', 'lost responses', 'broken connection'] as const;
/** The time that a packet of the writing client takes. A fault comes halfway through each such step. */
const stepMs = 20;
const scriptedAddress = 'scripted:2379';
const abortReason = new Error('the request is over');

/** Ends a write in every way at every step, compares each outcome with the server's state, and returns those seen. */
export async function checkWrite(write: Write): Promise<string[]> {
  const etcd = await EmbeddedEtcd.start();
  onTestFinished(() => etcd.close());
  const takeRequestCount = await startScriptedMember(etcd);
  const seen = new Set<string>();
  for (const ending of endings) {
    for (let atMs = stepMs / 2, isOver = false; !isOver; atMs += stepMs) {
      const { outcome, applied = takeRequestCount(), tookMs } = await etcd.run(endWrite(etcd, write, ending, atMs));
      const found = `${outcome}, applied ${write.promise === 'idempotent' ? Math.min(applied, 1) : applied}`;
      expect(allowed[write.promise], `${ending} after ${atMs} ms`).toContain(found);
      seen.add(found);
      isOver = outcome === 'succeeded' && tookMs < atMs;
    }
  }
  return [...seen].sort();
}

const always = ['succeeded, applied 1', 'failed, applied 0', 'closed, applied 0'];
const allowed: Readonly<Record<Write['promise'], readonly string[]>> = {
  once: [...always, 'closed, applied 1', 'undetermined, applied 0', 'undetermined, applied 1'],
  idempotent: [...always, 'closed, applied 1', 'failed, applied 1'],
  leased: [...always, 'undetermined, applied 0'],
};

async function endWrite(etcd: EmbeddedEtcd, write: Write, ending: (typeof endings)[number], atMs: number) {
  const { clock, network } = etcd;
  const hosts = write.isScripted === true ? [scriptedAddress] : [...etcd.cluster.endpoints];
  const [client, other] = [etcd.client({ endpoints: hosts }), etcd.client({}, 'other')];
  const deps = { clock, transport: network.from('client'), random: new SeededRandom(1), logger: silentLogger };
  const etcd3 = new Etcd3({ hosts }, deps);
  let isDeaf = false;
  etcd.link = (from, to) =>
    isDeaf && to === 'client' ? 'stall' : { delayMs: from === 'client' || to === 'client' ? stepMs : 1 };
  const { send, applied } = await write.prepare({ client, etcd3, other, key: `${ending}/${atMs}/` });
  const controller = new AbortController();
  const faults = {
    deadline: () => {},
    abort: () => controller.abort(abortReason),
    close: () => (client.close(), etcd3.close()),
    'lost responses': () => (isDeaf = true),
    'broken connection': () => etcd.breakConnections('client', hosts[0]),
  };
  const fault = clock.setTimer(atMs, faults[ending]);
  const [startedAt, timeoutMs] = [clock.now(), ending === 'deadline' ? atMs : 1_000];
  const sending = send({ timeoutMs, signal: controller.signal }, { deadline: startedAt + timeoutMs });
  const outcome = await sending.then(() => 'succeeded', outcomeOf);
  const tookMs = clock.now() - startedAt;
  fault.cancel();
  etcd.heal();
  // A request can still arrive after its call has failed.
  if (outcome !== 'succeeded') await clock.sleep(write.promise === 'leased' ? (ttlSeconds + 1) * 1_000 : 5 * stepMs);
  const result = { outcome, tookMs, applied: await applied?.() };
  for (const one of [client, other, etcd3]) one.close();
  return result;
}

function outcomeOf(error: Error): string {
  const isA = (type: abstract new (...args: never[]) => Error) =>
    [error, error.cause].some((one) => one instanceof type);
  if (isA(UndeterminedError)) return 'undetermined';
  if (isA(ClosedError) || isA(ClientClosedError)) return 'closed';
  return error === abortReason || isA(DeadlineExceededError) || isA(GRPCDeadlineExceededError)
    ? 'failed'
    : String(error);
}

/** Starts a member that accepts every request. Returns a function that returns and resets its count of writes. */
async function startScriptedMember(etcd: EmbeddedEtcd): Promise<() => number> {
  const received: string[] = [];
  const services: object[] = [authMethods, clusterMethods, kvMethods, leaseMethods, maintenanceMethods];
  const handlers = services
    .flatMap((service) => Object.values(service) as Method<object, object>[])
    .map(({ path, response }) => {
      const respond = async (): Promise<Uint8Array> => {
        if (path !== kvMethods.Range.path) received.push(path);
        return response.encode(response.fromPartial({ member: {}, ID: 1n, TTL: 600n }));
      };
      return [path, respond] as const;
    });
  await etcd.run(etcd.network.listen({ unary: Object.fromEntries(handlers) }, { address: scriptedAddress }));
  return () => received.splice(0).length;
}
