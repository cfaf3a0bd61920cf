import { Driver } from '../runner/driver.js';
import type { DriverCommand } from '../runner/driver.js';
import type { Cluster } from './cluster.js';
import { peers } from './peers.js';
import type { ApiVersion } from './peers.js';

/** One of two clients that work on the same keys. */
export interface Side {
  readonly name: string;
  readonly command: DriverCommand;
  driver: Promise<Driver>;
  readonly version: string;
  /** The number of completed units of work. */
  done: number;
  killed: boolean;
}

/** Returns the command that starts a client, by its peer name. */
export function commandOf(name: string, pd: readonly string[], api: ApiVersion): DriverCommand {
  const peer = peers.find((candidate) => candidate.name === name);
  if (peer === undefined) throw new Error(`no peer ${name}`);
  return peer.prepare()(pd, api);
}

export async function startSide(name: string, pd: readonly string[], api: ApiVersion): Promise<Side> {
  const command = commandOf(name, pd, api);
  const driver = await Driver.start(command);
  return { name, command, driver: Promise.resolve(driver), version: driver.greeting.version, done: 0, killed: false };
}

export interface Disturbance {
  /** The successive split keys, encoded as region boundaries. */
  readonly borders: readonly Uint8Array[];
  /** The share of the work that is done, 0 to 1. */
  readonly progress: () => number;
  readonly kill: (side: Side) => Promise<void>;
}

/** Splits regions throughout, and kills the first client at a third of the work and the second at two thirds. */
export async function disturb(
  cluster: Cluster,
  sides: readonly Side[],
  { borders, progress, kill }: Disturbance,
): Promise<void> {
  let split = 0;
  while (progress() < 1) {
    const border = borders[split];
    if (border !== undefined && progress() > split / borders.length) {
      await cluster.admin('split', { key: Buffer.from(border).toString('hex') });
      split += 1;
    }
    for (const [index, side] of sides.entries()) {
      if (side.killed || progress() < (index + 1) / (sides.length + 1)) continue;
      side.killed = true;
      await kill(side);
    }
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}
