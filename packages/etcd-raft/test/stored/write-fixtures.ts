// Writes the fixtures with a released server: `tsx write-fixtures.ts BUILT_CHECKOUT OUTPUT_FOLDER`.
// docs/internals/compatibility.md has the full procedure.
import { deepStrictEqual } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ServerProcess } from '@tikv-client/simulator';
import { dataDirectories, memberFlags, passwords } from './fixture-settings.js';
import { writeHead, writeTail } from './history.js';
import { JsonClient } from './json-client.js';
import { readContents } from './read-contents.js';

const [checkout, output] = process.argv.slice(2).map((path) => resolve(path));
if (checkout === undefined || output === undefined) throw new Error('usage: write-fixtures.ts CHECKOUT OUTPUT');
const program = join(checkout, 'packages/etcd-raft/dist/cli/main.js');
mkdirSync(output);

let expected: object | undefined;
for (const { name, engine, tailFlags } of dataDirectories) {
  // A relative path, so that no file records where it was written.
  const flags = [...memberFlags, `--data-dir=${name}`, `--engine=${engine}`];
  await withServer([...flags, '--snapshot-count=8'], 'SIGTERM', (endpoint) => writeHead(new JsonClient(endpoint)));
  // The member is killed, so the directory is what a crash leaves: the log has entries that no snapshot contains.
  await withServer([...flags, ...tailFlags], 'SIGKILL', async (endpoint) => {
    await writeTail(new JsonClient(endpoint));
    const contents = await readContents(endpoint);
    expected ??= contents;
    deepStrictEqual(contents, expected);
    if (name !== 'memory') return;
    const save = ['snapshot', 'save', 'backup.db', `--endpoints=${endpoint}`, `--user=root:${passwords.root}`];
    execFileSync(process.execPath, [program, ...save], { cwd: output });
  });
  // The killed member leaves its lock, a socket, which git cannot store. RocksDB's diagnostic logs describe the machine.
  for (const file of readdirSync(join(output, name), { recursive: true, encoding: 'utf8' })) {
    if (/^(\.lock-|engine.LOG)/.test(file)) rmSync(join(output, name, file));
  }
}
writeFileSync(join(output, 'contents.json'), `${JSON.stringify(expected, undefined, 1)}\n`);

async function withServer(flags: string[], signal: NodeJS.Signals, use: (endpoint: string) => Promise<void>) {
  const command = [process.execPath, program, ...flags] as const;
  const server = new ServerProcess({ command, cwd: output, detached: false, readyLine: /serving client traffic/ });
  try {
    await use((JSON.parse(await server.untilReady()) as { address: string }).address);
  } finally {
    await server.stopWith(signal);
  }
}
