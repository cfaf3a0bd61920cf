// Makes `toEqual` quick for byte arrays, which Vitest compares element by element and then again as object properties.
// This is a separate module because the setup file runs for every test file, and the tester must be added once per
// process.
import { expect } from 'vitest';

/** Decides only when two arrays of one class hold the same bytes. Every other case is left to Vitest. */
function equalBytes(a: unknown, b: unknown): true | undefined {
  if (!(a instanceof Uint8Array && b instanceof Uint8Array) || a.constructor !== b.constructor) return undefined;
  return Buffer.compare(a, b) === 0 ? true : undefined;
}

expect.addEqualityTesters([equalBytes]);
