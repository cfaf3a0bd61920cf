import { ConnectionError, ErrorCode } from '../frames/connection-error.js';
import { FrameReader } from '../frames/frame-reader.js';
import { FrameFlag, FrameType, preface, readUint31, readUint32, writeUint32 } from '../frames/frame.js';
import { FrameBudget } from './frame-budget.js';
import { HeaderAssembly } from './header-assembly.js';
import { withoutPadding } from './padding.js';
import { ReceiveWindows } from './receive-windows.js';
import { Sender } from './sender.js';
import { readSettings, writeSettings } from './settings.js';
import type { Stream } from './stream.js';
import { Streams, largestStreamId } from './streams.js';

/** Options of a `Connection`. */
export interface ConnectionOptions {
  /** Whether this is the server's side of the connection. */
  readonly isServer: boolean;
  /** The connection's flow-control window, and the maximum window of a stream, in bytes. */
  readonly windowBytes: number;
  /** The maximum memory for incomplete messages across all streams, in bytes. */
  readonly keptBytes: number;
  /** The maximum number of streams that the peer may have open. */
  readonly maxConcurrentStreams: number;
  /** The maximum size of a header list in bytes, as RFC 7541 counts it. */
  readonly maxHeaderListBytes: number;
  /** The ID of the first stream. Tests set it high to exhaust the IDs. @default 1 */
  readonly firstStreamId?: number | undefined;
  /** The current time in milliseconds, on the scale that `receive` uses. */
  readonly now: number;
}

/** The callbacks of a `Connection`. */
export interface ConnectionEvents {
  /** Called when there are bytes to send. It is not called again until `sender.take` has collected them. */
  onOutput(): void;
  /**
   * Called when the ack of a BDP (bandwidth-delay product) ping has been deferred. Call `answerOwedPing` within about a
   * second. Without this callback, all pings are acknowledged immediately.
   */
  onPingOwed?(): void;
  /**
   * Called for each SETTINGS frame of the peer. The first completes the handshake, and later ones may allow more
   * streams.
   */
  onSettings(): void;
  /** Creates the object for a stream that the peer opens. Called only on servers. */
  accept(): Stream;
  /** Called when the peer sends GOAWAY. The streams that it has not processed are reset right afterwards. */
  onGoaway(code: number, text: string): void;
  /**
   * Called when a protocol error of the peer ends the connection. The pending output contains the GOAWAY. All streams
   * are reset right afterwards.
   */
  onError(error: ConnectionError): void;
  /** Called when a stream has closed, for any reason. */
  onStreamOver(stream: Stream): void;
}

/** The protocol's default frame size. DATA is not buffered, so larger frames would gain nothing. */
const maxFrameBytes = 16_384;
/** The initial receive window of a stream. It grows with use. */
const firstStreamWindowBytes = 256 * 1024;
/** The limit of concurrent streams until the server's SETTINGS announce the real one. */
const streamsBeforeSettings = 100;
/**
 * DATA frames shorter than this cost a token of the `FrameBudget`, which limits floods of tiny frames. A stream's last
 * frame is free, and complete messages earn tokens back.
 */
const shortBytes = 256;
/**
 * A stream that the client resets within this many milliseconds of opening it counts towards the limit on rapid resets.
 */
const rapidMs = 100;

/**
 * One side of an HTTP/2 connection (RFC 9113), as a synchronous state machine without sockets or timers. Pass incoming
 * bytes to `receive`, and collect outgoing bytes from `sender`.
 */
export class Connection extends FrameReader {
  /** The sending side of the connection. */
  readonly sender: Sender;
  readonly #isServer: boolean;
  readonly #events: ConnectionEvents;
  readonly #streams: Streams;
  readonly #headers: HeaderAssembly;
  readonly #windows: ReceiveWindows;
  readonly #frames: FrameBudget;
  readonly #resets: FrameBudget;
  readonly #pings: (() => void)[] = [];
  #now: number;
  #bytesReceived = 0;
  /** The bytes received so far of the current DATA frame. */
  #frameBytes = 0;
  #prefaceSeen: number;
  #hasSettings = false;
  #isAcknowledged = false;
  #isGoing = false;
  #peerStreams = streamsBeforeSettings;

  constructor(options: ConnectionOptions, events: ConnectionEvents) {
    super(maxFrameBytes);
    const { isServer, now, windowBytes, keptBytes, maxHeaderListBytes, maxConcurrentStreams } = options;
    this.#isServer = isServer;
    this.#events = events;
    this.#now = now;
    this.#prefaceSeen = isServer ? 0 : preface.length;
    this.#frames = new FrameBudget(4000, 2000, now);
    this.#resets = new FrameBudget(2000, 500, now);
    this.#headers = new HeaderAssembly(maxHeaderListBytes, maxFrameBytes, (streamId, block, isEnd) =>
      this.#streams.onHeaders(streamId, block, isEnd, this.#now),
    );
    this.sender = new Sender({
      onOutput: () => events.onOutput(),
      onSentEnd: (stream) => this.#onSentEnd(stream),
    });
    const streamWindowBytes = Math.min(windowBytes, firstStreamWindowBytes);
    this.#windows = new ReceiveWindows({ windowBytes, streamWindowBytes, keptBytes }, (id, bytes) =>
      this.sender.numberFrame(FrameType.WINDOW_UPDATE, id, bytes),
    );
    this.#streams = new Streams(
      {
        isServer,
        maxConcurrentStreams,
        firstStreamId: options.firstStreamId ?? 1,
        accept: () => events.accept(),
        onOver: (stream) => events.onStreamOver(stream),
        onWaste: () => this.#spendFrame(),
      },
      this.sender,
      this.#windows,
    );
    if (!isServer) this.sender.raw(preface);
    const settings = writeSettings({ isServer, maxConcurrentStreams, maxHeaderListBytes, streamWindowBytes });
    const at = this.sender.frame(FrameType.SETTINGS, 0, 0, settings.length);
    settings.copy(this.sender.bytes, at);
    this.#windows.begin();
  }

  /** The number of open streams. */
  get streamCount(): number {
    return this.#streams.size;
  }

  /** The number of bytes received so far. */
  get bytesReceived(): number {
    return this.#bytesReceived;
  }

  /**
   * Whether the connection accepts no new streams, after a GOAWAY or because the IDs are exhausted. Open streams
   * continue.
   */
  get isGoing(): boolean {
    return this.#isGoing || this.stopped || !this.#streams.hasIds;
  }

  /** Whether another stream may be opened now. */
  get hasRoom(): boolean {
    return this.#streams.size < this.#peerStreams && !this.isGoing;
  }

  /**
   * Processes incoming bytes, which may be split anywhere. `now` is in milliseconds. Throws only errors from stream
   * callbacks.
   */
  receive(chunk: Buffer, now: number): void {
    if (this.stopped) return;
    this.#now = now;
    this.#bytesReceived += chunk.length;
    // Each DATA frame that was sent justifies up to two window updates and a ping from the peer.
    this.#frames.earn(this.sender.takeDataFrames() * 3);
    try {
      this.readFrames(chunk, this.#prefaceSeen < preface.length ? this.#readPreface(chunk) : 0);
    } catch (error) {
      if (!(error instanceof ConnectionError)) throw error;
      this.#fail(error);
    }
  }

  /** Opens a local stream. `hasRoom` must be true, and the stream's headers must be sent immediately afterwards. */
  open(stream: Stream): void {
    this.#streams.open(stream, this.#now);
  }

  /** Resets a stream with an `ErrorCode`. The stream receives no further callbacks. */
  reset(stream: Stream, code: number): void {
    this.#streams.reset(stream, code);
  }

  /**
   * Accounts for `change` more, or fewer, buffered bytes of an incomplete message. Returns false if that exceeds
   * `keptBytes`, in which case the stream must be reset.
   */
  keep(stream: Stream, change: number): boolean {
    return this.#windows.keep(stream, change);
  }

  /** Applies backpressure: the stream's receive window is not replenished until `release`. */
  hold(stream: Stream): void {
    this.#windows.hold(stream);
  }

  /** Resumes replenishing the stream's receive window after `hold`. */
  release(stream: Stream): void {
    this.#windows.release(stream);
  }

  /** Credits the peer for a complete message, in the budget that limits control and empty frames. */
  earn(): void {
    this.#frames.earn(4);
  }

  /** Sends a PING, and calls `onAnswer` when it is acknowledged. */
  ping(onAnswer: () => void): void {
    this.#pings.push(onAnswer);
    const at = this.sender.frame(FrameType.PING, 0, 0, 8);
    this.sender.bytes.fill(0, at, at + 8);
  }

  /** Sends the deferred ping ack that `onPingOwed` announced, unless it has already been sent. */
  answerOwedPing(): void {
    if (!this.stopped) this.sender.answerOwedPing();
  }

  /**
   * Starts a graceful shutdown with two GOAWAY frames (RFC 9113, section 6.8). Streams that the client opened before it
   * saw the first are served. `onDrained` is called after the second.
   */
  drain(onDrained: () => void): void {
    if (this.#isGoing || this.stopped) return;
    this.#isGoing = true;
    this.#goaway(largestStreamId, ErrorCode.NO_ERROR, '');
    pendingDrains.set(this, () => {
      pendingDrains.delete(this);
      this.#streams.refusedAbove = this.#streams.lastPeerId;
      this.#goaway(this.#streams.lastPeerId, ErrorCode.NO_ERROR, '');
      onDrained();
    });
    this.ping(() => finishDrain(this));
  }

  /** Stops the connection immediately and resets all streams. */
  abandon(reason: string): void {
    this.stopped = true;
    this.#streams.abandon(reason);
  }

  #fail(error: ConnectionError): void {
    if (this.stopped) return;
    // Discard the unsent output. Its calls are reported as refused, and are retried on another connection.
    if (!this.#isServer) this.sender.discard();
    this.#goaway(this.#streams.lastPeerId, error.code, error.message);
    this.stopped = true;
    this.#events.onError(error);
    this.#streams.abandon(error.message);
  }

  #readPreface(chunk: Buffer): number {
    let at = 0;
    while (at < chunk.length && this.#prefaceSeen < preface.length) {
      if (chunk[at] !== preface[this.#prefaceSeen]) throw protocolError('missing HTTP/2 preface');
      at += 1;
      this.#prefaceSeen += 1;
    }
    return at;
  }

  #onSentEnd(stream: Stream): void {
    // Each completed call allows one more rapid reset.
    this.#resets.earn(1);
    this.#streams.onSentEnd(stream);
  }

  #goaway(lastStreamId: number, code: number, text: string): void {
    const reason = Buffer.from(text.slice(0, 256));
    const at = this.sender.frame(FrameType.GOAWAY, 0, 0, 8 + reason.length);
    writeUint32(this.sender.bytes, at, lastStreamId);
    writeUint32(this.sender.bytes, at + 4, code);
    reason.copy(this.sender.bytes, at + 8);
  }

  #spendFrame(): void {
    if (!this.#frames.spend(this.#now)) throw calmDown('too many control or empty frames');
  }

  #checkOrder(type: number, streamId: number): void {
    const open = this.#headers.streamId;
    if (open !== 0 && (type !== FrameType.CONTINUATION || streamId !== open)) {
      throw protocolError('a header block was interrupted');
    }
    if (!this.#hasSettings && type !== FrameType.SETTINGS) throw protocolError('the first frame is not SETTINGS');
  }

  /** Handles the next piece of an unpadded DATA frame. `left` bytes of the frame are still to come. */
  protected onData(flags: number, streamId: number, bytes: Buffer, start: number, end: number, left: number): void {
    if (this.#headers.streamId !== 0 || !this.#hasSettings) this.#checkOrder(FrameType.DATA, streamId);
    const isEnd = left === 0 && (flags & FrameFlag.END_STREAM) !== 0;
    this.#frameBytes += end - start;
    // Meter whole frames, because the peer does not control how TCP splits them.
    if (left === 0) this.#meterData(this.#frameBytes, isEnd);
    this.#onBody(streamId, bytes, start, end, end - start, isEnd);
  }

  #meterData(length: number, isEnd: boolean): void {
    this.#frameBytes = 0;
    if (length >= shortBytes) this.#frames.earn(1);
    else if (!isEnd) this.#spendFrame();
  }

  #onBody(streamId: number, bytes: Buffer, start: number, end: number, counted: number, isEnd: boolean): void {
    if (!this.#windows.receive(counted)) {
      throw new ConnectionError(ErrorCode.FLOW_CONTROL_ERROR, "DATA exceeds the connection's flow-control window");
    }
    this.#streams.onData(streamId, bytes, start, end, counted, isEnd);
  }

  /** Handles a complete frame, whose payload is `bytes` from `start` to `end`. */
  protected onFrame(type: number, flags: number, streamId: number, bytes: Buffer, start: number, end: number): void {
    if (this.#headers.streamId !== 0 || !this.#hasSettings) this.#checkOrder(type, streamId);
    switch (type) {
      case FrameType.DATA: {
        const bodyEnd = withoutPadding(bytes, start, end);
        const isEnd = (flags & FrameFlag.END_STREAM) !== 0;
        this.#meterData(bodyEnd - start, isEnd);
        this.#onBody(streamId, bytes, start + 1, bodyEnd, end - start, isEnd);
        break;
      }
      case FrameType.HEADERS:
        this.#headers.onHeaders(flags, streamId, bytes, start, end);
        break;
      case FrameType.PRIORITY:
        checkLength(end - start === 5, 'PRIORITY');
        if (streamId === 0 || readUint31(bytes, start) === streamId)
          throw protocolError('PRIORITY for stream 0, or for a stream that depends on itself');
        this.#spendFrame();
        break;
      case FrameType.RST_STREAM:
        checkLength(end - start === 4, 'RST_STREAM');
        this.#onReset(streamId, readUint32(bytes, start));
        break;
      case FrameType.SETTINGS:
        checkConnection(streamId, 'SETTINGS');
        if ((flags & FrameFlag.ACK) !== 0) this.#onAcknowledged(end - start);
        else this.#onSettings(bytes, start, end);
        break;
      case FrameType.PUSH_PROMISE:
        throw protocolError('PUSH_PROMISE received, but push is disabled');
      case FrameType.PING:
        checkConnection(streamId, 'PING');
        checkLength(end - start === 8, 'PING');
        this.#onPing(flags, bytes, start, end);
        break;
      case FrameType.GOAWAY:
        checkConnection(streamId, 'GOAWAY');
        checkLength(end - start >= 8, 'GOAWAY');
        this.#onGoaway(bytes, start, end);
        break;
      case FrameType.WINDOW_UPDATE:
        checkLength(end - start === 4, 'WINDOW_UPDATE');
        this.#spendFrame();
        this.#onWindowUpdate(streamId, readUint31(bytes, start));
        break;
      case FrameType.CONTINUATION:
        this.#spendFrame();
        this.#headers.onContinuation(flags, bytes, start, end);
        break;
      default:
        // Unknown frame types are extensions, and must be ignored.
        this.#spendFrame();
    }
  }

  #onReset(streamId: number, code: number): void {
    const openedAt = this.#streams.openedAt(streamId);
    const isRapid = openedAt === undefined || this.#now - openedAt < rapidMs;
    if (this.#isServer && isRapid && !this.#resets.spend(this.#now)) throw calmDown('too many streams reset');
    this.#streams.onReset(streamId, code);
  }

  #onAcknowledged(length: number): void {
    checkLength(length === 0, 'SETTINGS acknowledgement');
    if (this.#isAcknowledged) this.#spendFrame();
    else this.#windows.acknowledged(this.#streams.all());
    this.#isAcknowledged = true;
  }

  #onSettings(bytes: Buffer, start: number, end: number): void {
    if (this.#hasSettings) this.#spendFrame();
    const settings = readSettings(bytes, start, end, !this.#isServer);
    if (settings.headerTableBytes !== undefined) this.sender.limitHeaderTable(settings.headerTableBytes);
    if (settings.maxFrameBytes !== undefined) this.sender.limitFrames(settings.maxFrameBytes);
    this.#peerStreams = settings.maxConcurrentStreams ?? (this.#hasSettings ? this.#peerStreams : Infinity);
    // The ack must precede any frame that relies on the new settings.
    this.sender.frame(FrameType.SETTINGS, FrameFlag.ACK, 0, 0);
    if (settings.streamWindowBytes !== undefined) {
      const isLegal = this.sender.resizeStreamWindows(settings.streamWindowBytes, this.#streams.all());
      if (!isLegal) throw new ConnectionError(ErrorCode.FLOW_CONTROL_ERROR, 'flow-control window exceeds 2^31 - 1');
    }
    this.#hasSettings = true;
    this.#events.onSettings();
  }

  #onPing(flags: number, bytes: Buffer, start: number, end: number): void {
    const onAck = (flags & FrameFlag.ACK) === 0 ? undefined : this.#pings.shift();
    if (onAck !== undefined) {
      onAck();
      return;
    }
    this.#spendFrame();
    if ((flags & FrameFlag.ACK) !== 0) return;
    if (this.#events.onPingOwed !== undefined && this.sender.owePing(bytes, start)) {
      this.#events.onPingOwed();
      return;
    }
    // Some peers expect acks in the order of their pings.
    this.sender.answerOwedPing();
    const at = this.sender.frame(FrameType.PING, FrameFlag.ACK, 0, 8);
    bytes.copy(this.sender.bytes, at, start, end);
  }

  #onGoaway(bytes: Buffer, start: number, end: number): void {
    this.#spendFrame();
    this.#isGoing = true;
    this.#events.onGoaway(readUint32(bytes, start + 4), bytes.toString('utf8', start + 8, end));
    if (!this.#isServer) this.#streams.onGoaway(readUint31(bytes, start));
  }

  #onWindowUpdate(streamId: number, increment: number): void {
    if (streamId !== 0) {
      this.#streams.onWindowUpdate(streamId, increment);
      return;
    }
    if (increment === 0) throw protocolError('WINDOW_UPDATE with an increment of 0');
    if (this.sender.widen(increment)) return;
    throw new ConnectionError(ErrorCode.FLOW_CONTROL_ERROR, 'flow-control window exceeds 2^31 - 1');
  }
}

function checkLength(isRight: boolean, what: string): void {
  if (!isRight) throw new ConnectionError(ErrorCode.FRAME_SIZE_ERROR, `${what} has an invalid length`);
}

function checkConnection(streamId: number, what: string): void {
  if (streamId !== 0) throw protocolError(`${what} must be on stream 0`);
}

function protocolError(message: string): ConnectionError {
  return new ConnectionError(ErrorCode.PROTOCOL_ERROR, message);
}

function calmDown(message: string): ConnectionError {
  return new ConnectionError(ErrorCode.ENHANCE_YOUR_CALM, message);
}

/** The second step of each `drain` in progress. It is outside the class so that `finishDrain` is not public API. */
const pendingDrains = new WeakMap<Connection, () => void>();

/** Sends the final GOAWAY of a `drain` in progress, even if its ping is not acknowledged yet. */
export function finishDrain(connection: Connection): void {
  pendingDrains.get(connection)?.();
}
