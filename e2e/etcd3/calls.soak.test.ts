import { ConfigError, UndeterminedError } from '@tikv-client/etcd-client';
import * as etcd3 from '@tikv-client/etcd3';
import type { CallContext } from '@tikv-client/etcd3';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { useSimulatedCluster } from './simulated.js';

const { etcd, connect, run, pass, warnings } = useSimulatedCluster();

describe('a call', () => {
  test('for the number in a missing key returns null', async () => {
    expect(await run(connect().get('missing').number())).toBeNull();
  });

  test('treats a bytes field that is null as empty', async () => {
    const client = connect();
    await run(client.kv.put({ key: Buffer.from('k'), value: null as never }));
    expect(await run(client.get('k'))).toBe('');
  });

  test('survives the loss of any member', async () => {
    const client = connect();
    await run(client.put('k').value('v'));
    for (const { name } of etcd().cluster.members) {
      await run(etcd().cluster.killMember(name));
      expect(await run(client.get('k'))).toBe('v');
      await run(etcd().cluster.startMember(name));
    }
  });

  test('fails with a recoverable GRPCUnavailableError while every member is down', async () => {
    for (const { name } of etcd().cluster.members) await run(etcd().cluster.killMember(name));
    const error = await run(
      connect()
        .get('k')
        .catch((caught) => caught),
    );
    expect(error).toBeInstanceOf(etcd3.GRPCUnavailableError);
    expect(etcd3.isRecoverableError(error as Error)).toBe(true);
  });

  test.each(['put', 'txn'])(
    'that is a %s without a response is applied once, and reported as undetermined',
    async (kind) => {
      const client = connect();
      await run(client.put('k').value('0'));
      etcd().cutOff({ host: 'client', oneWay: 'answers' });
      const put = client.put('k').value('1');
      const write = kind === 'put' ? put.exec() : client.if('k', 'Version', '>', 0).then(put).commit();
      const error = (await run(write.catch((caught: unknown) => caught))) as Error;
      expect(error).toBeInstanceOf(etcd3.GRPCGenericError);
      expect(error.cause).toBeInstanceOf(UndeterminedError);
      expect((await run(connect('other').get('k').exec())).kvs[0]?.version).toBe('2');
    },
  );

  test('ends at its own deadline, which overrides the default one', async () => {
    const { clock } = etcd();
    const contexts: CallContext[] = [];
    const client = connect('client', {
      defaultCallOptions: (context) => (contexts.push(context), { deadline: clock.now() + 700 }),
    });
    await run(client.get('k'));
    expect(contexts).toMatchObject([{ service: 'KV', method: 'range', isStream: false, params: { limit: 1 } }]);
    etcd().cutOff({});
    for (const ms of [700, 300]) {
      const start = clock.now();
      const put = client.put('k').options(ms === 700 ? undefined : { deadline: new Date(start + ms) });
      await expect(run(put)).rejects.toBeInstanceOf(etcd3.GRPCDeadlineExceededError);
      expect(clock.now() - start).toBeCloseTo(ms, -2);
    }
  });

  test('is not sent with call credentials, metadata or interceptors, however they are given', async () => {
    const other = connect('other');
    for (const options of [{ credentials: {} }, { metadata: {} }, { interceptors: [{}] }, { host: 'a' }]) {
      await expect(run(connect().put('k').options(options))).rejects.toBeInstanceOf(ConfigError);
      expect(() => connect('client', { defaultCallOptions: options })).toThrow(ConfigError);
      const client = connect('client', { defaultCallOptions: () => options });
      await expect(run(client.put('k'))).rejects.toBeInstanceOf(ConfigError);
      await expect(run(client.watch().key('k').create())).rejects.toBeInstanceOf(ConfigError);
      await expect(run(client.stm().transact((tx) => tx.put('k')))).rejects.toBeInstanceOf(ConfigError);
      const auth = { username: 'u', password: 'p', callOptions: () => options };
      await expect(run(connect('client', { auth }).put('k'))).rejects.toBeInstanceOf(ConfigError);
      await expect(run(connect('client', { auth }).watch().key('k').create())).rejects.toBeInstanceOf(ConfigError);
    }
    expect(await run(other.get('k'))).toBeNull();
  });

  test.each<[string, (client: etcd3.Etcd3) => PromiseLike<unknown>]>([
    ['a watch', (client) => client.watch().key('k').create()],
    ['a software transaction', (client) => client.stm().transact((tx) => tx.get('k'))],
    ['a call that etcd rejected', (client) => client.put('').catch(() => {})],
  ])('is not limited by the deadline of a login that was made for %s', async (_name, logIn) => {
    const callOptions = { deadline: etcd().clock.now() + 1_000 };
    const client = connect('client', { auth: { username: 'u', password: 'p', callOptions } });
    await run(logIn(client));
    await pass(2_000);
    expect(await run(client.get('k'))).toBeNull();
  });

  test('with a missing password or an invalid number is rejected', async () => {
    const client = connect();
    const { GRPCInvalidArgumentError } = etcd3;
    await expect(client.user('ada').setPassword(undefined as never)).rejects.toBeInstanceOf(GRPCInvalidArgumentError);
    await expect(client.put('k').lease('0x10').exec()).rejects.toBeInstanceOf(GRPCInvalidArgumentError);
    expect(() => client.if('k', 'toString' as never, '==', 0)).toThrow(GRPCInvalidArgumentError);
  });

  test('goes to a mock until it is removed, and nothing reaches etcd meanwhile', async () => {
    const client = connect();
    const calls: unknown[] = [];
    client.mock({ exec: async <T>(...call: unknown[]) => (calls.push(call.slice(0, 2)), { kvs: [] } as T) });
    await client.put('k').value('v');
    await expect(client.watch().key('k').create()).rejects.toBeInstanceOf(etcd3.GRPCNotImplementedError);
    client.unmock();
    expect(await run(client.get('k'))).toBeNull();
    expect(calls).toEqual([['KV', 'put']]);
  });

  test.each<[string, (client: etcd3.Etcd3) => PromiseLike<unknown>]>([
    ['get', (client) => client.get('k')],
    ['put', (client) => client.put('k').value('v')],
    ['stm', (client) => client.stm().transact(async (tx) => tx.put('k'))],
    ['stm that reads', (client) => client.stm().transact(async (tx) => tx.get('k'))],
    ['lock', (client) => client.lock('k').acquire()],
  ])("of %s has the application's function in its stack", async (_name, call) => {
    etcd().cutOff({});
    async function handleRequest(): Promise<void> {
      await call(connect('client', { defaultCallOptions: { deadline: etcd().clock.now() + 500 } }));
    }
    expect(await run(handleRequest().catch((error: Error) => error.stack))).toContain('handleRequest');
  });

  test('on a closed client fails with ClientClosedError', async () => {
    const client = connect();
    client.close();
    await expect(client.get('k').string()).rejects.toBeInstanceOf(etcd3.ClientClosedError);
  });
});

test('a namespace keeps a single key and an unbounded range inside its prefix', async () => {
  const client = connect();
  for (const key of ['a/1', 'a/2', 'a/__proto__', 'b/1']) await run(client.put(key).value('v'));
  const space = client.namespace('a/');
  expect(Object.keys(await run(space.getAll()))).toEqual(['1', '2', '__proto__']);
  expect(await run(space.getAll().inRange('1').keys())).toEqual(['1']);
  await run(space.delete().inRange({ start: '2', end: '\0' }));
  expect(await run(client.getAll().keys())).toEqual(['a/1', 'b/1']);
});

test('an ignored option causes one process warning, however many clients have it', () => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => emitWarning.mockRestore());
  const options = {
    hosts: [...etcd().cluster.endpoints],
    grpcOptions: { 'grpc.only_in_this_test': 1, 'grpc.enable_http_proxy': 0 },
  };
  for (let count = 0; count < 2; count += 1) new etcd3.Etcd3(options).close();
  expect(emitWarning.mock.calls).toEqual([
    [expect.stringContaining('only_in_this_test'), { code: 'ETCD3_IGNORED_OPTION' }],
  ]);
});

test('revoking several permissions revokes them', async () => {
  const client = connect();
  const role = await run(client.role('r').create());
  const permissions = ['a', 'b', 'c'].map((key) => ({ permission: 'Read', key }) as const);
  await run(role.grant(permissions));
  await run(role.revoke(permissions.slice(0, 2)));
  expect(await run(role.permissions())).toEqual([{ permission: 'Read', range: new etcd3.Range('c') }]);
});

describe('a software transaction', () => {
  test('loses no update when one runner serves concurrent calls', async () => {
    const stm = connect().namespace('n/').stm({ retries: 50 });
    const add = () => stm.transact(async (tx) => tx.put('sum').value(((await tx.get('sum').number()) ?? 0) + 1));
    await run(Promise.all(Array.from({ length: 8 }, add)));
    expect(await run(connect().get('n/sum').number())).toBe(8);
  });

  test('that fails leaves no write in a concurrent one of the same runner', async () => {
    const stm = connect().stm();
    const write = (key: string) =>
      stm.transact(async (tx) => {
        await etcd().clock.sleep(key === 'failed' ? 10 : 20);
        await tx.put(key);
        if (key === 'failed') throw new Error(key);
      });
    await run(Promise.allSettled([write('failed'), write('committed')]));
    expect(await run(connect().getAll().keys())).toEqual(['committed']);
  });

  test('fails with STMConflictError after its retries, unless it reads committed data', async () => {
    const client = connect();
    let attempts = 0;
    const work = async (tx: etcd3.SoftwareTransaction): Promise<void> => {
      await tx.get('k');
      await client.put('k').value(++attempts);
      await tx.put('k').value('mine');
    };
    await expect(run(client.stm().transact(work))).rejects.toBeInstanceOf(etcd3.STMConflictError);
    expect(attempts).toBe(4);
    await run(client.stm({ isolation: etcd3.Isolation.ReadCommitted }).transact(work));
    expect(await run(client.get('k'))).toBe('mine');
  });

  test('that only reads is repeated if its keys have changed', async () => {
    const client = connect();
    const read = async (tx: etcd3.SoftwareTransaction): Promise<string | null> => {
      const value = await tx.get('k');
      if (value === null) await client.put('k').value('new');
      return value;
    };
    expect(await run(client.stm().transact(read))).toBe('new');
  });

  test('commits nothing if a write follows a read that it did not await', async () => {
    const client = connect();
    const transfer = async (tx: etcd3.SoftwareTransaction): Promise<void> => {
      await tx.put('debit');
      void tx.get('credit').then(() => tx.put('credit'));
    };
    await expect(run(client.stm().transact(transfer))).rejects.toThrow('missing await');
    expect(await run(client.getAll().keys())).toEqual([]);
  });

  test('commits a write that was sent but not awaited, and warns about one that was never sent', async () => {
    const client = connect();
    await run(client.stm({ prefetch: ['unused'] }).transact((tx) => void tx.put('sent').lease('0').exec()));
    expect(warnings('never awaited')).toEqual([]);
    await run(client.stm().transact((tx) => void tx.put('unsent').value(1)));
    expect(warnings('never awaited')).toHaveLength(1);
    expect(await run(client.getAll().keys())).toEqual(['sent']);
  });

  test('stops after three runs that conflict with a nested one', async () => {
    const client = connect();
    const add = async (tx: etcd3.SoftwareTransaction) => tx.put('fees').value(Number(await tx.get('fees')) + 1);
    const outer = client.stm({ retries: 50 }).transact(async (tx) => (await add(tx), client.stm().transact(add)));
    await expect(run(outer)).rejects.toBeInstanceOf(etcd3.STMConflictError);
    await expect(outer).rejects.toThrow('nested');
    expect(await run(client.get('fees'))).toBe('3');
  });

  test('rejects a request that it cannot honour', async () => {
    const stm = connect().stm();
    await expect(run(stm.transact((tx) => tx.get('k').revision(1)))).rejects.toThrow('"revision" is not supported');
    await expect(run(stm.transact((tx) => tx.put('k').getPrevious()))).rejects.toThrow('"prev_kv" is not supported');
  });

  test("can keep a key's value or lease, and reads the result", async () => {
    const client = connect();
    const lease = client.lease(600, { autoKeepAlive: false });
    for (const key of ['touched', 'leased']) await run(lease.put(key).value('old'));
    const work = async (tx: etcd3.SoftwareTransaction) => {
      await tx.put('touched').touch();
      await tx.put('leased').value('new').ignoreLease();
      await tx.put('fresh').value('new');
      await tx.put('fresh').touch();
      return Promise.all(['fresh', 'leased', 'touched'].map((key) => tx.get(key).string()));
    };
    expect(await run(client.stm().transact(work))).toEqual(['new', 'new', 'old']);
    expect((await run(client.getAll().exec())).kvs.map((kv) => [String(kv.value), kv.version, kv.lease])).toEqual([
      ['new', '1', '0'],
      ['new', '2', await lease.grant()],
      ['old', '2', '0'],
    ]);
  });

  test('that touches a missing or deleted key writes nothing', async () => {
    const client = connect();
    await run(client.put('deleted'));
    for (const key of ['missing', 'deleted']) {
      const touch = client.stm().transact(async (tx) => (await tx.delete().key('deleted'), tx.put(key).touch()));
      await expect(run(touch)).rejects.toBeInstanceOf(etcd3.GRPCInvalidArgumentError);
    }
    expect((await run(client.getAll().exec())).kvs).toMatchObject([{ version: '1' }]);
  });
});
