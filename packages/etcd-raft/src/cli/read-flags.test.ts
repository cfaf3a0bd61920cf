import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { featureGates } from './feature-gates.js';
import { readFlags } from './read-flags.js';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'etcd-flags-'))));
afterEach(() => rmSync(folder, { recursive: true }));

function fromFile(text: string, environment = {}) {
  writeFileSync(join(folder, 'etcd.yml'), text);
  return readFlags({ args: ['--config-file', join(folder, 'etcd.yml')], environment });
}

describe('the command line', () => {
  test('warns of a variable that a flag overrides', async () => {
    const { values, warnings } = await readFlags({ args: ['--name=a'], environment: { ETCD_NAME: 'b' } });
    expect([values.name, warnings]).toEqual(['a', [expect.stringContaining('--name overrides')]]);
  });

  test('adds up repeated feature gates', async () => {
    const args = ['--feature-gates=LeaseCheckpoint=true', '--feature-gates=CompactHashCheck=true'];
    const { values } = await readFlags({ args, environment: {} });
    expect([...featureGates(values['feature-gates'])]).toEqual(
      expect.arrayContaining(['LeaseCheckpoint', 'CompactHashCheck']),
    );
  });

  test('accepts retired flags and a final --', async () => {
    const { warnings } = await readFlags({ args: ['-v', '--retry-interval=3', '--'], environment: {} });
    expect(warnings).toEqual([expect.stringContaining('--v is no'), expect.stringContaining('--retry-interval is no')]);
  });
});

describe('a configuration file', () => {
  test('replaces the environment, even where that is invalid', async () => {
    const { values, warnings } = await fromFile('name: a', { ETCD_MAX_TXN_OPS: 'many' });
    expect([values.name, warnings]).toEqual(['a', [expect.stringContaining('ignored (ETCD_MAX_TXN_OPS)')]]);
  });

  test('applies a key in upper case that selects a directory, unless data would be left behind', async () => {
    const [used, named] = [join(folder, 'm.etcd'), join(folder, 'named')];
    const file = `name: ${join(folder, 'm')}\nData-Dir: ${named}`;
    expect((await fromFile(file)).values['data-dir']).toBe(named);
    mkdirSync(join(used, 'log'), { recursive: true });
    await expect(fromFile(file)).rejects.toThrow(
      `selects ${named} through a key that is not in lower case, but ${used} has data`,
    );
    expect((await fromFile(file.replace('Data-Dir', 'data-dir'))).values['data-dir']).toBe(named);
  });

  test('does not leave a write-ahead log behind', async () => {
    mkdirSync(join(folder, 'data/log/segment'), { recursive: true });
    const read = fromFile(`data-dir: ${join(folder, 'data')}\nWAL-dir: ${join(folder, 'wal')}`);
    await expect(read).rejects.toThrow(
      `${join(folder, 'wal/log')} through a key that is not in lower case, but ${join(folder, 'data/log')}`,
    );
  });

  test.each(['Election-Timeout: 5', 'Max-Txn-Ops: many'])(
    'still starts with %j, and says why it is ignored',
    async (line) => {
      const { values, warnings } = await fromFile(line);
      expect(values).toMatchObject({ 'election-timeout': '1000', 'max-txn-ops': '128' });
      expect(warnings.at(-1)).toMatch(/are ignored, because with them: .*(election-timeout|max-txn-ops)/);
    },
  );
});
