import { commandByBatchTag, commandByPath, decodeBatchRequest, decodeBatchResponse } from '@tikv-client/kvproto';
import type { AnyCommand, BatchId } from '@tikv-client/kvproto';
import type { Clock, Random } from '@tikv-client/runtime';
import type { Handlers, Listener, Server, ServerOptions, StreamHandler, UnaryHandler } from '@tikv-client/transport';

/** The parameters of request duplication. */
export interface Duplication {
  /** The probability that a frame or unary request is duplicated, from 0 to 1. */
  readonly rate: number;
  /** The maximum delay of the duplicate. */
  readonly maxDelayMs: number;
}

/** Called for each request whose duplicate is about to be executed. */
export type OnDuplicate = (address: string, command: AnyCommand, request: object) => void;

interface Deps {
  readonly family: AnyCommand['family'];
  readonly clock: Clock;
  readonly random: Random;
  readonly onDuplicate: OnDuplicate;
  /** Requests that must arrive at most once, as they do over gRPC. Their frames are never duplicated. */
  readonly isExempt?: ((request: object) => boolean) | undefined;
}

const batchCommands = '/tikvpb.Tikv/BatchCommands';

/**
 * A listener whose stores receive the requests of one family twice, as a whole BatchCommands frame or unary request.
 * Both copies are executed, and for a frame the client receives both responses and uses the first.
 *
 * A request that got a region error is not duplicated afterwards. No client repeats a request that has a response, and
 * clients rely on such a request not being executed.
 */
export class DuplicatingListener implements Listener {
  /** The current duplication, or `undefined` for none. */
  duplication: Duplication | undefined;
  readonly #inner: Listener;
  readonly #deps: Deps;
  /** The number of pending duplicates. */
  #copies = 0;

  constructor(inner: Listener, deps: Deps) {
    this.#inner = inner;
    this.#deps = deps;
  }

  listen(handlers: Handlers, options: ServerOptions): Promise<Server> {
    const unary = Object.fromEntries(
      Object.entries(handlers.unary ?? {}).map(([path, handler]) => {
        const command = commandByPath(path);
        return [path, command?.family === this.#deps.family ? this.#unary(options.address, command, handler) : handler];
      }),
    );
    const stream = { ...handlers.stream };
    const batch = stream[batchCommands];
    if (batch !== undefined) stream[batchCommands] = this.#batch(options.address, batch);
    return this.#inner.listen({ ...handlers, unary, stream }, options);
  }

  #unary(address: string, command: AnyCommand, handler: UnaryHandler): UnaryHandler {
    return async (request, call) => {
      let isRefused = false;
      this.#maybeAgain(() => {
        if (isRefused || this.#isExempt(command, request)) return;
        this.#deps.onDuplicate(address, command, command.request.decode(request));
        // The duplicate's result is discarded.
        const carryOut = async (): Promise<unknown> => handler(request, call);
        carryOut().catch(() => undefined);
      });
      const response = await handler(request, call);
      isRefused = hasRegionError(command, response);
      return response;
    };
  }

  #batch(address: string, handler: StreamHandler): StreamHandler {
    return (stream, call) => {
      const refused = new Set<BatchId>();
      const noteRefusals = (message: Uint8Array): void => {
        if (this.#copies === 0) return;
        decodeBatchResponse(message, (id, tag, body) => {
          const command = commandByBatchTag(tag);
          if (command?.family === this.#deps.family && hasRegionError(command, body)) refused.add(id);
        });
      };
      const inner = handler(
        {
          send: (message) => {
            noteRefusals(message);
            return stream.send(message);
          },
          end: (status) => stream.end(status),
        },
        call,
      );
      let closed = false;
      return {
        onMessage: (message) => {
          this.#maybeAgain(() => {
            if (closed || isAnyOf(message, refused) || this.#hasExempt(message)) return;
            decodeBatchRequest(message, (_id, tag, body) => {
              const command = commandByBatchTag(tag);
              if (command?.family === this.#deps.family)
                this.#deps.onDuplicate(address, command, command.request.decode(body));
            });
            void inner.onMessage(message);
          });
          return inner.onMessage(message);
        },
        onHalfClose: () => inner.onHalfClose?.(),
        onDrain: () => inner.onDrain?.(),
        onClose: () => {
          closed = true;
          inner.onClose?.();
        },
      };
    };
  }

  #isExempt(command: AnyCommand | undefined, request: Uint8Array): boolean {
    return command !== undefined && this.#deps.isExempt?.(command.request.decode(request)) === true;
  }

  #hasExempt(frame: Uint8Array): boolean {
    let isFound = false;
    decodeBatchRequest(frame, (_id, tag, body) => (isFound ||= this.#isExempt(commandByBatchTag(tag), body)));
    return isFound;
  }

  #maybeAgain(again: () => void): void {
    const { duplication } = this;
    if (duplication === undefined) return;
    const { clock, random } = this.#deps;
    if (random.next() >= duplication.rate) return;
    const delayMs = random.next() * duplication.maxDelayMs;
    this.#copies += 1;
    clock.setTimer(delayMs, () => {
      this.#copies -= 1;
      again();
    });
  }
}

function hasRegionError(command: AnyCommand, response: Uint8Array): boolean {
  return (command.response.decode(response) as { readonly regionError?: object | undefined }).regionError !== undefined;
}

/** Whether a frame has a request with one of the ids. */
function isAnyOf(frame: Uint8Array, ids: ReadonlySet<BatchId>): boolean {
  let isFound = false;
  decodeBatchRequest(frame, (id) => (isFound ||= ids.has(id)));
  return isFound;
}
