import { systemClock } from '@tikv-client/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createHttp2Listener, createHttp2Transport, handOver } from '../src/index.js';

test.each([
  ['is sent without a copy', true],
  ['is copied unless it was handed over', false],
])('a large response %s', async (_title, isHandedOver) => {
  const response = Buffer.alloc(1_000_003, 'a pattern of 29 varying bytes').subarray(3);
  const server = await createHttp2Listener().listen(
    { unary: { '/a.Service/Call': () => (isHandedOver ? handOver(response) : response) } },
    { address: '127.0.0.1:0' },
  );
  onTestFinished(() => server.close());
  const channel = createHttp2Transport().open(server.address, { windowBytes: 65_535 });
  onTestFinished(() => channel.close());
  const allocate = vi.spyOn(Buffer, 'allocUnsafeSlow');
  onTestFinished(() => allocate.mockRestore());

  const deadline = systemClock.monotonic() + 30_000;
  const received = await new Promise<Uint8Array>((resolve, reject) => {
    channel.unary('/a.Service/Call', new Uint8Array(), { deadline }, (failure, bytes) =>
      failure ? reject(new Error(failure.message)) : resolve(bytes!),
    );
  });
  expect(response.equals(received)).toBe(true);
  // The copy has the five bytes of gRPC's prefix too.
  expect(allocate.mock.calls.some(([size]) => size === response.length + 5)).toBe(!isHandedOver);
});
