import { describe, expect, test } from 'vitest';
import { readFileSync } from 'node:fs';
import { inspect } from 'node:util';
import * as tikvClient from 'tikv-client';
import { createTikvClient, TikvError } from 'tikv-client';
import { Simulated } from '../hostile/simulated.js';

describe('errors name the server that could not be reached', () => {
  test.each([300, 1000, 12_000])('a store that is down, within %i ms', async (timeoutMs) => {
    const simulated = await Simulated.start({ stores: 1 });
    const client = await simulated.client();
    await simulated.run(client.raw.put('k', 'v'));
    await simulated.run(simulated.cluster.stopStore(1n));
    const address = simulated.cluster.stores[0]?.address ?? '';
    const read = (): Promise<unknown> => client.raw.get('k', { timeoutMs });
    const write = (): Promise<unknown> => client.raw.put('k', 'v', { timeoutMs });
    for (const call of [read, write]) {
      const { error } = await simulated.timed(call);
      const { message } = error as Error;
      expect(message).toContain(address);
      // The system's error comes first in the text, and no server message is invented.
      expect(message.slice(0, 120)).toMatch(/connection refused/);
      expect(message).not.toMatch(/epochNotMatch/);
      const printed = inspect(error, { customInspect: false, depth: 5 });
      expect(printed.split('\n').length).toBeLessThan(45);
    }
  });

  test('without a quorum, every store of the region is named', async () => {
    const simulated = await Simulated.start({ stores: 3 });
    const client = await simulated.client();
    await simulated.run(client.raw.put('k', 'v'));
    for (const id of [1n, 2n]) await simulated.run(simulated.cluster.stopStore(id));
    const { error } = await simulated.timed(() => client.raw.get('k', { timeoutMs: 5000 }));
    const [first, second, third] = simulated.cluster.stores.map(({ address }) => address);
    const { message } = error as Error;
    for (const address of [first, second]) expect(message).toContain(address);
    expect(message).toContain(`store 3 at ${third}`);
  });

  test('PD that is down', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const client = await simulated.client();
    await simulated.run(simulated.cluster.stopPd(0));
    const { error } = await simulated.timed(() => client.pd.getTimestamp({ timeoutMs: 2000 }));
    expect((error as Error).message).toMatch(new RegExp(`^PD ${simulated.cluster.pdEndpoints[0]}: connection refused`));
  });
});

describe('a client that never reaches its PD', () => {
  test('fails within seconds, and logs the problem immediately', async () => {
    const simulated = new Simulated();
    const { clock } = simulated;
    const lines: string[] = [];
    const note = (message: string, fields: unknown) =>
      void lines.push(`${clock.monotonic()} ${message} ${inspect(fields)}`);
    const logger = { debug() {}, info() {}, warn: note, error: note };
    const { MemoryNetwork } = await import('@tikv-client/transport');
    const transport = new MemoryNetwork({ clock, logger });
    const made = simulated.timed(() => createTikvClient({ pd: ['nobody:2379'] }, { clock, transport, logger }));
    const { error, tookMs } = await made;
    expect((error as Error).message).toMatch(
      /^PD nobody:2379: connection refused \(no member responded after 5.0 s; startTimeoutMs/,
    );
    expect(tookMs).toBeLessThanOrEqual(5100);
    expect(lines[0]).toMatch(/^0 cannot connect \{ address: 'nobody:2379', reason: 'connection refused' \}/);
    expect(lines.length).toBeLessThan(5);
  });

  test('waits for the configured timeout', async () => {
    const simulated = new Simulated();
    const { clock, network } = simulated;
    for (const [options, callOptions] of [
      [{ startTimeoutMs: 20_000 }, undefined],
      [{ startTimeoutMs: 20_000, timeoutMs: 1000 }, undefined],
      [{}, { timeoutMs: 20_000 }],
      [{ startTimeoutMs: 60_000 }, { timeoutMs: 20_000 }],
      [{ startTimeoutMs: 20_000, pdClient: { timeoutMs: 1000 } }, undefined],
    ] as const) {
      const call = () => createTikvClient({ pd: ['nobody:1'], ...options }, { clock, transport: network }, callOptions);
      const { error, tookMs } = await simulated.timed(call);
      expect(error).toMatchObject({ code: 'PD', kind: 'unreachable' });
      expect(tookMs).toBeGreaterThan(19_000);
      expect(tookMs).toBeLessThanOrEqual(20_100);
    }
  });

  test('fails after a timeoutMs that is shorter than the default of startTimeoutMs', async () => {
    const simulated = new Simulated();
    const deps = { clock: simulated.clock, transport: simulated.network };
    const { error, tookMs } = await simulated.timed(() =>
      createTikvClient({ pd: ['nobody:1'], timeoutMs: 1000 }, deps),
    );
    expect(error).toMatchObject({ code: 'PD', kind: 'unreachable' });
    expect(tookMs).toBeLessThanOrEqual(1100);
  });
});

test('the guide to errors lists every error that a caller can get', () => {
  const guide = readFileSync(new URL('../../../docs/reference/errors.md', import.meta.url), 'utf8');
  const names = Object.entries(tikvClient as Record<string, unknown>)
    .filter(([, value]) => typeof value === 'function' && value.prototype instanceof TikvError)
    .map(([name]) => name)
    // The base class of the key errors from stores.
    .filter((name) => name !== 'KeyError');
  expect(names.length).toBeGreaterThan(25);
  expect(names.filter((name) => !guide.includes(`\`${name}\``))).toEqual([]);
});
