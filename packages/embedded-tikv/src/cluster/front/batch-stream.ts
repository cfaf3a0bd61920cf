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

/** Replies in one frame (`raft.server` calls it the response batch). */
const maxReplies = 128;
/** Keys and values in one frame, about: what is more waits for its turn, so that other connections get theirs. */
const maxFrameBytes = 1024 * 1024;
const feedbackIntervalMs = 1000;

const emptyTag = 255;
const healthCommand: AnyCommand = commands.GetHealthFeedback;

const byTag: (ServedCommand | undefined)[] = [];
for (const served of servedCommands) {
  if (served.batch !== undefined) byTag[served.batch] = served;
}

/**
 * One BatchCommands stream: runs each entry on its own and packs what is answered in one turn of the loop into frames. Answers that
 * are large together leave frame by frame, each when the connection has taken the one before.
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
  /** What was asked for by name: the frame has it too, whatever the time, and client-go looks for it only there. */
  #askedFeedback: kvrpcpb.HealthFeedback | undefined;

  /** @param isReached Where another store passes the stream on: whether it still can. */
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
    served.handle(this.#store, request, (response) => this.#answer(id, served, response));
  }

  #runFaulty(id: BatchId, served: ServedCommand, request: object): void {
    const { storeId } = this.#store;
    const before = this.#faults.take(served.path, storeId, 'request');
    if (before?.action === 'drop') return;
    if (before?.action === 'error') return this.#end(faultStatus(before));
    // What has arrived is carried out, whether or not somebody still waits for the answer.
    const run = (): void => {
      if (before?.action === 'duplicate') served.handle(this.#store, request, () => undefined);
      served.handle(this.#store, request, (response) => {
        const after = this.#faults.take(served.path, storeId, 'reply');
        if (after?.action === 'drop') return;
        if (after?.action === 'error') return this.#end(faultStatus(after));
        const answer = (): void => this.#answer(id, served, response);
        if (after?.action === 'delay') this.#later(after.delayMs ?? 0, answer);
        else answer();
        if (after?.action === 'duplicate') answer();
      });
    };
    if (before?.action === 'delay') this.#later(before.delayMs ?? 0, run);
    else run();
  }

  #later(ms: number, act: () => void): void {
    this.#store.clock.setTimer(ms, act).unref();
  }

  /** TiKV answers an entry that it does not know with an empty one. KvGC fails inside TiKV, which then sends nothing. */
  #replyUnserved(id: BatchId, tag: number, body: Uint8Array): void {
    if (tag === commands.KvGC.batch) return;
    const empty = tag === emptyTag ? tikvpb.BatchCommandsEmptyRequest.decode(body) : undefined;
    const cmd: tikvpb.BatchCommandsResponse_Response['cmd'] =
      empty === undefined ? undefined : { $case: 'Empty', Empty: { testId: empty.testId } };
    const frame = tikvpb.BatchCommandsResponse.fromPartial({ responses: [{ cmd }], requestIds: [BigInt(id)] });
    this.#stream.send(tikvpb.BatchCommandsResponse.encode(frame).finish());
  }

  #answer(id: BatchId, served: ServedCommand, response: object): void {
    if (this.#closed) return;
    if (served.command === healthCommand) {
      this.#askedFeedback = (response as kvrpcpb.GetHealthFeedbackResponse).healthFeedback;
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

  /** What is left before the stream ends. */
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
    const most = Math.min(this.#ready.length, maxReplies);
    if (most === 1) return 1;
    let bytes = 0;
    for (let count = 0; count < most; count += 1) {
      bytes += payloadBytes(this.#ready[count]!.response);
      if (bytes > maxFrameBytes) return Math.max(count, 1);
    }
    return most;
  }

  #dueFeedback(): tikvpb.BatchCommandsResponse['healthFeedback'] {
    if (!this.#store.options.release.attachesHealthFeedback) return undefined;
    const now = this.#store.clock.monotonic();
    const asked = this.#askedFeedback;
    if (asked === undefined && now - this.#feedbackAt < feedbackIntervalMs) return undefined;
    this.#askedFeedback = undefined;
    this.#feedbackAt = now;
    return asked ?? this.#store.healthFeedback();
  }

  #end(status: Status): void {
    if (this.#closed) return;
    this.#flushAll();
    this.#closed = true;
    this.#stream.end(status);
  }
}
