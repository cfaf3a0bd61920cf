import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('on Windows, which cannot raise a signal again, a command that a signal stopped exits with its own code', () => {
  const program = `
    const { runProcess } = await import(${JSON.stringify(new URL('run-process.ts', import.meta.url).href)});
    Object.defineProperty(process, 'platform', { value: 'win32' });
    runProcess(({ stopped }) => stopped.then(() => 7));
    process.emit('SIGHUP', 'SIGHUP');`;
  const args = ['--conditions=source', '--import=tsx', '--input-type=module', '--eval', program];
  const { status, signal, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect({ status, signal, stderr }).toMatchObject({ status: 7, signal: null });
});
