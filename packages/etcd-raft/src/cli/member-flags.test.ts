import { featureGates } from '@tikv-client/etcd-server/internal/cli';
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { needProgram } from '../../../../tools/vitest/need-program.js';
import { readFlags } from './member-flags.js';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'etcd-flags-'))));
afterEach(() => rmSync(folder, { recursive: true }));

function fromFile(text: string | Uint8Array, environment = {}) {
  writeFileSync(join(folder, 'etcd.yml'), text);
  return readFlags({ args: ['--config-file', join(folder, 'etcd.yml')], environment });
}

describe('the command line', () => {
  test('warns of a variable that a flag overrides', async () => {
    const { values, warnings } = await readFlags({ args: ['--name=a'], environment: { ETCD_NAME: 'b' } });
    expect([values.name, warnings]).toEqual(['a', [expect.stringContaining('--name overrides')]]);
  });

  test('turns ETCD_CONFIG_FILE off with an empty --config-file', async () => {
    const environment = { ETCD_CONFIG_FILE: join(folder, 'etcd.yml') };
    const { values, warnings } = await readFlags({ args: ['--config-file=', '--data-dir=a'], environment });
    expect([values['data-dir'], warnings]).toEqual(['a', [expect.stringContaining('--config-file overrides')]]);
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
  test('sets the discovery flags from their section', async () => {
    const { given, warnings } = await fromFile('discovery-config: { token: t, client: { endpoints: [a:1] } }');
    expect([[...given], warnings]).toEqual([expect.arrayContaining(['discovery-token', 'discovery-endpoints']), []]);
  });

  test('replaces the environment, even where that is invalid', async () => {
    const { values, warnings } = await fromFile('name: a', { ETCD_MAX_TXN_OPS: 'many' });
    expect([values.name, warnings]).toEqual(['a', [expect.stringContaining('ignored (ETCD_MAX_TXN_OPS)')]]);
  });

  test('applies the key Data-Dir, but is rejected if the directory that is used without that key has data', async () => {
    const [used, named] = [join(folder, 'm.etcd'), join(folder, 'named')];
    const file = `name: ${join(folder, 'm')}\nData-Dir: ${named}`;
    expect((await fromFile(file)).values['data-dir']).toBe(named);
    mkdirSync(join(used, 'log'), { recursive: true });
    await expect(fromFile(file)).rejects.toThrow(
      `selects ${named} through a key that is not in lower case or has an invisible character, but ${used} has data`,
    );
    expect((await fromFile(file.replace('Data-Dir', 'data-dir'))).values['data-dir']).toBe(named);
  });

  test('is rejected if the key WAL-dir would move the member away from an existing write-ahead log', async () => {
    mkdirSync(join(folder, 'data/log/segment'), { recursive: true });
    const read = fromFile(`data-dir: ${join(folder, 'data')}\nWAL-dir: ${join(folder, 'wal')}`);
    await expect(read).rejects.toThrow(
      `${join(folder, 'wal/log')} through a key that is not in lower case or has an invisible character, but ${join(folder, 'data/log')}`,
    );
  });

  test.each(['a\u00a0', 'a\u3000b', 'a\u200b'])(
    'keeps the Unicode space in the directory %j, as etcd does',
    async (name) => {
      expect((await fromFile(`data-dir: ${name}\n`)).values['data-dir']).toBe(name);
    },
  );

  test.each(['\ufeff', '\u200b'])(
    'applies data-dir after an invisible %j, unless the default directory has data',
    async (mark) => {
      const file = `name: ${join(folder, 'm')}\n${mark}data-dir: ${join(folder, 'named')}`;
      expect((await fromFile(file)).values['data-dir']).toBe(join(folder, 'named'));
      mkdirSync(join(folder, 'm.etcd/log'), { recursive: true });
      await expect(fromFile(file)).rejects.toThrow(`${join(folder, 'm.etcd')} has data`);
    },
  );

  test('may be indented with non-breaking spaces', async () => {
    const { values, warnings } = await fromFile('socket-options:\n\u00a0\u00a0reuse-port: true\n');
    expect([values['socket-reuse-port'], warnings]).toEqual(['true', []]);
  });

  test('with a comment in a legacy encoding is accepted with a warning', async () => {
    const { values, warnings } = await fromFile(Buffer.from('# für alle\nname: a', 'latin1'));
    expect([values.name, warnings]).toEqual(['a', [expect.stringContaining('line 1, column 4: invalid UTF-8')]]);
  });

  test('with a value in a legacy encoding is rejected, unless the member already has data', async () => {
    const file = Buffer.from(`name: a\ndata-dir: ${join(folder, 'größe')}`, 'latin1');
    await expect(fromFile(file)).rejects.toThrow(/line 2, column \d+: invalid UTF-8/);
    const used = join(folder, 'gr\ufffd\ufffde');
    mkdirSync(join(used, 'log'), { recursive: true });
    const { values, warnings } = await fromFile(file);
    expect([values['data-dir'], warnings]).toEqual([used, [expect.stringContaining('invalid UTF-8')]]);
  });

  test('that is missing is reported as etcd reports it', async () => {
    const file = join(folder, 'none.yml');
    await expect(readFlags({ args: ['--config-file', file], environment: {} })).rejects.toMatchObject({
      message: `open ${file}: no such file or directory`,
    });
  });

  test('may be a pipe, which can be read only once', async () => {
    needProgram('mkfifo');
    const pipe = join(folder, 'pipe');
    execFileSync('mkfifo', [pipe]);
    // The loop gives a second reader an empty file, where it would otherwise block.
    const writer = spawn('sh', ['-c', 'echo "max-txn-ops: many" > "$0"; while :; do : > "$0"; done', pipe]);
    onTestFinished(() => void writer.kill());
    await expect(readFlags({ args: ['--config-file', pipe], environment: {} })).rejects.toThrow('max-txn-ops');
  });

  test.each(['Election-Timeout: 5', 'Max-Txn-Ops: many', 'socket-options: { reuse-port: maybe }'])(
    'with the invalid setting %j is accepted, with a warning that the setting is ignored',
    async (line) => {
      const { values, warnings } = await fromFile(line);
      expect(values).toMatchObject({ 'election-timeout': '1000', 'max-txn-ops': '128' });
      expect(warnings.at(-1)).toMatch(/(election-timeout|max-txn-ops|reuse-port).* are ignored/);
    },
  );
});
