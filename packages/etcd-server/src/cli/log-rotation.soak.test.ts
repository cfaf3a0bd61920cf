import { SimulatedClock } from '@tikv-client/runtime';
import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { logOutputs } from './log-outputs.js';
import { logRotationOf, RotatedFile } from './log-rotation.js';

const mebibyte = 1024 * 1024;

/** Fills the log file `times` times, once per hour. Returns the folder's contents by file name. */
async function filesAfter(times: number, config: string): Promise<Record<string, string>> {
  const folder = await mkdtemp(join(tmpdir(), 'log-rotation-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'etcd-mine.log'), 'nobody asks for it');
  const clock = new SimulatedClock({ startMs: Date.UTC(2026, 0, 1) });
  const path = join(folder, 'etcd.log');
  await writeFile(path, '', { mode: 0o640 });
  const file = new RotatedFile(path, logRotationOf(config), clock);
  for (let time = 1; time <= times; time += 1) {
    file.append(`${time}`.padEnd(mebibyte - 1));
    // The next line will not fit, and causes a rotation.
    await clock.advance(3_600_000);
    await file.tidy();
  }
  expect((await stat(path)).mode & 0o777).toBe(0o640);
  const found: Record<string, string> = {};
  for (const name of (await readdir(folder)).sort()) {
    const bytes = await readFile(join(folder, name));
    found[name] = (name.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString().trimEnd();
  }
  return found;
}

test('a full file is renamed, and the oldest files are removed', async () => {
  expect(await filesAfter(5, '{"maxsize": 1, "maxbackups": 2}')).toEqual({
    'etcd-2026-01-01T03-00-00.000.log': '3',
    'etcd-2026-01-01T04-00-00.000.log': '4',
    'etcd-mine.log': 'nobody asks for it',
    'etcd.log': '5',
  });
});

test('old files are compressed, and removed after maxage days', async () => {
  const found = await filesAfter(27, '{"MaxSize": 1, "maxage": 1, "compress": true, "other": 1}');
  const names = Object.keys(found);
  expect(names).toHaveLength(26);
  expect(names[0]).toBe('etcd-2026-01-01T03-00-00.000.log.gz');
  expect(found[names[0]!]).toBe('3');
});

test('with localtime, the names of old files use local time', async () => {
  const offset = vi.spyOn(Date.prototype, 'getTimezoneOffset').mockReturnValue(-120);
  onTestFinished(() => offset.mockRestore());
  const found = await filesAfter(2, '{"maxsize": 1, "localtime": true}');
  expect(Object.keys(found)[0]).toBe('etcd-2026-01-01T03-00-00.000.log');
});

test('the oldest files are removed even if compression fails', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'log-rotation-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  for (const hour of [1, 2, 3]) await writeFile(join(folder, `etcd-2026-01-01T0${hour}-00-00.000.log`), 'old');
  // Make compression fail, as a full disk would.
  await mkdir(join(folder, 'etcd-2026-01-01T03-00-00.000.log.gz'));
  const rotation = logRotationOf('{"maxbackups": 2, "compress": true}');
  await new RotatedFile(join(folder, 'etcd.log'), rotation, new SimulatedClock()).tidy();
  expect(await readdir(folder)).not.toContain('etcd-2026-01-01T01-00-00.000.log');
});

test('logging continues if the file cannot be renamed', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'log-rotation-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const path = join(folder, 'etcd.log');
  await writeFile(path, 'x'.repeat(mebibyte));
  await mkdir(join(folder, 'etcd-2026-01-01T00-00-00.000.log'));
  const clock = new SimulatedClock({ startMs: Date.UTC(2026, 0, 1) });
  new RotatedFile(path, logRotationOf('{"maxsize": 1}'), clock).append('last words');
  expect(await readFile(path, 'utf8')).toMatch(/last words$/);
});

test.each([
  ['{"maxsize": true}', 'invalid log rotation config: maxsize must be an integer, got true'],
  ['{"maxage": -1}', 'invalid log rotation config: maxage must be an integer, got -1'],
  ['{"compress": 1}', 'invalid log rotation config: compress must be true or false, got 1'],
  ['[]', 'invalid log rotation config: expected a JSON object'],
  ['{"maxsize": 1', 'improperly formatted log rotation config: '],
])('%s is rejected', (config, message) => {
  expect(() => logRotationOf(config)).toThrow(message);
});

test.each(['default', 'stderr,stdout', 'one,two'])(
  'log rotation is rejected for the outputs %s, because it requires a single file',
  (outputs) => {
    const io = { writeOut: () => undefined, writeError: () => undefined };
    const rotation = logRotationOf('{}');
    expect(() => logOutputs(outputs, rotation, io, new SimulatedClock())).toThrow('requires a single file path');
  },
);
