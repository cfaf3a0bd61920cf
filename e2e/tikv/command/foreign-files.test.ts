import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { fill, interruptedAfter, scratchFile, setUp } from './run-command.js';

test('dumps and restores leave the other files of their folder intact, even when they are given as the dump', async () => {
  const { client, tikv } = await setUp();
  await fill(client, 'k/', 3);
  const file = scratchFile();
  const folder = dirname(file);
  const foreign = ['data.dump.tmp', 'data.dump.part', 'lost+found/1'].map((name) => join(folder, name));
  mkdirSync(join(folder, 'lost+found'));
  for (const path of foreign) writeFileSync(path, 'foreign');
  symlinkSync(join(folder, 'lost+found'), join(folder, 'link'), 'junction');
  const before = readdirSync(folder);

  for (const path of [...foreign, join(folder, 'link')]) {
    for (const flags of [[], ['--resume']]) expect((await tikv(['dump', path, ...flags])).code).not.toBe(0);
    expect((await tikv(['restore', path, '--overwrite'])).code).not.toBe(0);
  }
  expect((await tikv(['dump', file], interruptedAfter('KvScan', 1))).code).toBe(130);
  expect((await tikv(['dump', file, '--resume'])).code).toBe(0);
  expect((await tikv(['restore', file, '--overwrite'])).code).toBe(0);

  expect(readdirSync(folder).toSorted()).toEqual([...before, 'data.dump'].toSorted());
  for (const path of foreign) expect(readFileSync(path, 'utf8')).toBe('foreign');
});

test('--resume does not replace the rest of a finished, damaged raw dump with current data', async () => {
  const { client, tikv } = await setUp();
  const file = scratchFile();
  await client.raw.put('k', 'v');
  await tikv(['dump', file, '--raw']);
  await client.raw.delete('k');
  const damaged = readFileSync(file, 'utf8').replace('\n{', '\n?');
  writeFileSync(file, damaged);
  const stderr = expect.stringContaining('finished raw dump');
  expect(await tikv(['dump', file, '--raw', '--resume'])).toMatchObject({ code: 6, stderr });
  expect(readFileSync(file, 'utf8')).toBe(damaged);
});
