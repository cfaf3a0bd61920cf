import { createEtcdClient } from '@tikv-client/etcd-client';
import { authMethods, maintenanceMethods, watchMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, etcdserverpb } from '@tikv-client/etcd-proto';
import { SeededRandom, SimulatedClock } from '@tikv-client/runtime';
import { MemoryNetwork, StatusCode, StatusError } from '@tikv-client/transport';
import type { ServerCall } from '@tikv-client/transport';
import { describe, expect, onTestFinished, test } from 'vitest';
import { EmbeddedEtcd } from '../embedded-etcd.js';

const { Watch } = watchMethods;
const { Status } = maintenanceMethods;
const { Authenticate } = authMethods;
const invalidToken = 'etcdserver: invalid auth token';

interface ServedStream {
  readonly send: (response: DeepPartial<etcdserverpb.WatchResponse>) => void;
  /** The ID and start revision of each watch, by key. */
  readonly watches: Map<string, { readonly id: bigint; readonly from: bigint }>;
  readonly canceled: bigint[];
  isOpen: boolean;
}

/** A member that creates watches and checks tokens, but leaves events and progress notifications to the test. */
class ScriptedMember {
  version = '3.7.1';
  revision = 10n;
  /** The member that status requests reach. Watch streams reach member 1. */
  statusFrom = 1n;
  statusError: StatusError | undefined;
  isProxy = false;
  /** Before 3.4.22 and 3.5.6, a rejection has the requested ID, and silences a watch with that ID (etcd-io/etcd#14563). */
  rejectsWithId = false;
  acceptsPassword = true;
  acceptsTokens = true;
  logins = 0;
  statusRequests = 0;
  progressRequests = 0;
  readonly streams: ServedStream[] = [];
  #expired = 0;

  expireTokens(): void {
    this.#expired = this.logins;
  }

  get open(): ServedStream[] {
    return this.streams.filter(({ isOpen }) => isOpen);
  }

  #accepts(call: ServerCall): boolean {
    return this.acceptsTokens && Number(call.metadata.find(([name]) => name === 'token')?.[1]) > this.#expired;
  }

  readonly handlers: Parameters<MemoryNetwork['listen']>[0] = {
    unary: {
      [Authenticate.path]: async () => {
        this.logins += 1;
        if (this.acceptsPassword)
          return Authenticate.response.encode(Authenticate.response.fromPartial({ token: `${this.logins}` }));
        const message = 'etcdserver: authentication failed, invalid user ID or password';
        throw new StatusError(StatusCode.INVALID_ARGUMENT, message);
      },
      [Status.path]: async (_, call) => {
        this.statusRequests += 1;
        if (!this.#accepts(call)) throw new StatusError(StatusCode.UNAUTHENTICATED, invalidToken);
        if (this.statusError !== undefined) throw this.statusError;
        const fields = { version: this.version, header: { memberId: this.statusFrom } };
        return Status.response.encode(Status.response.fromPartial(fields));
      },
    },
    stream: {
      [Watch.path]: (stream, call) => {
        const send: ServedStream['send'] = (fields) => {
          const header = { memberId: 1n, revision: this.revision };
          stream.send(Watch.response.encode(Watch.response.fromPartial({ header, ...fields })));
        };
        const served: ServedStream = { send, watches: new Map(), canceled: [], isOpen: true };
        this.streams.push(served);
        call.signal.addEventListener('abort', () => (served.isOpen = false));
        return { onMessage: (bytes) => this.#serve(served, call, Watch.request.decode(bytes)) };
      },
    },
  };

  #serve(stream: ServedStream, call: ServerCall, { requestUnion: request }: etcdserverpb.WatchRequest): void {
    if (request?.$case === 'progressRequest') this.progressRequests += 1;
    if (request?.$case === 'cancelRequest') stream.canceled.push(request.cancelRequest.watchId);
    if (request?.$case !== 'createRequest') return;
    const { key, rangeEnd, startRevision: from, watchId } = request.createRequest;
    const rejection = { watchId: this.rejectsWithId ? watchId : -1n, created: true, canceled: true };
    for (const [name, { id }] of stream.watches) if (id === rejection.watchId) stream.watches.delete(name);
    if (!this.#accepts(call)) return stream.send({ ...rejection, cancelReason: invalidToken });
    if (rangeEnd.length > 0 && Buffer.compare(key, rangeEnd) >= 0)
      return stream.send({ ...rejection, ...(this.isProxy && { header: undefined }) });
    const id = this.isProxy || watchId === 0n ? BigInt(stream.watches.size) : watchId;
    stream.watches.set(Buffer.from(key).toString(), { id, from });
    stream.send({ watchId: id, created: true });
  }
}

async function setUp(settings: Partial<ScriptedMember> = {}) {
  const clock = new SimulatedClock();
  const network = new MemoryNetwork({ clock });
  const run = <T>(work: Promise<T>) => clock.runUntil(work, { limitMs: 600_000 }) as Promise<T>;
  const wait = (ms: number) => run(clock.sleep(ms));
  const member = Object.assign(new ScriptedMember(), settings);
  await run(network.listen(member.handlers, { address: 'm:2379' }));
  const client = createEtcdClient(
    { endpoints: 'm:2379', user: 'app', password: 'secret' },
    { clock, transport: network.from('client'), random: new SeededRandom(1) },
  );
  onTestFinished(() => client.close());
  const outages: string[] = [];
  const watch = (key: string, from?: bigint) =>
    run(client.watch(key, { from, onConnectionChange: (connected) => void (connected || outages.push(key)) }));
  const progress = (revision: bigint) => member.open.at(-1)!.send({ watchId: -1n, header: { revision } });
  /** Breaks the connection, and returns the revision that each watch resumes from. */
  const resumed = async () => {
    await wait(100);
    network.breakConnections('client', 'm:2379');
    await wait(2_000);
    return Object.fromEntries([...member.open.at(-1)!.watches].map(([key, { from }]) => [key, from]));
  };
  return { member, run, wait, watch, outages, progress, resumed };
}

describe('progress', () => {
  test('lets a watch of an idle key survive a disconnection after a compaction', async () => {
    const etcd = await EmbeddedEtcd.start();
    onTestFinished(() => etcd.close());
    const writer = etcd.client({}, 'writer');
    const watch = await etcd.run(etcd.client().watch('idle'));
    await etcd.run(writer.put('elsewhere', '1'));
    const { revision } = await etcd.run(writer.put('elsewhere', '2'));
    await etcd.run(writer.compact(revision));
    await etcd.run(etcd.clock.sleep(6_000));
    etcd.breakConnections('client');
    await etcd.run(writer.put('idle', '1'));
    expect((await etcd.run(watch.next())).value?.events[0]?.kv.text).toBe('1');
  });

  test('moves the revision that a watch resumes from, even if the token has expired', async () => {
    const { member, wait, watch, progress, resumed } = await setUp();
    await watch('a');
    member.expireTokens();
    await wait(16_000);
    expect([member.progressRequests, member.statusRequests]).toEqual([3, 2]);
    progress(20n);
    expect(await resumed()).toEqual({ a: 21n });
  });

  test.each<[string, Partial<ScriptedMember>]>([
    ['an old release', { version: '3.5.7' }],
    ['an unknown version', { version: '' }],
    ["etcd's gRPC proxy", { isProxy: true }],
    [
      'a member that hides its status',
      { statusError: new StatusError(StatusCode.PERMISSION_DENIED, 'etcdserver: permission denied') },
    ],
  ])('is neither requested nor accepted from %s', async (_, settings) => {
    const { member, wait, watch, progress, resumed } = await setUp(settings);
    await watch('a');
    await wait(60_000);
    expect([member.progressRequests, member.statusRequests]).toEqual([0, 1]);
    progress(20n);
    expect(await resumed()).toEqual({ a: 11n });
  });

  test.each<[string, Partial<ScriptedMember>]>([
    ['reaches another member', { statusFrom: 2n }],
    ['fails', { statusError: new StatusError(StatusCode.UNAVAILABLE, 'overloaded') }],
  ])('is not requested while the status request %s', async (_, settings) => {
    const { member, wait, watch } = await setUp(settings);
    await watch('a');
    await wait(21_000);
    expect(member.progressRequests).toBe(0);
    Object.assign(member, { statusFrom: 1n, statusError: undefined });
    await wait(5_000);
    expect(member.progressRequests).toBe(1);
  });

  test('is checked again on a new stream, whose member may be older', async () => {
    const { member, wait, watch, resumed } = await setUp();
    await watch('a');
    await wait(6_000);
    member.version = '3.5.7';
    await resumed();
    await wait(60_000);
    expect(member.progressRequests).toBe(1);
  });

  test('does not skip the history of a watch whose acknowledgement overtook it', async () => {
    const { wait, watch, progress, resumed } = await setUp();
    await watch('a', 3n);
    await wait(6_000);
    await watch('b', 3n);
    // The response to the first request arrives only after the second request.
    await wait(5_000);
    progress(10n);
    expect(await resumed()).toEqual({ a: 11n, b: 3n });
  });

  test('covers a later watch although the member ignored earlier requests', async () => {
    const { wait, watch, progress, resumed } = await setUp();
    await watch('a');
    await wait(16_000);
    await watch('b', 3n);
    await wait(5_000);
    progress(11n);
    expect(await resumed()).toEqual({ a: 12n, b: 12n });
  });

  test('is not blocked by a compacted watch, which etcd keeps until it is cancelled', async () => {
    const { member, run, wait, watch } = await setUp();
    await watch('a');
    const old = await watch('b', 3n);
    const watchId = member.open[0]!.watches.get('b')!.id;
    member.open[0]!.send({ watchId, canceled: true, compactRevision: 5n });
    await expect(run(old.next())).rejects.toMatchObject({ kind: 'compacted' });
    await wait(100);
    expect(member.open[0]!.canceled).toEqual([watchId]);
  });
});

describe('a new watch after the token has expired', () => {
  test('uses a new stream, and the old stream closes with its last watch', async () => {
    const { member, run, wait, watch, outages } = await setUp({ version: '3.5.7' });
    const first = await watch('a');
    member.expireTokens();
    await watch('b');
    member.streams[0]!.send({ watchId: member.open[0]!.watches.get('a')!.id, events: [{ kv: { modRevision: 11n } }] });
    expect((await run(first.next())).value?.revision).toBe(11n);
    first.close();
    await wait(100);
    expect(member.open.map(({ watches }) => [...watches.keys()])).toEqual([['b']]);
    expect([outages, member.logins]).toEqual([[], 2]);
  });

  test('fails alone if the password is no longer valid', async () => {
    const { member, wait, watch } = await setUp();
    const first = await watch('a');
    member.expireTokens();
    member.acceptsPassword = false;
    await expect(watch('b')).rejects.toMatchObject({ kind: 'authenticationFailed' });
    await wait(60_000);
    expect(first.connected).toBe(true);
    // The first login, one for the new watch, and one for the status request.
    expect(member.logins).toBe(3);
  });

  test('backs off if new tokens are rejected too', async () => {
    const { member, watch } = await setUp({ acceptsTokens: false });
    await expect(watch('a')).rejects.toMatchObject({ name: 'DeadlineExceededError' });
    expect(member.logins).toBeLessThan(20);
    expect(member.open.length).toBeLessThan(2);
  });

  test('moves the watches of the smallest stream once there are too many streams', async () => {
    const { member, wait, watch, outages } = await setUp();
    const watches = [await watch('a'), await watch('b')];
    for (let i = 0; i < 20; i++) {
      member.expireTokens();
      watches.push(await watch(`k${i}`));
    }
    await wait(2_000);
    expect(member.open).toHaveLength(17);
    expect(member.open.flatMap((stream) => [...stream.watches.keys()])).toHaveLength(22);
    expect(watches.every(({ connected }) => connected)).toBe(true);
    expect(outages).not.toContain('a');
  });

  test('does not make an old etcd silence another watch by its rejection', async () => {
    const { member, watch } = await setUp({ version: '3.5.5', rejectsWithId: true });
    await watch('a');
    member.expireTokens();
    await watch('b');
    expect(member.open.map(({ watches }) => [...watches.keys()])).toEqual([['a'], ['b']]);
  });
});
