import type { SyncEngineSnapshot } from '@tikv-client/engine';
import { cdcpb } from '@tikv-client/kvproto';
import { changeRow, scanChanges } from '@tikv-client/percolator/internal';
import type { Clock } from '@tikv-client/runtime';
import { feedErrors } from './feed-errors.js';
import { rowBytes } from './outbox.js';
import { scanRawChanges } from './raw-changes.js';
import type { Registration } from './registration.js';

/** `cdc.incremental-scan-concurrency`. */
const maxRunning = 6;
/** The size at which a scan starts a new event. */
const eventBytes = 32 * 1024;
/** Records examined between two event-loop iterations. */
const stepRecords = 1024;
/**
 * Time from the start of a scan to its snapshot, in ms. A change in between is sent twice: as a live row (a row that is
 * sent when its write is applied) and by the scan.
 */
const snapshotDelayMs = 2;
/** Time from the snapshot to the first row, in ms. Without it, no live row could overtake a short scan. */
const firstRowDelayMs = 3;

interface Scan {
  readonly registration: Registration;
  readonly takeSnapshot: () => SyncEngineSnapshot;
  snapshot?: SyncEngineSnapshot;
}

/** Runs the incremental scans of one store, a few at a time. A scan pauses while its stream has unsent events. */
export class IncrementalScans {
  readonly #clock: Clock;
  readonly #slowMs: () => number;
  readonly #waiting = new Set<Scan>();
  readonly #running = new Set<Scan>();

  /** @param slowMs The delay that a fault adds to all work of the store. */
  constructor(clock: Clock, slowMs: () => number) {
    this.#clock = clock;
    this.#slowMs = slowMs;
  }

  /** Scans that are running or waiting. */
  get pending(): number {
    return this.#waiting.size + this.#running.size;
  }

  /** Sends the changes in a snapshot and then the `INITIALIZED` row. The registration must already receive live rows. */
  add(registration: Registration, takeSnapshot: () => SyncEngineSnapshot): void {
    const scan = { registration, takeSnapshot };
    this.#waiting.add(scan);
    registration.onEnd(() => this.#finish(scan));
    this.#startNext();
  }

  #startNext(): void {
    const [scan] = this.#waiting;
    if (scan === undefined || this.#running.size >= maxRunning) return;
    this.#waiting.delete(scan);
    this.#running.add(scan);
    this.#after(snapshotDelayMs, () => {
      if (scan.registration.isEnded) return;
      scan.snapshot = scan.takeSnapshot();
      const steps = scanSteps(scan.registration, scan.snapshot);
      this.#after(firstRowDelayMs, () => this.#step(scan, steps));
    });
  }

  #after(ms: number, act: () => void): void {
    this.#clock.setTimer(ms + this.#slowMs(), act).unref();
  }

  #step(scan: Scan, steps: Iterator<void, void>): void {
    const { registration } = scan;
    if (registration.isEnded) return;
    try {
      if (steps.next().done === true) this.#finish(scan);
      else registration.outbox.whenEmpty(() => this.#step(scan, steps));
    } catch {
      // The region has raw data in the column families of transactions.
      registration.end(feedErrors.regionNotFound(registration.request.regionId));
    }
  }

  #finish(scan: Scan): void {
    if (!this.#waiting.delete(scan) && !this.#running.delete(scan)) return;
    scan.snapshot?.close();
    this.#startNext();
  }
}

/** Runs one scan. Yields after each event that it queues, and after each page of `stepRecords` records but the last. */
function* scanSteps(registration: Registration, snapshot: SyncEngineSnapshot): Generator<void, void> {
  const { request, filter, outbox } = registration;
  const { checkpointTs } = request;
  let rows: cdcpb.Event_Row[] = [];
  let bytes = 0;
  for (let start: Uint8Array | undefined; ;) {
    const page = registration.isRaw
      ? scanRawChanges(snapshot, start, checkpointTs, stepRecords)
      : scanChanges(snapshot, { start: start ?? filter.range.start, end: filter.range.end }, checkpointTs, stepRecords);
    for (const row of page.rows) {
      if (!filter.passesScanned(row)) continue;
      rows.push(row);
      bytes += rowBytes(row);
      if (bytes < eventBytes) continue;
      outbox.force(registration.rowsEvent(rows));
      rows = [];
      bytes = 0;
      yield;
    }
    start = page.next;
    if (start === undefined) break;
    yield;
  }
  outbox.force(registration.rowsEvent([...rows, changeRow({ type: cdcpb.Event_LogType.INITIALIZED })]));
  registration.isInitialized = true;
}
