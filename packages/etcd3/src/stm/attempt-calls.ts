import type { SoftwareTransaction as Attempt } from '@tikv-client/etcd-client';
import { fromClientError } from '../call/cast-error.js';
import { GRPCInvalidArgumentError } from '../errors.js';
import { toKeyOrRange } from '../kv/keys.js';
import type { KeyCalls } from '../kv/request-builder.js';
import { bytes, int64 } from '../rpc/fields.js';
import { absent, fromKeyValue } from '../rpc/kv-conversion.js';
import type * as kv from '../rpc/kv-messages.js';

/** Serves the requests of builders from one attempt. The responses have no header. */
export class AttemptCalls implements KeyCalls {
  /** Whether a stored key has been read. */
  hasRead = false;
  hasDeletedRange = false;
  /** The number of puts and deletions that builders have sent. */
  writes = 0;
  readonly #attempt: Attempt;

  constructor(attempt: Attempt) {
    this.#attempt = attempt;
  }

  async range(request: kv.IRangeRequest): Promise<kv.IRangeResponse> {
    allowOnly(request, ['key', 'limit', 'keys_only', 'serializable']);
    const pair = await this.#attempt.get(bytes(request.key, 'key')).catch((error: unknown) => {
      throw fromClientError(error, 'KV');
    });
    if (pair === undefined) return { kvs: [], header: absent, more: false, count: '0' };
    this.hasRead ||= pair.modRevision > 0n;
    return { kvs: [fromKeyValue(pair)], header: absent, more: false, count: '1' };
  }

  async put(request: kv.IPutRequest): Promise<kv.IPutResponse> {
    this.writes += 1;
    allowOnly(request, ['key', 'value', 'lease', 'ignore_value', 'ignore_lease']);
    this.#attempt.put(bytes(request.key, 'key'), bytes(request.value, 'value'), {
      lease: int64(request.lease, 'lease'),
      ignoreValue: request.ignore_value,
      keepLease: request.ignore_lease,
    });
    return { header: absent, prev_kv: absent };
  }

  async deleteRange(request: kv.IDeleteRangeRequest): Promise<kv.IDeleteRangeResponse> {
    this.writes += 1;
    allowOnly(request, ['key', 'range_end']);
    this.#attempt.delete(toKeyOrRange(request));
    this.hasDeletedRange ||= Boolean(request.range_end?.length);
    return { prev_kvs: [], header: absent, deleted: '1' };
  }
}

function allowOnly(request: object, fields: readonly string[]): void {
  const [field] = Object.entries(request).find(([name, value]) => value !== undefined && !fields.includes(name)) ?? [];
  if (field !== undefined) throw new GRPCInvalidArgumentError(`"${field}" is not supported in a software transaction`);
}
