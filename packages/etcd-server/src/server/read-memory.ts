import type { Awaitable } from '@tikv-client/engine';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { ReadMeter } from '../store/mvcc/read-meter.js';
import type { ServedStore } from '../store/served-store.js';
import type { NextTurn } from '../store/work-in-turns.js';
import type { CallContext } from './call-context.js';
import { LongReads } from './long-reads.js';
import { spareHeap } from './memory-budget.js';
import type { MemoryLimits } from './memory-budget.js';
import type { ReadTurns } from './read-turns.js';

type ReadLimits = MemoryLimits & { readonly maxReadBytes: number };

/** The most memory that the reads outside the queue of long reads may hold together. */
const maxSharedBytes = 128 * 1024 * 1024;

/** A read up to this size never waits for memory. It takes about as much as its call does anyway. */
const smallReadBytes = 64 * 1024;

/** Ends an attempt for which the shared memory has no room. */
class NoRoom extends Error {}

/** What one read gets from `ReadMemory`. */
interface ReadScope extends ReadMeter {
  /** Yields to the event loop. From its first yield, the read queues behind other long reads. */
  readonly nextTurn: NextTurn;
}

/**
 * Bounds the memory of reads, from their first key until their response is encoded. The read at the head of the queue
 * of long reads may take up to the limit of one read. All others share a pool. A read that does not fit there drops what
 * it has found, joins the queue and starts over, so no read waits for memory while it holds some.
 */
export class ReadMemory {
  readonly #limits: ReadLimits;
  readonly #store: Pick<ServedStore, 'memory'>;
  readonly #turns: Pick<ReadTurns, 'next'>;
  readonly #longReads = new LongReads();
  #freeBytes: number;

  constructor(limits: ReadLimits, store: Pick<ServedStore, 'memory'>, turns: Pick<ReadTurns, 'next'>) {
    this.#limits = limits;
    this.#store = store;
    this.#turns = turns;
    this.#freeBytes = Math.min(maxSharedBytes, limits.heapLimitBytes / 16, limits.memoryLimitBytes / 16);
  }

  /** Checks the size of one request. @throws StatusError INVALID_ARGUMENT */
  check(heapBytes: number, recordBytes: number): void {
    const { maxReadBytes } = this.#limits;
    if (recordBytes > maxReadBytes) {
      throw tooLarge(`its keys and values need more than ${maxReadBytes} bytes (--max-read-bytes); read them in pages`);
    }
    if (heapBytes > smallReadBytes && heapBytes > spareHeap(this.#limits, this.#store.memory)) {
      throw tooLarge('its keys need more heap than is free (--max-old-space-size); split it into smaller ranges');
    }
  }

  /** Runs a read, which must have no effects: it is called again if its first attempt finds no room. */
  run<Result>(call: CallContext, read: (scope: ReadScope) => Awaitable<Result>): Promise<Result> {
    return this.#attempt(call, read, false);
  }

  async #attempt<Result>(
    call: CallContext,
    read: (scope: ReadScope) => Awaitable<Result>,
    isLong: boolean,
  ): Promise<Result> {
    let [heapBytes, recordBytes, sharedBytes] = [0, 0, 0];
    let entering: Promise<void> | undefined;
    let leave: (() => void) | undefined;
    let isOver = false;
    const share = (bytes: number): void => {
      if (bytes - sharedBytes > this.#freeBytes) throw new NoRoom();
      this.#freeBytes -= bytes - sharedBytes;
      sharedBytes = bytes;
    };
    const enter = async (): Promise<void> => {
      await (entering ??= this.#longReads.enter().then((entered) => {
        leave = entered;
        share(0);
      }));
      // A cancelled call must not delay the reads behind it.
      call.signal.throwIfAborted();
    };
    const scope: ReadScope = {
      nextTurn: () => enter().then(() => this.#turns.next()),
      charge: (heap, records) => {
        heapBytes += heap;
        recordBytes += records;
        this.check(heapBytes, recordBytes);
        const bytes = heapBytes + recordBytes;
        if (leave === undefined && !isOver) share(bytes > smallReadBytes ? bytes : 0);
      },
      reset: () => scope.charge(-heapBytes, -recordBytes),
    };
    try {
      if (isLong) await enter();
      return await read(scope);
    } catch (error) {
      if (!(error instanceof NoRoom)) throw error;
    } finally {
      isOver = true;
      share(0);
      void entering?.then(() => leave!());
    }
    return this.#attempt(call, read, true);
  }
}

function tooLarge(problem: string): StatusError {
  return new StatusError(StatusCode.INVALID_ARGUMENT, `etcdserver: request is too large: ${problem}`);
}
