import { runSeed } from '@tikv-client/simulator';
import { createTikvClient } from 'tikv-client';
import type { RpcInterceptor } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { BrokenHistory } from '../broken-history.js';
import { replayCommand } from '../replay.js';
import type { ScenarioOptions } from '../scenario-options.js';
import { tikvScenario } from '../tikv-scenario.js';

/** Moves the timestamp of every point read one second into the future. */
const readAhead: RpcInterceptor = {
  name: 'read-ahead',
  intercept(call, next) {
    if (call.command.name !== 'KvGet') return next(call);
    const request = call.request as { readonly version: bigint };
    return next({ ...call, request: { ...request, version: request.version + (1000n << 18n) } });
  },
};

/** Runs one read, and returns the error of the run and the version that the store reports. */
async function runRead(options: ScenarioOptions, interceptors: readonly RpcInterceptor[]) {
  let version: string | undefined;
  const scenario = tikvScenario('read', options, async ({ clock, random, network }, startCluster) => {
    await using cluster = await startCluster({ stores: 1 }, { clock, random, listener: network });
    const deps = { clock, random, transport: network.from('client'), interceptors };
    await using client = await createTikvClient({ pd: cluster.pdEndpoints }, deps);
    version = (await client.pd.getAllStores())[0]?.version;
    await (await client.snapshot()).get('k');
  });
  const { error } = await runSeed(0, scenario);
  return { error, version };
}

describe('simulations on TiKV', () => {
  test('run on the requested version, which the replay command names', async () => {
    expect(await runRead({ tikvVersion: '7.1' }, [])).toEqual({ error: undefined, version: '7.1.6' });
    expect(replayCommand('txn', undefined, '7.1')(3, 'txn')).toContain('--scenario txn --tikv-version 7.1 --seed 3');
  });

  test.each(['6.5', 'main'] as const)('fail on %s when a read is ahead of PD', async (tikvVersion) => {
    const { error } = await runRead({ tikvVersion }, [readAhead]);
    expect(error).toBeInstanceOf(BrokenHistory);
    expect(String(error)).toContain('timestampAhead: KvGet at store 1');
  });
});
