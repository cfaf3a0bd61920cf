import { commands, decodeBatchRequest, encodeBatchResponse, tikvpb } from '@tikv-client/kvproto';
import type { AnyCommand, BatchId, BatchResponseEntry, kvrpcpb } from '@tikv-client/kvproto';
import { StatusCode } from '@tikv-client/transport';
import type { ServerStream, ServerStreamHandlers, Status } from '@tikv-client/transport';
import type { FaultTable } from '../../faults/fault-table.js';
import { faultStatus } from '../../faults/faulty-listener.js';
import { isForOtherCluster, servedCommands } from '../../command/table.js';
import type { ServedCommand } from '../../command/table.js';
import type { Store } from '../../store/store.js';
import { payloadBytes } from './payload-bytes.js';

/** Maximum number of responses in one frame, that is, in one `BatchCommandsResponse` message (as in TiKV). */
const maxReplies = 128;
/** Approximate limit on key and value bytes per frame, so that large responses do not starve other connections. */
const maxFrameBytes = 1024 * 1024;
const feedbackIntervalMs = 1000;

const emptyTag = 255;
const healthCommand: AnyCommand = commands.GetHealthFeedback;

const byTag: (ServedCommand | undefined)[] = [];
for (const served of servedCommands) {
  if (served.batch !== undefined) byTag[served.batch] = served;
}

/**
 * One BatchCommands stream. Runs each command independently, and packs the responses of one event-loop iteration into
 * frames. If the responses need several frames, it stops sending while the stream signals backpressure.
 */
export class BatchStream implements ServerStreamHandlers {
  readonly #store: Store;
  readonly #faults: FaultTable;
  readonly #stream: ServerStream;
  readonly #isReached: (() => boolean) | undefined;
  readonly #visit = (id: BatchId, tag: number, body: Uint8Array): void => this.#receive(id, tag, body);
  #ready: BatchResponseEntry[] = [];
  #flushScheduled = false;
  #congested = false;
  #closed = false;
  #feedbackAt = -Infinity;
  /**
   * The health feedback of the latest GetHealthFeedback response. It is also put in the next frame's `health_feedback`
   * field, because client-go reads it only from there.
   */
  #requestedFeedback: kvrpcpb.HealthFeedback | undefined;

  /** @param isReached For a stream that another store forwards: whether that store can still reach this one. */
  constructor(store: Store, faults: FaultTable, stream: ServerStream, isReached?: () => boolean) {
    this.#store = store;
    this.#faults = faults;
    this.#stream = stream;
    this.#isReached = isReached;
  }

  onMessage(frame: Uint8Array): void {
    if (this.#isReached?.() === false) {
      return this.#end({ code: StatusCode.UNAVAILABLE, message: 'the store cannot be reached from here' });
    }
    try {
      decodeBatchRequest(frame, this.#visit);
    } catch (error) {
      this.#end({ code: StatusCode.INTERNAL, message: error instanceof Error ? error.message : 'malformed frame' });
    }
  }

  onDrain(): void {
    this.#congested = false;
    if (this.#ready.length > 0) this.#scheduleFlush();
  }

  onHalfClose(): void {
    this.#flushAll();
    if (!this.#closed) this.#stream.end();
    this.#closed = true;
  }

  onClose(): void {
    this.#closed = true;
    this.#ready = [];
  }

  #receive(id: BatchId, tag: number, body: Uint8Array): void {
    if (this.#closed) return;
    const served = byTag[tag];
    if (served?.isIn(this.#store.options.release) !== true) return this.#replyUnserved(id, tag, body);
    const request = served.command.request.decode(body);
    if (isForOtherCluster(this.#store, request)) {
      const message = 'the cluster id of the request does not match the TiKV cluster';
      return this.#end({ code: StatusCode.INVALID_ARGUMENT, message });
    }
    if (this.#faults.isEmpty) this.#run(id, served, request);
    else this.#runFaulty(id, served, request);
  }

  #run(id: BatchId, served: ServedCommand, request: object): void {
    served.handle(this.#store, request, (response) => this.#respond(id, served, response));
  }

  #runFaulty(id: BatchId, served: ServedCommand, request: object): void {
    const { storeId } = this.#store;
    const before = this.#faults.take(served.path, storeId, 'request');
    if (before?.action === 'drop') return;
    if (before?.action === 'error') return this.#end(faultStatus(before));
    // A request that has arrived is executed even if the client no longer waits for the response.
    const run = (): void => {
      if (before?.action === 'duplicate') served.handle(this.#store, request, () => undefined);
      served.handle(this.#store, request, (response) => {
        const after = this.#faults.take(served.path, storeId, 'reply');
        if (after?.action === 'drop') return;
        if (after?.action === 'error') return this.#end(faultStatus(after));
        const respond = (): void => this.#respond(id, served, response);
        if (after?.action === 'delay') this.#later(after.delayMs ?? 0, respond);
        else respond();
        if (after?.action === 'duplicate') respond();
      });
    };
    if (before?.action === 'delay') this.#later(before.delayMs ?? 0, run);
    else run();
  }

  #later(ms: number, act: () => void): void {
    this.#store.clock.setTimer(ms, act).unref();
  }

  /** TiKV sends an empty response for an unknown command. KvGC fails inside TiKV, which then sends nothing. */
  #replyUnserved(id: BatchId, tag: number, body: Uint8Array): void {
    if (tag === commands.KvGC.batch) return;
    const empty = tag === emptyTag ? tikvpb.BatchCommandsEmptyRequest.decode(body) : undefined;
    const cmd: tikvpb.BatchCommandsResponse_Response['cmd'] =
      empty === undefined ? undefined : { $case: 'Empty', Empty: { testId: empty.testId } };
    const frame = tikvpb.BatchCommandsResponse.fromPartial({ responses: [{ cmd }], requestIds: [BigInt(id)] });
    this.#stream.send(tikvpb.BatchCommandsResponse.encode(frame).finish());
  }

  #respond(id: BatchId, served: ServedCommand, response: object): void {
    if (this.#closed) return;
    if (served.command === healthCommand) {
      this.#requestedFeedback = (response as kvrpcpb.GetHealthFeedbackResponse).healthFeedback;
    }
    this.#ready.push({ id, command: served.command, response });
    this.#scheduleFlush();
  }

  #scheduleFlush(): void {
    if (this.#flushScheduled || this.#congested) return;
    this.#flushScheduled = true;
    this.#store.clock.nextTurn(() => {
      this.#flushScheduled = false;
      this.#flush();
    });
  }

  #flush(): void {
    while (!this.#closed && !this.#congested && this.#ready.length > 0) this.#sendFrame();
  }

  /** Sends all remaining responses, ignoring backpressure, before the stream closes. */
  #flushAll(): void {
    while (!this.#closed && this.#ready.length > 0) this.#sendFrame();
  }

  #sendFrame(): void {
    const count = this.#countForFrame();
    const entries = count === this.#ready.length ? this.#ready : this.#ready.slice(0, count);
    this.#ready = count === this.#ready.length ? [] : this.#ready.slice(count);
    const trailer = { transportLayerLoad: this.#store.transportLoad, healthFeedback: this.#dueFeedback() };
    this.#congested = !this.#stream.send(encodeBatchResponse(entries, trailer));
  }

  #countForFrame(): number {
    const maxCount = Math.min(this.#ready.length, maxReplies);
    if (maxCount === 1) return 1;
    let bytes = 0;
    for (let count = 0; count < maxCount; count += 1) {
      bytes += payloadBytes(this.#ready[count]!.response);
      if (bytes > maxFrameBytes) return Math.max(count, 1);
    }
    return maxCount;
  }

  #dueFeedback(): tikvpb.BatchCommandsResponse['healthFeedback'] {
    if (!this.#store.options.release.attachesHealthFeedback) return undefined;
    const now = this.#store.clock.monotonic();
    const requested = this.#requestedFeedback;
    if (requested === undefined && now - this.#feedbackAt < feedbackIntervalMs) return undefined;
    this.#requestedFeedback = undefined;
    this.#feedbackAt = now;
    return requested ?? this.#store.healthFeedback();
  }

  #end(status: Status): void {
    if (this.#closed) return;
    this.#flushAll();
    this.#closed = true;
    this.#stream.end(status);
  }
}
