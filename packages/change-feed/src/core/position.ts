import { createHash } from 'node:crypto';
import type { KeyspaceCodec } from '@tikv-client/codec';
import { InvalidArgumentError, checkTimestamp } from '@tikv-client/errors';
import type { Span } from './range-table.js';

/** The data that a position belongs to. */
export interface PositionScope {
  readonly clusterId: bigint;
  readonly codec: Pick<KeyspaceCodec, 'apiVersion' | 'mode' | 'keyspaceId'>;
  readonly range: Span;
}

/** Replaces the timestamp in the position that `follow` saves while its initial copy of the range is incomplete. */
export const copying = 'copying';

const format = /^tikv1\.(\d{1,20})\.(none|\d{1,8})\.(copying|\d{1,19})\.([\da-f]{16})$/;

/**
 * Writes and reads the positions of one range. A position is the string from which a feed resumes:
 * `tikv1.CLUSTER.KEYSPACE.TIMESTAMP.DIGEST`. The digest is a hash of the kind of data and the range, so a position
 * shows no keys. The digest is last and has a fixed length, so a truncated position is invalid. Users store positions,
 * so later releases must still read this format.
 */
export class Positions {
  readonly #cluster: string;
  readonly #keyspace: string;
  readonly #digest: string;

  constructor({ clusterId, codec, range }: PositionScope) {
    this.#cluster = String(clusterId);
    this.#keyspace = codec.apiVersion === 'v2' ? String(codec.keyspaceId) : 'none';
    const described = `${codec.mode}:${range.start.length}:${range.start}${range.end}`;
    this.#digest = createHash('sha256').update(described, 'latin1').digest('hex').slice(0, 16);
  }

  at(timestamp: bigint | typeof copying): string {
    return `tikv1.${this.#cluster}.${this.#keyspace}.${timestamp}.${this.#digest}`;
  }

  /** Reads a position or a bare timestamp. Throws `InvalidArgumentError` for a damaged or foreign position. */
  read(field: string, given: unknown): bigint | typeof copying {
    if (typeof given !== 'string') return checkTimestamp(field, given, 0n);
    const [, cluster, keyspace, timestamp, digest] = format.exec(given) ?? [];
    if (timestamp === undefined) {
      const isNewer = /^tikv(?!1\.)\d+\./.test(given);
      const limit = isNewer
        ? 'a position that this release can read, but a newer release wrote it'
        : 'a whole position of a feed, or a timestamp as a bigint';
      throw InvalidArgumentError.of(field, limit, given);
    }
    const foreign = (scope: string): Error =>
      new InvalidArgumentError(field, `a position of ${scope}; discard it and copy the range again`);
    if (cluster !== this.#cluster) throw foreign(`cluster ${this.#cluster}, but it is from cluster ${cluster}`);
    if (keyspace !== this.#keyspace) throw foreign(`keyspace id ${this.#keyspace}, but it has keyspace id ${keyspace}`);
    if (digest !== this.#digest) throw foreign('this range, but it is from another range or kind of data');
    return timestamp === copying ? copying : BigInt(timestamp);
  }

  /** As `read`, but it also rejects the position of an incomplete copy. */
  timestampOf(field: string, given: unknown): bigint {
    const timestamp = this.read(field, given);
    if (timestamp !== copying) return timestamp;
    throw new InvalidArgumentError(field, 'the position of a complete copy; only follow can restart an incomplete one');
  }
}
