import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeBytes } from '@tikv-client/codec';
import { freePorts } from '@tikv-client/simulator';
import { eventually } from '../../runner/eventually.js';
import type { ServerProcess } from '../../runner/launch.js';
import type { ApiVersion } from '../peers.js';
import { launchRealServer } from '../real/launch-real-server.js';
import { PdApi } from '../real/pd-api.js';
import { pdConfig, storeConfig } from '../real/server-config.js';
import type { ComparedStore } from './compared-store.js';
import { prefixOf, StoreConnection } from './store-connection.js';

/** These timers raise `max_ts` to the present, which would change the commit timestamps that a store computes. */
const stoppedTimers = `
[cdc]
min-ts-interval = "1h"
[resolved-ts]
advance-ts-interval = "1h"
`;

/** Starts a PD and one store. Unlike in a `RealCluster`, the store may panic, and is then restarted. */
export async function startRealStore(binaries: string, api: ApiVersion): Promise<ComparedStore> {
  const folder = mkdtempSync(join(tmpdir(), 'peers-real-tikv-'));
  const [pdAddress = '', peerAddress, address, status] = (await freePorts(4)).map((port) => `127.0.0.1:${port}`);
  const crashes = new Map<string, string>();
  const start = (program: string, config: string, flags: readonly string[]): ServerProcess =>
    launchRealServer([join(binaries, program), ...flags], join(folder, program), config, (crash) =>
      crashes.set(program, crash),
    );
  const urls = [`--client-urls=http://${pdAddress}`, `--peer-urls=http://${peerAddress}`];
  const pd = start('pd-server', pdConfig(1), ['--name=pd', ...urls]);
  const flags = [`--pd-endpoints=${pdAddress}`, `--addr=${address}`, `--status-addr=${status}`];
  const store = start('tikv-server', storeConfig(api) + stoppedTimers, flags);
  const stop = async (): Promise<void> => {
    await Promise.all([store.kill(), pd.kill()]);
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    // PD makes these splits by itself, but at some later time, and a split raises `max_ts`.
    const pdApi = new PdApi(pdAddress);
    for (const key of (['raw', 'txn'] as const).flatMap((mode) => [0, 1].map((id) => prefixOf('v2', mode, id)))) {
      await eventually('the region splits', () => pdApi.trySplit(encodeBytes(key)));
    }
    const connection = await StoreConnection.open([pdAddress], api);
    return {
      name: `TiKV ${connection.version}`,
      connection,
      recover: async (hasRpcFailed) => {
        // A store that still responds has not panicked.
        if (hasRpcFailed)
          await eventually('the store exits or responds', async () => !store.running || connection.locate());
        if (store.running) return undefined;
        const crash = crashes.get('tikv-server');
        store.start();
        await eventually('the store restarts', () => connection.locate());
        return crash;
      },
      close: () => {
        connection.close();
        return stop();
      },
    };
  } catch (error) {
    await stop();
    throw new Error(crashes.get('tikv-server') ?? crashes.get('pd-server') ?? String(error), { cause: error });
  }
}
