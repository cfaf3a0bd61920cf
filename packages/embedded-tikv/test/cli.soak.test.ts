import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { runCluster } from '../src/cli/run-cluster.js';

/** Runs the command in this process. `stop` simulates the signal. */
function run(...args: string[]) {
  let stop = () => {};
  const stopped = new Promise<void>((resolve) => {
    stop = resolve;
  });
  const out: string[] = [];
  const errors: string[] = [];
  let ready = () => {};
  const started = new Promise<void>((resolve) => {
    ready = resolve;
  });
  const exit = runCluster({
    version: '1.2.3',
    args,
    writeOut(text) {
      out.push(text);
      ready();
    },
    writeError: (text) => void errors.push(text),
    stopped,
  });
  return { out, errors, stop, started: Promise.race([started, exit]), exit };
}

interface Ready {
  readonly pd: readonly string[];
  readonly stores: readonly { readonly id: number; readonly addr: string; readonly status: string }[];
}

describe('the command', () => {
  test('prints one line, serves the addresses in it, and exits with 0', async () => {
    const { out, errors, stop, started, exit } = run('--stores', '3', '--regions', '4', '--pds', '2', '--admin');
    await started;
    expect(out).toHaveLength(1);
    const ready: Ready = JSON.parse(out[0] ?? '');
    expect(out[0]).toBe(`${JSON.stringify(ready)}\n`);
    expect(ready.pd).toHaveLength(2);
    expect(ready.stores.map((store) => store.id)).toEqual([1, 2, 3]);
    for (const address of [...ready.pd, ...ready.stores.flatMap((store) => [store.addr, store.status])]) {
      expect(address).toMatch(/^127\.0\.0\.1:[1-9]\d*$/);
    }
    const regions = await (await fetch(`http://${ready.pd[1]}/pd/api/v1/regions/count`)).json();
    expect(regions).toEqual({ count: 4, regions: null });
    const split = await fetch(`http://${ready.pd[0]}/embedded/v1/split`, { method: 'POST', body: '{"key":"6161"}' });
    expect(split.status).toBe(200);
    const after = await (await fetch(`http://${ready.pd[0]}/pd/api/v1/regions/count`)).json();
    expect(after).toEqual({ count: 5, regions: null });
    stop();
    expect(await exit).toBe(0);
    expect(errors).toEqual([]);
    await expect(fetch(`http://${ready.pd[0]}/pd/api/v1/ping`)).rejects.toThrow('fetch failed');
  });

  test('without --admin the admin API returns 404, and a port in use is reported in one line on stderr', async () => {
    const first = run('--stores', '1');
    await first.started;
    const ready: Ready = JSON.parse(first.out[0] ?? '');
    expect((await fetch(`http://${ready.pd[0]}/embedded/v1/regions`)).status).toBe(404);
    const second = run('--stores', '1', '--pd-addr', ready.pd[0] ?? '');
    expect(await second.exit).toBe(1);
    expect(second.out).toEqual([]);
    expect(second.errors.join('')).toMatch(/^error: .*EADDRINUSE.*\n$/);
    first.stop();
    expect(await first.exit).toBe(0);
  });

  test('an option that the cluster rejects is one line on stderr', async () => {
    const { errors, exit } = run('--stores', '0');
    expect(await exit).toBe(1);
    expect(errors).toEqual(['error: stores: must be an integer between 1 and 64\n']);
  });

  const pathOf = (file: string): string => fileURLToPath(new URL(file, import.meta.url));
  const program =
    process.env['TEST_BUILT_PACKAGES'] === '1'
      ? [pathOf('../dist/cli/main.js')]
      : ['--conditions=source', '--import', 'tsx', pathOf('../src/cli/main.ts')];

  test('a closed pipe does not change the exit code', async () => {
    const child = spawn(process.execPath, [...program, '--help'], { stdio: ['ignore', 'pipe', 'ignore'] });
    child.stdout.destroy();
    expect(await new Promise((resolve) => child.once('exit', resolve))).toBe(0);
  });

  test('as a process it exits with 0 on SIGTERM, SIGINT and SIGHUP', async () => {
    const end = async (signal: NodeJS.Signals) => {
      const child = spawn(process.execPath, [...program, '--stores', '1'], {
        stdio: ['ignore', 'pipe', 'inherit'],
      });
      const exited = new Promise((resolve) => child.once('exit', (code, by) => resolve([signal, code, by])));
      await Promise.race([exited, new Promise((resolve) => child.stdout.once('data', resolve))]);
      child.kill(signal);
      return exited;
    };
    // If something prevented a clean exit, the process would time out and exit with 1.
    expect(await Promise.all([end('SIGTERM'), end('SIGINT'), end('SIGHUP')])).toEqual([
      ['SIGTERM', 0, null],
      ['SIGINT', 0, null],
      ['SIGHUP', 0, null],
    ]);
  }, 30_000);
});
