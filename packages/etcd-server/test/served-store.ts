import type { OrderedEngine } from '@tikv-client/engine';
import { SeededRandom, silentLogger, SimulatedClock } from '@tikv-client/runtime';
import type { LogFields, Logger } from '@tikv-client/runtime';
import { callMethod, MemoryNetwork } from '@tikv-client/transport';
import type { Channel, ClientStream, Metadata, Server, Status } from '@tikv-client/transport';
import { serveBackend } from '../src/server/etcd-services.js';
import type { EtcdServices } from '../src/server/etcd-services.js';
import type { Passwords } from '../src/server/passwords.js';
import type { SignedTokens } from '../src/server/signed-tokens.js';
import type { EtcdServiceOptions } from '../src/server/server-options.js';
import { anonymous } from '../src/store/auth/auth-table.js';
import { encodeCommand } from '../src/store/command.js';
import type { Command } from '../src/store/command.js';
import { EtcdStore } from '../src/store/etcd-store.js';
import { TestEngines } from './engines.js';
import type { EngineName } from './engines.js';
import { LocalBackend } from './local-backend.js';

type Served<Request, Response> = Parameters<typeof callMethod<Request, Response>>[1];
type PartialOf<Request> = Parameters<Served<Request, unknown>['request']['fromPartial']>[0];

/** All services on one store, reached through the memory network on a simulated clock. */
export class ServedStore {
  readonly clock: SimulatedClock;
  readonly store: EtcdStore;
  readonly backend: LocalBackend;
  /** The warnings that the services have logged. */
  warnings: { readonly message: string; readonly fields: LogFields | undefined }[] = [];
  readonly #services: EtcdServices;
  readonly #server: Server;
  readonly #channel: Channel;
  readonly #engines: TestEngines;

  private constructor(
    clock: SimulatedClock,
    engines: TestEngines,
    store: EtcdStore,
    backend: LocalBackend,
    services: EtcdServices,
    server: Server,
    channel: Channel,
  ) {
    this.clock = clock;
    this.#engines = engines;
    this.store = store;
    this.backend = backend;
    this.#services = services;
    this.#server = server;
    this.#channel = channel;
  }

  static async start(
    options: EtcdServiceOptions = {},
    engine: EngineName | OrderedEngine = 'memory',
    signedTokens?: SignedTokens,
  ): Promise<ServedStore> {
    const clock = new SimulatedClock({ maxEventsPerInstant: Infinity });
    const engines = new TestEngines(typeof engine === 'string' ? engine : 'memory', clock);
    const network = new MemoryNetwork({ clock });
    const opened = typeof engine === 'string' ? await engines.open() : engine;
    const store = (await clock.runUntil(EtcdStore.open({ clock, engine: opened })))!;
    const backend = new LocalBackend(store);
    const random = new SeededRandom(1);
    const warnings: ServedStore['warnings'] = [];
    const logger: Logger = { ...silentLogger, warn: (message, fields) => warnings.push({ message, fields }) };
    const deps = { clock, random, logger, passwords: plainPasswords, signedTokens };
    const services = serveBackend(backend, deps, options);
    const server = await network.listen(services.handlers, { address: 'etcd:2379' });
    const served = new ServedStore(clock, engines, store, backend, services, server, network.open('etcd:2379'));
    served.warnings = warnings;
    return served;
  }

  get stats(): EtcdServices['stats'] {
    return this.#services.stats;
  }

  /** Applies commands as one batch, like a member that has received many entries at once. */
  applyBatch(commands: readonly Omit<Command, 'caller'>[]): Promise<unknown> {
    return this.backend.proposeAll(commands.map((one) => encodeCommand({ ...one, caller: anonymous } as Command)));
  }

  async call<Request, Response>(
    method: Served<Request, Response>,
    request: PartialOf<Request>,
    metadata?: Metadata,
  ): Promise<Response> {
    return (await this.clock.runUntil(this.begin(method, request, metadata)))!;
  }

  /** Starts a call without advancing the clock. */
  begin<Request, Response>(
    method: Served<Request, Response>,
    request: PartialOf<Request>,
    metadata?: Metadata,
    timeoutMs = 60_000,
  ): Promise<Response> {
    const deadline = this.clock.monotonic() + timeoutMs;
    return callMethod(this.#channel, method, method.request.fromPartial(request), { deadline, metadata });
  }

  /** Opens a stream. `take` receives each response, and the client stops reading until its promise settles. */
  open<Request, Response>(
    method: Served<Request, Response>,
    metadata?: Metadata,
    take?: (response: Response) => void | Promise<void>,
  ): TestStream<Request, Response> {
    return new TestStream(this.clock, this.#channel, method, metadata, take);
  }

  async close(): Promise<void> {
    this.#channel.close();
    this.#services.close();
    await this.clock.runUntil(this.#server.close());
    await this.clock.runUntil(this.store.close());
    await this.#engines.remove();
  }
}

/** A fast, insecure password hasher. */
const plainPasswords: Passwords = {
  hash: async (password) => `plain ${password}`,
  matches: async (password, hash) => hash === `plain ${password}`,
};

/** A streaming call that queues its responses for `next`. */
export class TestStream<Request, Response> {
  readonly #clock: SimulatedClock;
  readonly #method: Served<Request, Response>;
  readonly #stream: ClientStream;
  readonly #arrived: Response[] = [];
  ended: Status | undefined;

  constructor(
    clock: SimulatedClock,
    channel: Channel,
    method: Served<Request, Response>,
    metadata?: Metadata,
    take: (response: Response) => void | Promise<void> = (response) => void this.#arrived.push(response),
  ) {
    this.#clock = clock;
    this.#method = method;
    this.#stream = channel.stream(
      method.path,
      { deadline: Infinity, metadata },
      {
        onMessage: (bytes) => take(method.response.decode(bytes)),
        onEnd: (status) => {
          this.ended = status;
        },
      },
    );
  }

  /** Sends a request. Returns false under backpressure. */
  send(request: PartialOf<Request>): boolean {
    return this.#stream.send(this.#method.request.encode(this.#method.request.fromPartial(request)));
  }

  async next(): Promise<Response> {
    await this.#clock.runUntil(() => this.#arrived.length > 0, { limitMs: 60_000 });
    return this.#arrived.shift()!;
  }

  async end(): Promise<Status> {
    await this.#clock.runUntil(() => this.ended !== undefined, { limitMs: 60_000 });
    return this.ended!;
  }

  get waiting(): number {
    return this.#arrived.length;
  }

  cancel(): void {
    this.#stream.cancel();
  }
}
