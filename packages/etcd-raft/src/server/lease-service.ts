import { leaseMethods } from '@tikv-client/etcd-proto';
import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { Handlers, ServerCall } from '@tikv-client/transport';
import type { PermissionCheck } from '../store/auth/check-permission.js';
import { leaseCost } from '../store/apply/quota-cost.js';
import { keyFromString } from '../store/key-string.js';
import { Refusal } from '../store/etcd-errors.js';
import type { Gate } from './gate.js';
import type { LeaseKeeper } from './lease-keeper.js';
import type { Quota } from './quota.js';
import { command } from './served-member.js';
import type { CallContext, ServedMember } from './served-member.js';

/** Renewals of one stream under way before its client has to wait. */
const renewalsAtOnce = 1_000;

/** `etcdserverpb.Lease`. */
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
        // Answers go out in the order of the requests. Renewals wait for none of them: another member may have to be asked for each, and a
        // client with ten thousand leases sends all of them here.
        let answered: Promise<void> = Promise.resolve();
        let waiting = 0;
        return {
          onMessage: ({ ID }) => {
            // The header tells the state before the renewal.
            const header = this.#member.header();
            const renewed = this.#renew(ID, call);
            // It is looked at in its turn.
            renewed.catch(() => undefined);
            waiting += 1;
            answered = answered.then(async () => {
              stream.send({ header, ID, TTL: await renewed });
              waiting -= 1;
            });
            answered.catch((error: unknown) => stream.fail(error));
            return waiting < renewalsAtOnce ? undefined : answered;
          },
          // Whoever failed has ended the call already.
          onHalfClose: () =>
            void answered.then(
              () => stream.raw.end(),
              () => undefined,
            ),
        };
      }),
    };
  }

  async grant(request: rpc.LeaseGrantRequest, call: CallContext): Promise<rpc.LeaseGrantResponse> {
    if (this.#quota.isExceededBy(leaseCost)) await this.#quota.rejectWrite(call);
    await this.#member.requireCaller(call);
    // Chosen here: members apply it and must not choose by themselves.
    const ID = request.ID === 0n ? this.#newId() : request.ID;
    const shortest = BigInt(Math.ceil((3 * this.#member.options.electionTimeoutMs) / 2000));
    const TTL = request.TTL < shortest ? shortest : request.TTL;
    return this.#member.propose(command('leaseGrant', { ID, TTL }), call);
  }

  async revoke(request: rpc.LeaseRevokeRequest, call: CallContext): Promise<rpc.LeaseRevokeResponse> {
    await this.#member.requireCaller(call);
    return this.#member.propose(command('leaseRevoke', request), call);
  }

  async #renew(id: bigint, call: ServerCall): Promise<bigint> {
    await this.#checkLease(id, call, (permission, caller) => permission.leaseWrite(caller, id));
    return this.#keeper.renew(id, call);
  }

  async #timeToLive({ ID, keys }: rpc.LeaseTimeToLiveRequest, call: ServerCall): Promise<rpc.LeaseTimeToLiveResponse> {
    await this.#member.requireCaller(call);
    if (keys) await this.#checkLease(ID, call, (permission, caller) => permission.leaseRead(caller, ID));
    const authRevision = this.#member.store.state.auth.revision;
    const found = await this.#keeper.timeToLive(ID, call);
    const { auth, leases } = this.#member.store.state;
    if (keys && auth.enabled && auth.revision !== authRevision) throw new Refusal('old-auth-revision');
    // The leader has told of a state that this member may not have reached: its keys, or that they are gone with the lease.
    if (keys || found === undefined) await this.#member.catchUp(call);
    const header = this.#member.header();
    if (found === undefined) return { header, ID, TTL: -1n, grantedTTL: 0n, keys: [] };
    const names = keys ? leases.keysOf(ID).map(keyFromString) : [];
    return { header, ID, TTL: found.ttl, grantedTTL: found.granted, keys: names };
  }

  async #leases(call: ServerCall): Promise<rpc.LeaseLeasesResponse> {
    const { auth, leases, permission } = this.#member.store.state;
    if (auth.enabled) {
      await this.#member.requireCaller(call);
      const caller = await this.#member.callerOrAnonymous(call);
      for (const { id } of leases.all()) permission.leaseRead(caller, id);
    }
    const ids = [...leases.all()].map(({ id }) => id);
    return { header: this.#member.header(), leases: this.#keeper.byExpiry(ids).map((ID) => ({ ID })) };
  }

  async #checkLease(
    id: bigint,
    call: ServerCall,
    check: (permission: PermissionCheck, caller: { user: string; authRevision: number }) => void,
  ): Promise<void> {
    const { auth, leases, permission } = this.#member.store.state;
    if (!auth.enabled) return;
    await this.#member.requireCaller(call);
    if (leases.get(id) !== undefined) {
      check(permission, await this.#member.callerOrAnonymous(call));
    }
  }

  /** Positive, 63 bits. */
  #newId(): bigint {
    const bytes = Buffer.from(this.#member.random.bytes(8));
    const id = bytes.readBigUInt64BE() & 0x7fff_ffff_ffff_ffffn;
    return id === 0n ? 1n : id;
  }
}
