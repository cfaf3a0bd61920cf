import { leaseMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { Handlers, ServerCall } from '@tikv-client/transport';
import type { Caller } from '../store/auth/auth-table.js';
import { leaseCost } from '../store/apply/quota-cost.js';
import { keyFromString } from '../store/key-string.js';
import type { KeyString } from '../store/key-string.js';
import { Refusal } from '../store/etcd-errors.js';
import type { Gate } from './gate.js';
import type { LeaseKeeper } from './lease-keeper.js';
import type { Quota } from './quota.js';
import { command } from './served-member.js';
import type { CallContext } from './call-context.js';
import type { ServedMember } from './served-member.js';

/** The number of renewals in flight on one stream at which backpressure starts. */
const maxRenewalsInFlight = 1_000;

/** The `etcdserverpb.Lease` service. */
export class LeaseService {
  readonly #member: ServedMember;
  readonly #quota: Quota;
  readonly #keeper: LeaseKeeper;

  constructor(member: ServedMember, quota: Quota, keeper: LeaseKeeper) {
    this.#member = member;
    this.#quota = quota;
    this.#keeper = keeper;
  }

  handlers(gate: Gate): Required<Pick<Handlers, 'unary' | 'stream'>> {
    return {
      unary: {
        ...gate.unary(leaseMethods.LeaseGrant, (request, call) => this.grant(request, call)),
        ...gate.unary(leaseMethods.LeaseRevoke, (request, call) => this.revoke(request, call)),
        ...gate.unary(leaseMethods.LeaseTimeToLive, (request, call) => this.#timeToLive(request, call)),
        ...gate.unary(leaseMethods.LeaseLeases, (_request, call) => this.#leases(call)),
      },
      stream: gate.stream(leaseMethods.LeaseKeepAlive, (stream, call) => {
        // Responses are sent in request order, but renewals run concurrently. Each may have to be forwarded to the
        // leader, and a client with 10,000 leases sends them all on one stream.
        let responded: Promise<void> = Promise.resolve();
        let waiting = 0;
        return {
          onMessage: ({ ID }) => {
            // The header reports the state before the renewal.
            const header = this.#member.header();
            const renewed = this.#renew(ID, call);
            // A rejection is handled below, in request order.
            renewed.catch(() => undefined);
            waiting += 1;
            responded = responded.then(async () => {
              stream.send({ header, ID, TTL: await renewed });
              waiting -= 1;
            });
            responded.catch((error: unknown) => stream.fail(error));
            return waiting < maxRenewalsInFlight ? undefined : responded;
          },
          // A failed renewal has already ended the call.
          onHalfClose: () =>
            void responded.then(
              () => stream.raw.end(),
              () => undefined,
            ),
        };
      }),
    };
  }

  async grant(request: rpc.LeaseGrantRequest, call: CallContext): Promise<rpc.LeaseGrantResponse> {
    const admission = this.#quota.admit(leaseCost, call);
    if (admission !== undefined) await admission;
    await this.#member.requireCaller(call);
    // The ID is chosen before proposing, because applying must be deterministic.
    const ID = request.ID === 0n ? this.#newId() : request.ID;
    const minTtl = BigInt(Math.ceil((3 * this.#member.options.electionTimeoutMs) / 2000));
    const TTL = request.TTL < minTtl ? minTtl : request.TTL;
    return this.#member.propose(command('leaseGrant', { ID, TTL }), call);
  }

  async revoke(request: rpc.LeaseRevokeRequest, call: CallContext): Promise<rpc.LeaseRevokeResponse> {
    await this.#member.requireCaller(call);
    return this.#member.propose(command('leaseRevoke', request), call);
  }

  async #renew(id: bigint, call: ServerCall): Promise<bigint> {
    const { store } = this.#member;
    const caller = store.state.auth.enabled ? await this.#restrictedCaller(call) : undefined;
    if (caller !== undefined) {
      store.state.permission.writeKeys(caller, await (store.keysToRenew?.(id, caller) ?? store.leaseKeys(id)));
    }
    return this.#keeper.renew(id, call);
  }

  async #timeToLive({ ID, keys }: rpc.LeaseTimeToLiveRequest, call: ServerCall): Promise<rpc.LeaseTimeToLiveResponse> {
    const { store } = this.#member;
    const caller = await this.#restrictedCaller(call);
    if (keys && caller !== undefined) store.state.permission.readKeys(caller, await store.leaseKeys(ID));
    const authRevision = store.state.auth.revision;
    const found = await this.#keeper.timeToLive(ID, call);
    const { auth } = store.state;
    if (keys && auth.enabled && auth.revision !== authRevision) throw new Refusal('old-auth-revision');
    // This member's state may be older than the leader's response. Catch up, so that it has the lease's current keys
    // or, if the lease is gone, has applied their deletion.
    if (keys || found === undefined) await this.#member.catchUp(call);
    const header = this.#member.header();
    if (found === undefined) return { header, ID, TTL: -1n, grantedTTL: 0n, keys: [] };
    // Catching up can have changed both the keys and the permissions.
    const names = keys ? (await this.#readableKeys(ID, call)).map(keyFromString) : [];
    return { header, ID, TTL: found.ttl, grantedTTL: found.granted, keys: names };
  }

  /** Returns a lease's keys. @throws Refusal unless permissions at least as new as the keys allow reading them all */
  async #readableKeys(id: bigint, call: ServerCall): Promise<readonly KeyString[]> {
    const { store } = this.#member;
    const keys = await store.leaseKeys(id);
    const caller = await this.#restrictedCaller(call);
    if (caller !== undefined) store.state.permission.readKeys(caller, keys);
    return keys;
  }

  async #leases(call: ServerCall): Promise<rpc.LeaseLeasesResponse> {
    const { store } = this.#member;
    const caller = await this.#restrictedCaller(call);
    const ids = await store.leaseIds();
    if (caller !== undefined) for (const id of ids) store.state.permission.readKeys(caller, await store.leaseKeys(id));
    return { header: this.#member.header(), leases: this.#keeper.byExpiry(ids).map((ID) => ({ ID })) };
  }

  /**
   * Returns the caller if its permissions on a lease's keys must be checked, or `undefined` for an administrator.
   * @throws Refusal while authentication is on and the call is not authenticated
   */
  async #restrictedCaller(call: ServerCall): Promise<Caller | undefined> {
    await this.#member.requireCaller(call);
    const caller = await this.#member.callerOrAnonymous(call);
    return this.#member.store.state.auth.isAdmin(caller) ? undefined : caller;
  }

  /** Returns a random positive 63-bit ID. */
  #newId(): bigint {
    const bytes = Buffer.from(this.#member.random.bytes(8));
    const id = bytes.readBigUInt64BE() & 0x7fff_ffff_ffff_ffffn;
    return id === 0n ? 1n : id;
  }
}
