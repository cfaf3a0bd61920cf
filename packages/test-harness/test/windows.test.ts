import { systemClock } from '@tikv-client/runtime';
import { ServerProcess } from '@tikv-client/simulator';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { PythonProcess } from '../src/plugin/python/python-process.js';
import { startServer } from '../src/target/faults/started-server.js';

const { platform } = process;
beforeEach(() => void Object.defineProperty(process, 'platform', { value: 'win32' }));
afterEach(() => void Object.defineProperty(process, 'platform', { value: platform }));

test('on Windows a server is not started through a shell, because a kill would not reach it', async () => {
  await expect(startServer('exit', [])).rejects.toThrow('--start: not supported on Windows');
  expect(() => new ServerProcess({ command: 'exit' })).toThrow('on Windows, command must be an array');
});

test('on Windows a Python plugin is rejected before an interpreter starts', async () => {
  const never = (): never => expect.unreachable();
  const options = {
    python: 'none',
    environment: {},
    clock: systemClock,
    handle: never,
    onPhase: never,
    onStatement: never,
  };
  await expect(PythonProcess.start(options)).rejects.toThrow('Python plugins are not supported on Windows');
});
