import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMigrate } from '../../src/cli/run-migrate.js';
import { runSnapshot } from '../../src/cli/run-snapshot.js';
import { createEtcdCluster } from '../../src/index.js';
import type { EtcdCluster } from '../../src/index.js';
import { Command } from './command.js';

let folder: string;
let secure: EtcdCluster;
let plain: EtcdCluster;
let certificates: string[];

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'subcommand-tls-'));
  [secure, plain] = await Promise.all([createEtcdCluster({ tls: 'mutual' }), createEtcdCluster()]);
  const { ca, cert, key } = secure.clientTls!;
  certificates = await Promise.all(
    Object.entries({ cacert: ca, cert, key }).map(async ([flag, pem]) => {
      await writeFile(join(folder, flag), pem!);
      return `--${flag}=${join(folder, flag)}`;
    }),
  );
  await writeFile(join(folder, 'garbage'), 'not a certificate');
});

afterAll(async () => {
  await Promise.all([secure.close(), plain.close()]);
  await rm(folder, { recursive: true });
});

async function resultOf(command: Command): Promise<[code: number, output: string]> {
  return [await command.exitCode, command.out + command.lines.join('\n')];
}

const migrate = (from: string, ...flags: string[]) =>
  resultOf(new Command(runMigrate, 'migrate', `--from=${from}`, `--to=http://${plain.endpoints[0]}`, ...flags));

const save = (from: string, ...flags: string[]) =>
  resultOf(new Command(runSnapshot, 'snapshot', 'save', join(folder, 'backup.db'), `--endpoints=${from}`, ...flags));

test('with certificate flags, migrate uses TLS for an address without a scheme and plain text for http://', async () => {
  expect(await migrate(secure.endpoints[0]!, ...certificates)).toEqual([0, expect.stringContaining('equal at')]);
});

test.each([
  ['migrate', migrate],
  ['snapshot save', save],
])('the TLS errors of %s name its flags', async (_name, run) => {
  const url = `https://${secure.endpoints[0]}`;
  expect(await run(url)).toEqual([1, expect.stringContaining('--cacert must contain the CA that issued it')]);
  expect(await run(url, `--cacert=${join(folder, 'garbage')}`)).toEqual([
    1,
    expect.stringMatching(/--cacert:? must be PEM/),
  ]);
});
