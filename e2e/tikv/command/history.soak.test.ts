// The command running concurrently with garbage collection.
import type { RpcInterceptor, TikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { connectV2, keyspaceApi, startV2 } from '../api-v2/keyspaces.js';
import {
  afterRequest,
  brokenPipe,
  commandFor,
  fill,
  interruptedAfter,
  jsonLines,
  scratchFile,
  setUp,
} from './run-command.js';
import { onSimulatedTime } from './simulated-command.js';

const passed = { code: 1, stderr: expect.stringContaining('safe point') };

/** Moves the safe point as client-go does, whatever holds there are. */
async function collectIgnoringHolds({ pd }: TikvClient): Promise<void> {
  await pd.updateGcSafePoint(await pd.getTimestamp());
}

/** Overwrites the keys, and has the store drop their earlier versions. */
async function dropHistory(client: TikvClient, count: number): Promise<void> {
  await fill(client, 'k/', count, 'new');
  await collectIgnoringHolds(client);
  await client.admin.compact();
}

describe('a read', () => {
  test.each(['8.5', 'main'] as const)('that is slow holds its snapshot on %s, and then releases it', (version) =>
    onSimulatedTime({ version }, async ({ client, clock, tikv }) => {
      await fill(client, 'k/', 700, 'x'.repeat(100));
      let collected: string | undefined;
      const onStdout = async (): Promise<void> => {
        if (collected !== undefined) return;
        await clock.sleep(15_000);
        collected = (await tikv('gc --keep 1s --force --grace 0s')).stdout;
      };
      const { code, stdout } = await tikv('scan --json', { onStdout });
      expect([code, jsonLines(stdout).length, collected]).toEqual([0, 700, expect.stringContaining('tikv-scan-')]);
      expect(await client.admin.holds()).toEqual([]);
    }),
  );

  test('releases its hold when its pipe is closed', () =>
    onSimulatedTime({}, async ({ client, clock, tikv }) => {
      await fill(client, 'k/', 700, 'x'.repeat(100));
      let held = 0;
      const onStdout = async (): Promise<void> => {
        await clock.sleep(15_000);
        held = (await client.admin.holds()).length;
        brokenPipe();
      };
      expect([(await tikv('scan', { onStdout })).code, held, await client.admin.holds()]).toEqual([0, 1, []]);
    }));

  test('fails if a collector has passed its snapshot', async () => {
    const { client, tikv } = await setUp({ version: '8.5' });
    await fill(client, 'k/', 700, 'x'.repeat(100));
    const collectAfter = (command: string) => afterRequest(command, 1, async () => collectIgnoringHolds(client));
    expect(await tikv('get k/00000', { deps: collectAfter('KvGet') })).toMatchObject({ ...passed, stdout: '' });
    expect(await tikv('scan', { deps: collectAfter('KvScan') })).toMatchObject(passed);
    expect(await tikv('scan --limit 1', { deps: collectAfter('KvScan') })).toMatchObject(passed);
    expect(await tikv('scan', { deps: collectAfter('KvScan'), onStdout: brokenPipe })).toMatchObject(passed);
  });

  test('for a range delete misses no key whose version was garbage-collected', () =>
    onSimulatedTime({ version: '8.5' }, async ({ client, tikv }) => {
      await fill(client, 'k/', 600);
      const deps = afterRequest('KvScan', 1, async () => dropHistory(client, 600));
      expect((await tikv('delete --prefix k/ --yes', { deps })).stdout).toBe('Deleted 600 keys\n');
    }));

  test.each([
    [2, 0],
    [3, 1],
  ])('for a range delete that loses %i snapshots in a row gives exit code %i', (losses, code) =>
    onSimulatedTime({ version: '8.5' }, async ({ client, tikv }) => {
      await fill(client, 'k/', 3);
      let scans = 0;
      const intercept: RpcInterceptor['intercept'] = async (call, next) => {
        const response = await next(call);
        if (call.command.name === 'KvScan' && (scans += 1) <= losses) await collectIgnoringHolds(client);
        return response;
      };
      const deps = { interceptors: [{ name: 'collect', intercept }] };
      expect((await tikv('delete --prefix k/ --yes', { deps })).code).toBe(code);
    }),
  );
});

test('gc announces its safe point to readers 100 seconds before the stores get it', () =>
  onSimulatedTime({ version: '8.5' }, async ({ client, clock, tikv }) => {
    const snapshot = await client.snapshot({ cache: false });
    await clock.sleep(2000);
    const collection = tikv('gc --keep 1s --force');
    await clock.sleep(99_000);
    expect(await client.pd.getGcSafePoint()).toBe(0n);
    await expect(snapshot.get('a')).rejects.toMatchObject({ name: 'TxnAbortedByGcError' });
    expect((await collection).code).toBe(0);
    expect(await client.pd.getGcSafePoint()).toBeGreaterThan(snapshot.timestamp);
  }));

describe('the hold of a dump', () => {
  test('lasts for --hold-for after the dump completes, so that a watch can continue from the dump', () =>
    onSimulatedTime({}, async ({ client, clock, tikv }) => {
      await tikv('put k/1 old');
      const dump = await tikv('dump - --keep-snapshot 8s --hold-for 30s', {
        onStdout: async () => clock.sleep(12_000),
      });
      const after = String(jsonLines(dump.stdout)[0]!['timestamp']);
      await tikv('put k/1 new');
      await clock.sleep(25_000);
      await tikv('gc --keep 1s --force --grace 0s');
      expect((await tikv(`watch k/1 --after ${after} --limit 1`)).stdout).toMatch(/\tput\tk\/1\tnew\n$/);
      await clock.sleep(10_000);
      expect(await client.admin.holds()).toEqual([]);
    }));

  test('outlasts a failed renewal', () =>
    onSimulatedTime({ version: '8.5' }, async ({ client, clock, cluster, tikv }) => {
      await tikv('put k/1 v');
      let held: number | undefined;
      const onStdout = async (): Promise<void> => {
        if (held !== undefined) return;
        const fault = cluster.addFault({ method: 'UpdateServiceGCSafePoint', on: 'request', action: 'drop' });
        await clock.sleep(16_000);
        fault.remove();
        await clock.sleep(120_000);
        held = (await client.admin.holds()).length;
      };
      const { code, stderr } = await tikv('dump - --keep-snapshot 40s', { onStdout });
      expect([code, stderr.match(/cannot hold back/g)?.length, held]).toEqual([0, 1, 1]);
    }));

  test('is not renewed again once a collector has passed it', () =>
    onSimulatedTime({ version: '8.5' }, async ({ client, clock, tikv }) => {
      await tikv('put k/1 v');
      let isCollected = false;
      const onStdout = async (): Promise<void> => {
        if (isCollected) return;
        isCollected = true;
        await tikv(['holds', '--remove', (await client.admin.holds())[0]!.id]);
        await clock.sleep(2000);
        await tikv('gc --keep 1s --force --grace 0s');
        await clock.sleep(120_000);
      };
      const { code, stderr } = await tikv('dump - --keep-snapshot 40s', { onStdout });
      expect([code, stderr.match(/cannot hold back/g)?.length]).toEqual([1, 1]);
    }));

  test('is set again for a complete file, unless the history is gone', async () => {
    const { client, tikv } = await setUp({ apiVersion: 'v2' });
    const args = ['dump', scratchFile(), '--resume', '--json'];
    await tikv(args);
    const [{ hold } = {}] = jsonLines((await tikv([...args, '--hold-for', '1h'])).stdout);
    expect(await client.admin.holds()).toMatchObject([{ id: hold }]);
    await collectIgnoringHolds(client);
    const lost = { code: 1, stderr: expect.stringContaining('the history after it is not held') };
    expect(await tikv([...args, '--hold-for', '1h'])).toMatchObject(lost);
  });

  test('is not released by another dump of the same snapshot', async () => {
    const { client, tikv } = await setUp();
    await fill(client, 'k/', 3);
    const at = ['--at', String(await client.pd.getTimestamp())];
    expect((await tikv(['dump', scratchFile(), ...at], interruptedAfter('KvScan', 1))).code).toBe(130);
    expect([(await tikv(['dump', scratchFile(), ...at])).code, (await tikv(['dump', '-', ...at])).code]).toEqual([
      0, 0,
    ]);
    expect(await client.admin.holds()).toHaveLength(1);
  });
});

test('the holds command names the keyspace of a hold', async () => {
  const cluster = await startV2();
  const config = { gc_management_type: 'keyspace_level' };
  await keyspaceApi(cluster.pdEndpoints[0], 'POST', '', { name: 'shop', config });
  const { admin, keyspace, pd } = await connectV2(cluster, 'shop');
  await admin.protectHistory({ id: 'export', timestamp: await pd.getTimestamp(), ttlSeconds: 60n });
  const { stdout } = await commandFor(`tikv://${cluster.pdEndpoints.join()}`)('holds');
  expect(stdout).toMatch(new RegExp(`^export\\S* +keyspace ${keyspace?.id} `, 'm'));
});

test.each(['8.5', 'main'] as const)('the holds command lists and removes holds on %s', (version) =>
  onSimulatedTime({ version }, async ({ client, clock, tikv }) => {
    expect(await tikv('holds')).toMatchObject({ code: 0, stdout: '', stderr: 'No holds\n' });
    const timestamp = await client.pd.getTimestamp();
    await client.admin.protectHistory({ id: 'export', timestamp, ttlSeconds: 7200n });
    await clock.sleep(5500);
    expect((await tikv('holds')).stdout).toMatch(
      new RegExp(`^ID .*\nexport +cluster +${timestamp} +5s +1h59m5\\ds\n$`),
    );
    expect((await tikv('holds --remove exp')).code).toBe(3);
    expect((await tikv('holds --remove gc_worker')).code).toBe(2);
    const removed = await tikv('holds --remove export --json');
    expect(removed.stderr).toContain('sets its hold again');
    expect(jsonLines(removed.stdout)).toMatchObject([{ id: 'export', timestamp: String(timestamp) }]);
    expect(await client.admin.holds()).toEqual([]);
  }),
);

test.each(['line\nbreak', 'hidden\u200bspace', 'literal\\x41'])(
  'the hold %j is removed by the id that is listed',
  (id) =>
    onSimulatedTime({ version: '8.5' }, async ({ client, tikv }) => {
      await client.pd.updateServiceGcSafePoint({
        serviceId: id,
        safePoint: await client.pd.getTimestamp(),
        ttlSeconds: 7200n,
      });
      const [listed] = (await tikv('holds')).stdout.split('\n')[1]!.split(' ');
      expect((await tikv(['holds', '--remove', listed!])).code).toBe(0);
      expect(await client.admin.holds()).toEqual([]);
    }),
);

test('an interrupted gc, and the next one, report the safe point that it has announced', () =>
  onSimulatedTime({ version: '8.5' }, async ({ clock, tikv }) => {
    const interruption = new AbortController();
    const first = tikv('gc --keep 1s --force', { signal: interruption.signal });
    await clock.sleep(10_000);
    interruption.abort();
    expect(await first).toMatchObject({ code: 130, stderr: expect.stringContaining('already have been announced') });
    const next = await tikv('gc --keep 1h --grace 0s');
    expect(next).toMatchObject({ code: 0, stderr: expect.stringContaining('another collection has announced') });
  }));
