import type { Logger } from '@tikv-client/runtime';
import { healthHandlers, HealthStatuses } from '@tikv-client/transport';
import type { Listener, Server } from '@tikv-client/transport';
import { createHttpApi } from './http/http-api.js';
import type { MemberContext } from './service/member-context.js';
import { memberHandlers } from './service/member-handlers.js';

/** One PD member's server. It can stop, and restart at the same address. */
export class MemberServer {
  readonly #context: MemberContext;
  readonly #listener: Listener;
  readonly #logger: Logger;
  #server: Server | undefined;
  /** A closed server that reserves the address until the member restarts. */
  #reserved: Server | undefined;
  /** Serializes the member's starts and stops. */
  #queue: Promise<void> = Promise.resolve();

  constructor(context: MemberContext, listener: Listener, logger: Logger) {
    this.#context = context;
    this.#listener = listener;
    this.#logger = logger;
  }

  start(): Promise<void> {
    return this.#next(async () => {
      if (this.#server !== undefined) {
        return;
      }
      const { state, member } = this.#context;
      const handlers = memberHandlers(
        this.#context,
        createHttpApi(this.#context),
        healthHandlers(new HealthStatuses()),
      );
      this.#server = await this.#listener.listen(handlers, { address: member.address });
      await this.#reserved?.close();
      this.#reserved = undefined;
      member.address = this.#server.address;
      member.running = true;
      state.members.updateLeader();
      this.#logger.info('pd member listens', { name: member.name, address: member.address });
    });
  }

  /** With `isComingBack`, the address stays reserved for a restart. */
  stop({ isComingBack }: { readonly isComingBack: boolean }): Promise<void> {
    return this.#next(async () => {
      const server = this.#server;
      if (server === undefined) {
        if (!isComingBack) await this.#reserved?.close();
        return;
      }
      this.#server = undefined;
      this.#context.member.running = false;
      this.#context.state.members.updateLeader();
      if (isComingBack) this.#reserved = server;
      await server.close({ keepAddress: isComingBack });
      this.#logger.info('pd member stopped', { name: this.#context.member.name });
    });
  }

  #next(step: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(step);
    this.#queue = done.catch(() => {});
    return done;
  }
}
