import type { Random } from '@tikv-client/runtime';

/** Generates a key prefix that is unique to one run: a readable name followed by 64 random bits. */
export function randomPrefix(random: Random): Uint8Array {
  return Buffer.from(`harness-tikv-client/${Buffer.from(random.bytes(8)).toString('hex')}/`);
}
