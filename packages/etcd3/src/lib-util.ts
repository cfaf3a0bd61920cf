// The module `etcd3/lib/util` of the tarball: the functions that programs import from it.
import type { EventEmitter } from 'node:events';
import { systemClock } from '@tikv-client/runtime';
import { Range } from './kv/range.js';

export { toBuffer } from './rpc/fields.js';

/** The range end that selects all keys from the start on. */
export const zeroKey: Buffer = Buffer.alloc(1);
/** The range end that selects one key. */
export const emptyKey: Buffer = Buffer.alloc(0);

/** Returns the range end that selects the keys with a prefix. */
export function endRangeForPrefix(prefix: Buffer): Buffer {
  return Range.prefix(prefix).end;
}

/** Resolves after `ms` milliseconds. */
export function delay(ms: number): Promise<void> {
  return systemClock.sleep(ms);
}

/** Resolves with the argument of whichever of the events comes first, or rejects with it if that is `error`. */
export function onceEvent<Value = ReturnType<JSON['parse']>>(
  emitter: EventEmitter,
  ...events: string[]
): Promise<Value> {
  return new Promise((resolve, reject) => {
    const listeners = events.map((event) => ({
      event,
      listener: (value: Value): void => {
        for (const other of listeners) emitter.off(other.event, other.listener);
        (event === 'error' ? reject : resolve)(value);
      },
    }));
    for (const { event, listener } of listeners) emitter.on(event, listener);
  });
}
