import { randomFillSync } from 'node:crypto';
import type { Random } from '../random.js';

/**
 * The `Random` of the real system. `next` and `below` are fast and not suitable for secrets. `bytes` is
 * cryptographically secure.
 */
export const systemRandom: Random = Object.freeze({
  next: () => Math.random(),
  below: (bound: number) => Math.floor(Math.random() * bound),
  bytes: (length: number) => randomFillSync(new Uint8Array(length)),
});
