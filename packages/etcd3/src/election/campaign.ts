import { EtcdError as ClientEtcdError } from '@tikv-client/etcd-client';
import { fromClientError } from '../call/cast-error.js';
import { Emitter } from '../emitter.js';
import { NotCampaigningError, isRecoverableError } from '../errors.js';
import { giveUp } from '../give-up.js';
import type { KeySpace } from '../key-space.js';
import type { Lease } from '../lease.js';
import { watchContext } from '../watch/watcher.js';

interface CampaignEvents {
  elected: [];
  /** The campaign is over, usually because its lease is lost. A leader must stop acting as one. */
  error: [error: Error];
}

const retryMs = 100;

/** A candidate in an election, as returned by `Election.campaign`. It emits `elected` and `error`. */
export class Campaign extends Emitter<CampaignEvents> {
  readonly #candidates: KeySpace;
  readonly #lease: Lease;
  /** The revision at which the candidate's key was created. */
  readonly #created: Promise<string>;
  readonly #over = new AbortController();
  #isElected = false;
  #failure: Error | undefined;
  /** Resolves when the revocation that ended the campaign is over. It never rejects. */
  #left: Promise<void> | undefined;

  constructor(candidates: KeySpace, value: string | Buffer, ttl: number) {
    super();
    this.#candidates = candidates;
    this.#lease = candidates.lease(ttl).on('lost', (error) => this.#fail(error));
    this.#created = this.#lease.grant().then((key) => this.#retry(() => this.#join(key, value)));
    this.#run().catch((error: unknown) => this.#fail(fromClientError(error, 'Watch')));
  }

  /** Resolves when the candidate is elected, and rejects if the campaign fails. After `resign` it never settles. */
  wait(): Promise<this> {
    return new Promise((resolve, reject) => {
      if (this.#failure !== undefined) return reject(this.#failure);
      if (this.#isElected && !this.#over.signal.aborted) resolve(this);
      this.once('elected', () => resolve(this)).once('error', reject);
    });
  }

  /** Changes the candidate's value. Rejects with `NotCampaigningError` if it has resigned or its key is gone. */
  async proclaim(value: string | Buffer): Promise<void> {
    this.#over.signal.throwIfAborted();
    const [key, created] = [await this.#lease.grant(), await this.#created];
    const keys = this.#candidates;
    const { succeeded } = await keys
      .if(key, 'Create', '==', created)
      .then(keys.put(key).value(value).lease(key))
      .commit();
    if (succeeded) return;
    await this.#giveUp();
    throw keyGone();
  }

  /** Returns the candidate's key, including the namespace's prefix. */
  async getCampaignKey(): Promise<string> {
    return `${this.#candidates.prefix.toString()}${await this.#lease.grant()}`;
  }

  /** Leaves the election, as leader or as a waiting candidate. */
  async resign(): Promise<void> {
    if (this.#over.signal.aborted) return this.#left;
    this.#over.abort(campaignOver());
    const revoked = this.#lease.revoke();
    this.#left = revoked.catch(() => {});
    await revoked;
  }

  #giveUp(): Promise<void> {
    this.#over.abort(campaignOver());
    return (this.#left ??= giveUp(this.#lease, this.#candidates.pool.clock));
  }

  /** Creates the candidate's key. It is idempotent: a retry finds the key of the first attempt. */
  async #join(key: string, value: string | Buffer): Promise<string> {
    const keys = this.#candidates;
    const create = keys.if(key, 'Create', '==', 0).then(keys.put(key).value(value).lease(key));
    const { header, responses } = await create.else(keys.get(key)).commit();
    return responses[0]?.response_range?.kvs[0]?.create_revision ?? header.revision;
  }

  async #run(): Promise<void> {
    const keys = this.#candidates;
    const [created, key] = [await this.#created, await this.#lease.grant()];
    const predecessor = keys
      .getAll()
      .maxCreateRevision(String(BigInt(created) - 1n))
      .sort('Create', 'Descend')
      .limit(1);
    for (;;) {
      const read = keys.if(key, 'Create', '==', created).then(predecessor);
      const { succeeded, responses, header } = await this.#retry(() => read.commit());
      this.#over.signal.throwIfAborted();
      if (!succeeded) throw keyGone();
      const ahead = responses[0]?.response_range.kvs[0];
      if (ahead === undefined) break;
      await this.#waitForDeletion(ahead.key, BigInt(header.revision) + 1n);
    }
    this.#isElected = true;
    this.notify('elected');
  }

  /** Resolves when a key has been deleted, or may have been because its history was compacted. */
  async #waitForDeletion(key: Buffer, from: bigint): Promise<void> {
    const client = this.#candidates.pool.clientForStream(watchContext);
    try {
      await using watch = await client.watch(key, {
        from,
        only: 'delete',
        signal: this.#over.signal,
        timeoutMs: Infinity,
      });
      await watch.next();
    } catch (error) {
      if (!(error instanceof ClientEtcdError) || error.kind !== 'compacted') throw error;
    }
  }

  /** Repeats an idempotent call through an outage, until the lease is lost. */
  async #retry<Result>(call: () => Promise<Result>): Promise<Result> {
    for (;;) {
      this.#over.signal.throwIfAborted();
      try {
        return await call();
      } catch (error) {
        if (!isRecoverableError(error as Error)) throw error;
        await this.#candidates.pool.clock.sleep(retryMs, this.#over.signal);
      }
    }
  }

  #fail(error: Error): void {
    if (this.#over.signal.aborted) return;
    // A client that closes during the revocation did not cause the error, which `wait()` still needs.
    const wasClosed = this.#candidates.pool.isClosed;
    const report = (): void => {
      this.#failure = error;
      if (!wasClosed) this.notify('error', error);
    };
    // A lost lease is reported at once, because a leader must stop before the next one is elected.
    const isLost = this.#lease.revoked();
    const left = this.#giveUp();
    if (isLost) report();
    else void left.then(report);
  }
}

function campaignOver(): Error {
  return new NotCampaigningError('the campaign is over');
}

function keyGone(): Error {
  return new NotCampaigningError("the candidate's key no longer exists");
}
