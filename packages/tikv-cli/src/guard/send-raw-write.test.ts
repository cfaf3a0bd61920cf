import { InvalidArgumentError } from 'tikv-client';
import { expect, test } from 'vitest';
import type { Context } from '../context/context.js';
import { sendRawWrite } from './send-raw-write.js';

test('a failed raw write is undetermined, unless it was invalid or was never sent', async () => {
  const interruption = new AbortController();
  const failing = (error: Error): Promise<undefined> =>
    sendRawWrite({ signal: interruption.signal } as Context, () => Promise.reject(error));
  const invalid = new InvalidArgumentError('key', 'must not be empty');
  await expect(failing(invalid)).rejects.toBe(invalid);
  await expect(failing(new Error('reset'))).rejects.toMatchObject({ kind: 'undetermined', message: 'reset' });
  interruption.abort(new Error('interrupted'));
  await expect(failing(new Error('reset'))).rejects.toBe(interruption.signal.reason);
});
