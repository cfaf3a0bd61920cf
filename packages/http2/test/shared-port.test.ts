import { expect, onTestFinished, test } from 'vitest';
import { createHttp2Listener } from '../src/index.js';

test('servers share a port if all set reusePort and Node supports it', async () => {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  const canShare = process.platform === 'linux' && (major > 23 || (major === 23 && minor >= 1));
  const listen = async (address: string, reusePort: boolean): Promise<string> => {
    const server = await createHttp2Listener().listen({}, { address, reusePort });
    onTestFinished(() => server.close());
    return server.address;
  };
  // Set `reusePort` only where it is supported, because Node rejects it on some platforms.
  const address = await listen('127.0.0.1:0', canShare);
  const second = await listen(address, canShare).catch(({ code }: NodeJS.ErrnoException) => code);
  expect(second).toBe(canShare ? address : 'EADDRINUSE');
  await expect(listen(address, false)).rejects.toMatchObject({ code: 'EADDRINUSE' });
});
