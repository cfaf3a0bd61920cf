// @module-tag slow
import { decodeSegmentHead, frameHeaderBytes } from '@tikv-client/raft-node/internal';
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { runServer } from '../../src/cli/run-server.js';
import { runSnapshot } from '../../src/cli/run-snapshot.js';
import { Command, endpointOf } from '../cli/command.js';
import { everyEngine, needEngine } from '../../../etcd-server/test/engines.js';
import { dataDirectories, memberFlags, passwords } from './fixture-settings.js';
import { base64, JsonClient } from './json-client.js';
import { readContents } from './read-contents.js';

type Contents = Awaited<ReturnType<typeof readContents>>;

let folder: string;
let dataDir: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'etcd-raft-stored-'));
  dataDir = join(folder, 'data');
});
afterEach(() => rm(folder, { recursive: true }));

async function withMember(engine: string, use: (endpoint: string) => Promise<void>): Promise<void> {
  const server = new Command(runServer, ...memberFlags, `--data-dir=${dataDir}`, `--engine=${engine}`);
  try {
    const endpoint = await Promise.race([endpointOf(server), server.exitCode]);
    if (typeof endpoint === 'number') throw new Error(`the member did not start:\n${server.lines.join('\n')}`);
    await use(endpoint);
  } finally {
    server.stop();
    await server.exitCode;
  }
}

/** Compares all contents, then checks that a new write survives a restart together with the old history. */
async function expectUsable(engine: string, fixtures: string): Promise<void> {
  const expected = JSON.parse(await readFile(join(fixtures, 'contents.json'), 'utf8')) as Contents;
  await withMember(engine, async (endpoint) => {
    expect(await readContents(endpoint)).toEqual(expected);
    const root = await new JsonClient(endpoint).login('root', passwords.root);
    await root.call('kv/put', { key: base64('upgraded'), value: base64('yes') });
  });
  await withMember(engine, async (endpoint) => {
    const { revision, keysAt, events, hash: _hash, ...rest } = await readContents(endpoint);
    expect(revision).toBe(expected.revision + 1);
    expect(keysAt).toMatchObject(expected.keysAt);
    expect(events.slice(0, -1)).toEqual(expected.events);
    expect(events.at(-1)).toMatchObject({ kv: { key: base64('upgraded'), value: base64('yes') } });
    expect({ ...expected, ...rest }).toEqual(expected);
  });
}

// Never regenerate these files to make a test pass: users have data in these formats.
describe.each([
  ['0.2', 'written-by-6db4c0f5'],
  ['0.3', 'written-by-444ff038'],
  ['0.4', 'written-by-0e85b169'],
  ['0.5', 'written-by-851244ba'],
  ['0.6', 'written-by-5bc2bc4c'],
  ['0.7', 'written-by-747bf548'],
])('data written by %s', (release, folderName) => {
  const fixtures = fileURLToPath(new URL(folderName, import.meta.url));

  test.for(dataDirectories)(
    'the data directory $name opens with all its contents',
    { tags: release === '0.5' ? ['quick'] : [] },
    async (fixture, context) => {
      needEngine(fixture.engine, context);
      await cp(join(fixtures, fixture.name), dataDir, { recursive: true });
      await expectUsable(fixture.engine, fixtures);
    },
  );

  test.for(everyEngine)('the backup restores with all its contents on the engine %s', async (engine, context) => {
    needEngine(engine, context);
    const backup = join(fixtures, 'backup.db');
    const restore = new Command(runSnapshot, 'snapshot', 'restore', backup, '--name=fixture', `--data-dir=${dataDir}`);
    expect({ code: await restore.exitCode, errors: restore.lines }).toEqual({ code: 0, errors: [] });
    await expectUsable(engine, fixtures);
  });

  test.for(dataDirectories)(
    '$name is rescued with all its contents after damage to its WAL',
    async (fixture, context) => {
      needEngine(fixture.engine, context);
      await cp(join(fixtures, fixture.name), dataDir, { recursive: true });
      const segment = join(dataDir, 'log/0000000000000000-0000000000000001.log');
      await writeFile(segment, (await readFile(segment, 'latin1')).replace('app/counter', 'app/Counter'), 'latin1');
      for (const args of [['save'], ['restore', '--name=fixture', '--replace']]) {
        const command = new Command(
          runSnapshot,
          'snapshot',
          ...args,
          join(folder, 'saved.db'),
          `--data-dir=${dataDir}`,
        );
        const errors =
          args[0] === 'save' ? [expect.stringContaining('is damaged'), 'The damaged parts were not needed'] : [];
        expect({ code: await command.exitCode, errors: command.lines }).toEqual({ code: 0, errors });
      }
      const expected: unknown = JSON.parse(await readFile(join(fixtures, 'contents.json'), 'utf8'));
      await withMember('memory', async (endpoint) => expect(await readContents(endpoint)).toEqual(expected));
    },
  );

  test.for(dataDirectories)('$name has a snapshot, and log segments of the versions $formats', async (fixture) => {
    const log = join(fixtures, fixture.name, 'log');
    const formats = [];
    for (const name of (await readdir(log)).toSorted()) {
      const bytes = await readFile(join(log, name));
      formats.push(
        decodeSegmentHead(bytes.subarray(frameHeaderBytes, frameHeaderBytes + bytes.readUInt32LE(4)))?.format,
      );
    }
    expect(formats).toEqual(fixture.formats);
    expect(await readdir(join(fixtures, fixture.name, 'snapshots'))).toHaveLength(1);
  });

  test('every fixture has a test', async () => {
    const tested = [...dataDirectories.map(({ name }) => name), 'backup.db', 'contents.json'];
    expect((await readdir(fixtures)).toSorted()).toEqual(tested.toSorted());
  });
});
