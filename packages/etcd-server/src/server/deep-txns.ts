import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { ReplicatorCall } from '@tikv-client/replication';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { Backend } from './backend.js';
import { leaseRequests } from './lease-requests.js';

/** The deepest nesting that members of release 0.4 and earlier can decode. A deeper entry in the log stops them. */
const oldMaxNesting = 48;

/**
 * The peer request that asks whether a member decodes deeper transactions. Such a member echoes it. An older member
 * ignores the last byte, and sends a lease response.
 */
const probe = Uint8Array.of(...leaseRequests.encode({ kind: 'timeToLive', id: 0n }), 1);

export function isDepthProbe(bytes: Uint8Array): boolean {
  return Buffer.compare(bytes, probe) === 0;
}

/** Returns whether a transaction has more than `levels` levels of transactions inside it. */
export function isDeepTxn({ success, failure }: rpc.TxnRequest, levels = oldMaxNesting): boolean {
  const isDeep = ({ request }: rpc.RequestOp): boolean =>
    request?.$case === 'requestTxn' && (levels === 0 || isDeepTxn(request.requestTxn, levels - 1));
  return success.some(isDeep) || failure.some(isDeep);
}

/** Keeps deeply nested transactions out of the log until every member has confirmed that it can apply them. */
export class DeepTxns {
  readonly #backend: Pick<Backend, 'callPeer' | 'members' | 'membership' | 'status'>;
  /** The members that have confirmed. They are not asked again, so they may be down later. */
  #confirmed = new Set<bigint>();

  constructor(backend: Pick<Backend, 'callPeer' | 'members' | 'membership' | 'status'>) {
    this.#backend = backend;
  }

  /** @throws StatusError `FAILED_PRECONDITION` if a member is too old, or `UNAVAILABLE` if one does not respond */
  async requireSupport(call: ReplicatorCall): Promise<void> {
    const { members, membership, status } = this.#backend;
    // Without replicated members, only the leader decodes a command, and it rejects one that it cannot decode.
    if (membership === undefined) return;
    const peers = members.map(({ id }) => id).filter((id) => id !== status.memberId);
    this.#confirmed = new Set(peers.filter((id) => this.#confirmed.has(id)));
    await Promise.all(peers.filter((id) => !this.#confirmed.has(id)).map((id) => this.#confirm(id, call)));
  }

  async #confirm(id: bigint, call: ReplicatorCall): Promise<void> {
    const reply = await this.#backend.callPeer(id, probe, call).catch(() => undefined);
    if (reply !== undefined && isDepthProbe(reply)) return void this.#confirmed.add(id);
    const [code, problem] =
      reply === undefined
        ? [StatusCode.UNAVAILABLE, 'does not respond']
        : [StatusCode.FAILED_PRECONDITION, 'runs an older release; upgrade it'];
    const need = `a write nested more than ${oldMaxNesting} deep needs the support of every member`;
    throw new StatusError(code, `etcdserver: ${need}, but member ${id.toString(16)} ${problem}`);
  }
}
