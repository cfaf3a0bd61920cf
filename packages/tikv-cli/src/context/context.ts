import { systemClock, systemRandom } from '@tikv-client/runtime';
import { ConfigError, createTikvClient } from 'tikv-client';
import type { Clock, TikvClient, TikvClientDeps } from 'tikv-client';
import { Formats } from '../format/formats.js';
import type { FormatFlags } from '../format/formats.js';
import { clientOptions } from './client-options.js';
import type { ConnectionFlags } from './client-options.js';
import { systemFiles } from './files.js';
import type { CommandFiles } from './files.js';
import type { CommandIo } from './io.js';
import { Printer, untilAborted } from './printer.js';

/** The flags that commands share. */
export interface CommonFlags extends ConnectionFlags, FormatFlags {
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/** The state and I/O of one run of a command. */
export class Context {
  readonly io: CommandIo;
  readonly clock: Clock;
  readonly files: CommandFiles;
  readonly signal: AbortSignal;
  readonly print: Printer;
  readonly formats: Formats;
  /** The options of a client call. */
  readonly call: { readonly signal: AbortSignal };
  readonly #flags: CommonFlags;
  #client: TikvClient | undefined;

  constructor(io: CommandIo, flags: CommonFlags) {
    this.io = io;
    this.clock = io.deps?.clock ?? systemClock;
    this.files = io.files ?? systemFiles;
    this.signal = io.signal ?? new AbortController().signal;
    this.print = new Printer(io, this.clock, this.signal, flags);
    this.formats = new Formats(flags);
    this.call = { signal: this.signal };
    this.#flags = flags;
  }

  /**
   * Connects on first use, and waits until a store has reported the API version. That version decides what a dump saves
   * and which safety checks apply, so neither the client's fallback nor the URL is trusted. Commands validate their
   * arguments before they call it. `io.deps` overrides `defaults`.
   */
  async connect(defaults?: TikvClientDeps): Promise<TikvClient> {
    if (this.#client !== undefined) return this.#client;
    const client = await this.connectToPd(defaults);
    const options = clientOptions(this.#flags, this.io.env ?? {});
    const apiVersion = await client.admin.detectApiVersion({ ...this.call, timeoutMs: options.timeoutMs });
    if (apiVersion === client.apiVersion) return client;
    if (options.apiVersion !== undefined) {
      throw new ConfigError('apiVersion', `is '${options.apiVersion}', but the cluster runs '${apiVersion}'`);
    }
    await client.close();
    this.#client = await createTikvClient({ ...options, apiVersion }, { ...defaults, ...this.io.deps }, this.call);
    return this.#client;
  }

  /** Connects even if no store responds. The client's API version may be wrong, so do not read or write keys with it. */
  async connectToPd(defaults?: TikvClientDeps): Promise<TikvClient> {
    const deps = { ...defaults, ...this.io.deps };
    this.#client ??= await createTikvClient(clientOptions(this.#flags, this.io.env ?? {}), deps, this.call);
    return this.#client;
  }

  /** Eight random hex digits. */
  randomId(): string {
    return Buffer.from((this.io.deps?.random ?? systemRandom).bytes(4)).toString('hex');
  }

  /** The standard input. An interruption ends the wait for more. */
  async *stdin(): AsyncGenerator<Uint8Array, void> {
    const chunks = this.io.stdin[Symbol.asyncIterator]();
    for (;;) {
      const next = await untilAborted(chunks.next(), this.signal);
      if (next.done === true) return;
      yield next.value;
    }
  }

  async close(): Promise<void> {
    await this.#client?.close();
  }
}
