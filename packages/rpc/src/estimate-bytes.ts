import type { AnyCommand } from '@tikv-client/kvproto';

/** Assumed size of a request without large fields, including its context. */
const small = 128;

/**
 * Estimates a request's encoded size. That is accurate enough to size BatchCommands messages, and far cheaper than
 * encoding twice. Only writes are inspected: reads carry only keys, whose size is limited when they are batched by
 * region.
 */
export function estimateBytes(command: Pick<AnyCommand, 'access'>, request: object): number {
  return command.access === 'write' ? small + bytesIn(request, 3) : small;
}

function bytesIn(value: unknown, depth: number): number {
  if (typeof value !== 'object' || value === null) return 0;
  if (value instanceof Uint8Array) return value.length;
  if (depth === 0) return 0;
  let sum = 0;
  if (Array.isArray(value)) {
    for (const item of value) sum += bytesIn(item, depth - 1);
    return sum;
  }
  for (const field in value) {
    // Skip the context, which is small but deeply nested.
    if (field !== 'context') sum += bytesIn((value as Readonly<Record<string, unknown>>)[field], depth - 1);
  }
  return sum;
}
