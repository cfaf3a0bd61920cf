import type { World } from '@tikv-client/simulator';
import { BrokenHistory } from '../broken-history.js';
import type { EtcdClient } from './etcd-client.js';

/** Fails unless each server takes a write within `limitMs` after `event`, which is now. It closes the client. */
export async function awaitWrites(
  world: World,
  client: EtcdClient,
  addresses: readonly string[],
  limitMs: number,
  event: string,
): Promise<void> {
  const { clock } = world;
  const startedAt = clock.monotonic();
  for (const address of addresses) {
    const write = (): Promise<boolean> =>
      client.put(address, 'recovered', `${address} at ${clock.monotonic()}`, 0n, 1000).then(
        () => true,
        () => false,
      );
    while (!(await write())) {
      if (clock.monotonic() > startedAt + limitMs) {
        throw new BrokenHistory(`${address} takes no write ${limitMs} ms after ${event}`);
      }
      await clock.sleep(200);
    }
  }
  client.close();
  world.note(`writes work ${(clock.monotonic() - startedAt).toFixed(0)} ms after ${event}`);
}
