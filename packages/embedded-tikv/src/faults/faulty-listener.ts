import { StatusCode, StatusError } from '@tikv-client/transport';
import type {
  Handlers,
  HttpHandler,
  Listener,
  Server,
  ServerCall,
  ServerOptions,
  ServerStream,
  Status,
  StreamHandler,
  UnaryHandler,
} from '@tikv-client/transport';
import type { CutOffGate } from './cut-off.js';
import { HeldMessages, resetStatus, untilHealed } from './cut-off.js';
import type { Fault, FaultTable } from './fault-table.js';

/** The fault settings of one port. */
export interface FaultGate extends CutOffGate {
  readonly faults: FaultTable;
  readonly storeId?: bigint | undefined;
  /** The delay added to every message, in ms. */
  readonly slowMs: () => number;
}

/** A listener whose handlers drop, delay, duplicate and fail messages according to the port's fault settings. */
export class FaultyListener implements Listener {
  readonly #inner: Listener;
  readonly #gate: FaultGate;

  constructor(inner: Listener, gate: FaultGate) {
    this.#inner = inner;
    this.#gate = gate;
  }

  listen(handlers: Handlers, options: ServerOptions): Promise<Server> {
    const unary: Record<string, UnaryHandler> = {};
    for (const [path, handler] of Object.entries(handlers.unary ?? {})) {
      unary[path] = (request, call) =>
        isQuiet(this.#gate) ? handler(request, call) : faultyUnary(this.#gate, handler, request, call);
    }
    const stream: Record<string, StreamHandler> = {};
    for (const [path, handler] of Object.entries(handlers.stream ?? {})) {
      stream[path] = (one, call) => faultyStream(this.#gate, handler, one, call);
    }
    const http = handlers.http === undefined ? undefined : cutOffHttp(this.#gate, handlers.http);
    return this.#inner.listen({ ...handlers, unary, stream, http }, options);
  }
}

/** The gRPC status of a call that an `error` fault hits. */
export function faultStatus({ code = StatusCode.UNAVAILABLE }: Fault): Status {
  return { code, message: 'injected fault' };
}

function isQuiet(gate: FaultGate): boolean {
  return gate.faults.isEmpty && !gate.isCutOff() && gate.slowMs() === 0;
}

function cutOffHttp(gate: FaultGate, handler: HttpHandler): HttpHandler {
  return async (request) => {
    if (gate.isCutOff()) await untilHealed(gate, request.signal);
    return handler(request);
  };
}

async function faultyUnary(
  gate: FaultGate,
  handler: UnaryHandler,
  request: Uint8Array,
  call: ServerCall,
): Promise<Uint8Array> {
  if (gate.isCutOff()) await untilHealed(gate, call.signal);
  const slowMs = gate.slowMs();
  if (slowMs > 0) await gate.clock.sleep(slowMs, call.signal);
  const before = gate.faults.take(call.path, gate.storeId, 'request');
  if (before !== undefined) {
    await applyFault(before, gate, call.signal);
    if (before.action === 'duplicate') await Promise.resolve(handler(request, call)).catch(() => undefined);
  }
  const reply = await handler(request, call);
  const after = gate.faults.take(call.path, gate.storeId, 'reply');
  if (after !== undefined) await applyFault(after, gate, call.signal);
  if (gate.isCutOff()) await untilHealed(gate, call.signal);
  return reply;
}

async function applyFault(fault: Fault, gate: FaultGate, signal: AbortSignal): Promise<void> {
  if (fault.action === 'error') {
    const { code, message } = faultStatus(fault);
    throw new StatusError(code, message);
  }
  if (fault.action === 'drop') await never(signal);
  if (fault.action === 'delay') await gate.clock.sleep(fault.delayMs ?? 0, signal);
}

function never(signal: AbortSignal): Promise<never> {
  return new Promise((_resolve, reject) => {
    const onAbort = (): void => reject(new StatusError(StatusCode.CANCELLED, 'the call has ended'));
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { once: true });
  });
}

function faultyStream(
  gate: FaultGate,
  handler: StreamHandler,
  stream: ServerStream,
  call: ServerCall,
): ReturnType<StreamHandler> {
  let ended = false;
  const end = (status: Status | undefined): void => {
    ended = true;
    stream.end(status);
  };
  const partition = new HeldMessages(gate, () => end(resetStatus));
  const later = (ms: number, act: () => void): void => {
    gate.clock
      .setTimer(ms, () => {
        if (!ended) act();
      })
      .unref();
  };
  /** Applies faults to one message in one direction. `act` delivers it. */
  const pass = (on: Fault['on'], slowMs: number, act: () => void): void => {
    const fault = gate.faults.take(call.path, gate.storeId, on);
    if (fault?.action === 'drop') return;
    if (fault?.action === 'error') return end(faultStatus(fault));
    const delay = slowMs + (fault?.action === 'delay' ? (fault.delayMs ?? 0) : 0);
    if (delay > 0) later(delay, act);
    else act();
    if (fault?.action === 'duplicate') {
      if (delay > 0) later(delay, act);
      else act();
    }
  };
  const outer: ServerStream = {
    send(message) {
      if (isQuiet(gate) && !partition.isHolding) return stream.send(message);
      partition.through(() => pass('reply', 0, () => void stream.send(message)));
      return true;
    },
    end(status) {
      partition.through(() => end(status));
    },
  };
  const inner = handler(outer, call);
  return {
    ...(inner.onDrain === undefined ? {} : { onDrain: () => inner.onDrain?.() }),
    onHalfClose() {
      partition.through(() => inner.onHalfClose?.());
    },
    onMessage(message) {
      if (isQuiet(gate) && !partition.isHolding) return inner.onMessage(message);
      partition.through(() => pass('request', gate.slowMs(), () => void inner.onMessage(message)));
      return undefined;
    },
    onClose() {
      ended = true;
      partition.drop();
      inner.onClose?.();
    },
  };
}
