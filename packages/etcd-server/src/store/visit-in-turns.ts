import type { IterateOptions, PairVisitor } from '@tikv-client/engine';
import type { SpaceReader, StoreFamily } from './store-space.js';

/** A chunk ends once it has reached either limit. */
interface Chunk {
  readonly pairs: number;
  readonly bytes: number;
}

/** The work per event-loop iteration, which delays heartbeats and calls by only milliseconds. */
const defaultChunk: Chunk = { pairs: 2_000, bytes: 4 * 1024 * 1024 };

/**
 * Like `iterate`, but yields to the event loop between chunks. `reader` must be a snapshot, or have no concurrent
 * writer.
 */
export async function visitInTurns(
  reader: Pick<SpaceReader, 'iterate'>,
  options: IterateOptions & { readonly family: StoreFamily },
  nextTurn: () => Promise<void>,
  visit: PairVisitor,
  chunk: Chunk = defaultChunk,
): Promise<void> {
  let { start } = options;
  for (;;) {
    let [pairs, bytes] = [0, 0];
    let next: Uint8Array | undefined;
    await reader.iterate({ ...options, start }, (key, value) => {
      if (pairs >= chunk.pairs || bytes >= chunk.bytes) {
        next = key;
        return false;
      }
      pairs += 1;
      bytes += key.length + value.length;
      return visit(key, value);
    });
    if (next === undefined) return;
    start = next;
    await nextTurn();
  }
}
