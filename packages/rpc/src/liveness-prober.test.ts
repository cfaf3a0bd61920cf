import { SimulatedClock } from '@tikv-client/runtime';
import { MemoryNetwork } from '@tikv-client/transport';
import type { Transport } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { LivenessProber } from './liveness-prober.js';

test('a probe whose channel could not be opened does not decide later probes', async () => {
  const clock = new SimulatedClock();
  const network = new MemoryNetwork({ clock });
  const unary = { '/grpc.health.v1.Health/Check': () => Uint8Array.of(0x08, 1) };
  await network.listen({ unary }, { address: 'store:1' });
  let opens = 0;
  const transport: Transport = {
    open(address, options) {
      if (opens++ === 0) throw new Error('certificates cannot be read');
      return network.open(address, options);
    },
  };
  const prober = new LivenessProber({ timeoutMs: 1000, channel: {}, transport, clock });
  expect(await clock.runUntil(prober.probe('store:1'))).toBe('unreachable');
  expect(await clock.runUntil(prober.probe('store:1'))).toBe('reachable');
});
