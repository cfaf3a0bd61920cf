import { KeySpace } from '../key-space.js';
import { Campaign } from './campaign.js';
import { ElectionObserver } from './observer.js';

/** An election. Each candidate has the key `election/NAME/LEASE_ID`, and the candidate with the oldest key leads. */
export class Election {
  /** The first part of the keys of all elections. */
  static readonly prefix = 'election';
  /** The election's name. */
  readonly name: string;
  readonly #candidates: KeySpace;
  readonly #ttl: number;

  constructor(parent: KeySpace, name: string, ttl = 60) {
    this.name = name;
    const prefix = Buffer.concat([parent.prefix, Buffer.from(`${Election.prefix}/${name}/`)]);
    this.#candidates = new KeySpace(prefix, parent.pool, parent.pool.coordination);
    this.#ttl = ttl;
  }

  /** Joins the election. Other clients see `value` while this candidate leads. */
  campaign(value: string): Campaign {
    return new Campaign(this.#candidates, value, this.#ttl);
  }

  /** Returns the leader's value, or `undefined` if there is no candidate. */
  leader(encoding?: BufferEncoding): Promise<string | undefined>;
  /** Returns the leader's value as a Buffer. */
  leader(encoding: 'buffer'): Promise<Buffer | undefined>;
  async leader(encoding: BufferEncoding | 'buffer' = 'utf8'): Promise<string | Buffer | undefined> {
    const value = (await this.#candidates.getAll().sort('Create', 'Ascend').limit(1).exec()).kvs[0]?.value;
    return encoding === 'buffer' ? value : value?.toString(encoding);
  }

  /** Returns an observer of the leader, once it knows the current one. */
  async observe(): Promise<ElectionObserver> {
    return ElectionObserver.open(this.#candidates);
  }
}
