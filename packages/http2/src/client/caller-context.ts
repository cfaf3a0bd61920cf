import { AsyncResource } from 'node:async_hooks';
import type { RpcOptions, StreamHandlers, UnaryDone } from './channel.js';

/**
 * The async context in which a call was started. Calls share a socket and timers, so an unbound callback would see the
 * `AsyncLocalStorage` values of the call that opened the connection. `AsyncResource.bind` is too slow to use per call.
 */
export class CallerContext extends AsyncResource {
  constructor() {
    super('GrpcCall');
  }

  bindOptions(options: RpcOptions): RpcOptions {
    const { onMetadata } = options;
    if (onMetadata === undefined) return options;
    return { ...options, onMetadata: (metadata) => this.runInAsyncScope(onMetadata, undefined, metadata) };
  }

  bindDone(done: UnaryDone): UnaryDone {
    return (failure, response) => this.runInAsyncScope(done, undefined, failure, response);
  }

  bindHandlers(handlers: StreamHandlers): StreamHandlers {
    return {
      onMessage: (message) => this.runInAsyncScope(() => handlers.onMessage(message)),
      onEnd: (status) => this.runInAsyncScope(() => handlers.onEnd(status)),
      onDrain: () => this.runInAsyncScope(() => handlers.onDrain?.()),
    };
  }
}
