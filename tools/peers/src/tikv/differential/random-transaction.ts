import { kvrpcpb } from '@tikv-client/kvproto';
import { logicalBits, maxUint64, noBytes, step } from './history.js';
import type { Choices, Step } from './history.js';

const { Assertion, AssertionLevel, CommitRole, Op, PessimisticLockWakeUpMode: WakeUpMode } = kvrpcpb;
const { DO_CONSTRAINT_CHECK, DO_PESSIMISTIC_CHECK } = kvrpcpb.PrewriteRequest_PessimisticAction;

/** The features that the client uses only on releases that have them. */
export interface Features {
  readonly fairLocks: boolean;
  readonly pipelined: boolean;
  readonly sharedLocks: boolean;
}

type Protocol = Pick<kvrpcpb.PrewriteRequest, 'useAsyncCommit' | 'tryOnePc'>;

/**
 * One transaction with random keys, modes and outcome. It does not see responses, so it also continues where a client
 * would stop. A store receives such requests when they were delayed.
 */
export class RandomTransaction {
  readonly startTs: bigint;
  readonly #choose: Choices;
  readonly #nextTs: () => bigint;
  readonly #features: Features;
  readonly #kind: 'optimistic' | 'pessimistic' | 'pipelined';
  readonly #keys: readonly Uint8Array[];
  readonly #primary: Uint8Array;
  readonly #lockTtl: bigint;
  readonly #assertionLevel: kvrpcpb.AssertionLevel;
  readonly #locks = new Map<Uint8Array, { readonly forUpdateTs: bigint; readonly shared: boolean }>();
  readonly #own: Generator<Step, undefined>;
  #forUpdateTs = 0n;
  /** The commit timestamp, or 0n after a rollback. */
  #outcome: bigint | undefined;

  constructor(choose: Choices, nextTs: () => bigint, features: Features) {
    this.#choose = choose;
    this.#nextTs = nextTs;
    this.#features = features;
    this.startTs = nextTs();
    this.#kind = features.pipelined && choose.chance(0.15) ? 'pipelined' : choose.pick(['optimistic', 'pessimistic']);
    this.#keys = choose.some(choose.keys);
    this.#primary = choose.pick(this.#keys);
    this.#lockTtl = choose.pick([0n, 1n, 3000n, 3000n]);
    this.#assertionLevel = choose.chance(0.7)
      ? AssertionLevel.Off
      : choose.pick([AssertionLevel.Fast, AssertionLevel.Strict]);
    this.#own = this.#run();
  }

  /** The owner's next request, or undefined after its last. */
  ownStep(): Step | undefined {
    return this.#own.next().value;
  }

  /** A request of the heartbeat, or of another client that has met one of the locks. */
  otherStep(): Step {
    const choose = this.#choose;
    const startVersion = this.startTs;
    const commitVersion = this.#outcome;
    const keys = choose.some(this.#keys);
    const makers: (() => Step)[] = [
      () => this.#checkStatus(),
      () => this.#checkStatus(),
      () => step('KvCheckSecondaryLocks', { startVersion, keys }),
      () => step('MvccGetByStartTs', { startTs: startVersion }),
      () => {
        const minCommitTs = this.#kind === 'pipelined' ? this.#nextTs() : 0n;
        const adviseLockTtl = choose.pick([0n, 5000n]);
        return step('KvTxnHeartBeat', { startVersion, primaryLock: this.#primary, adviseLockTtl, minCommitTs });
      },
    ];
    if (this.#kind === 'pessimistic') {
      const forUpdateTs = choose.pick([startVersion, this.#forUpdateTs, maxUint64]);
      makers.push(() => step('KVPessimisticRollback', { startVersion, forUpdateTs, keys: choose.pick([keys, []]) }));
    }
    if (this.#kind === 'pipelined') makers.push(() => step('KvBufferBatchGet', { version: startVersion, keys }));
    if (commitVersion !== undefined) {
      makers.push(
        () => step('KvResolveLock', { startVersion, commitVersion, keys: choose.pick([keys, []]) }),
        () => step('KvResolveLock', { txnInfos: [{ txn: startVersion, status: commitVersion }] }),
      );
    }
    return choose.pick(makers)();
  }

  *#run(): Generator<Step, undefined> {
    const choose = this.#choose;
    const startVersion = this.startTs;
    if (this.#kind === 'pessimistic') {
      do yield this.#lock();
      while (choose.chance(0.5));
    }
    const protocol = this.#protocol();
    const writes = choose.chance(0.9);
    if (writes) yield* this.#kind === 'pipelined' ? this.#flushes() : this.#prewrites(protocol);
    if (!writes || choose.chance(0.2)) {
      this.#outcome = 0n;
      if (choose.chance(0.3)) yield step('KvCleanup', { startVersion, key: this.#primary });
      yield step('KvBatchRollback', { startVersion, keys: [...this.#keys] });
      return;
    }
    const commitVersion = this.#nextTs();
    this.#outcome = commitVersion;
    for (const keys of this.#batches()) {
      const commitRole = keys.includes(this.#primary) ? CommitRole.Primary : CommitRole.Secondary;
      const { useAsyncCommit } = protocol;
      yield step('KvCommit', {
        startVersion,
        commitVersion,
        keys,
        commitRole,
        primaryKey: this.#primary,
        useAsyncCommit,
      });
    }
  }

  #protocol(): Protocol {
    const isTwoPhase = this.#kind === 'pipelined' || [...this.#locks.values()].some(({ shared }) => shared);
    const name = isTwoPhase ? '2pc' : this.#choose.pick(['2pc', 'async', '1pc']);
    return { useAsyncCommit: name === 'async', tryOnePc: name === '1pc' };
  }

  /** The keys in one request, or the primary key and then the others. */
  #batches(): Uint8Array[][] {
    const others = this.#keys.filter((key) => key !== this.#primary);
    return others.length === 0 || this.#choose.chance(0.5) ? [[...this.#keys]] : [[this.#primary], others];
  }

  #lock(): Step {
    const choose = this.#choose;
    const isFirstLock = this.#locks.size === 0;
    const shared = this.#features.sharedLocks && !isFirstLock && choose.chance(0.4);
    const wanted = choose.some(this.#keys.filter((key) => !shared || !this.#locks.has(key)));
    const keys = isFirstLock ? this.#keys.filter((key) => key === this.#primary || wanted.includes(key)) : wanted;
    const forUpdateTs = isFirstLock && choose.chance(0.3) ? this.startTs : this.#nextTs();
    this.#forUpdateTs = forUpdateTs;
    for (const key of keys) this.#locks.set(key, { forUpdateTs, shared });
    const returnValues = choose.chance(0.4);
    const isFair = this.#features.fairLocks && !shared && keys.length === 1 && choose.chance(0.6);
    return step('KvPessimisticLock', {
      mutations: keys.map((key) => ({
        op: shared ? Op.SharedPessimisticLock : Op.PessimisticLock,
        key,
        assertion: choose.chance(0.15) ? Assertion.NotExist : Assertion.None,
      })),
      primaryLock: this.#primary,
      startVersion: this.startTs,
      lockTtl: this.#lockTtl,
      forUpdateTs,
      minCommitTs: forUpdateTs + 1n,
      isFirstLock,
      // Only a first lock waits. It skips the deadlock detector, which forgets a wait some time after the response.
      waitTimeout: isFirstLock && choose.chance(0.3) ? 1n : -1n,
      returnValues,
      checkExistence: choose.chance(0.2),
      lockOnlyIfExists: returnValues && !shared && choose.chance(0.3),
      wakeUpMode: isFair ? WakeUpMode.WakeUpModeForceLock : WakeUpMode.WakeUpModeNormal,
    });
  }

  #mutation(key: Uint8Array, mayOnlyCheck: boolean): kvrpcpb.Mutation {
    const choose = this.#choose;
    // A pipelined transaction cannot lock a key without writing it.
    const ops = [Op.Put, Op.Put, Op.Put, Op.Del, Op.Insert, this.#kind === 'pipelined' ? Op.Put : Op.Lock];
    const own = choose.pick(mayOnlyCheck && key !== this.#primary ? [...ops, Op.CheckNotExists] : ops);
    const op = this.#locks.get(key)?.shared === true ? Op.SharedLock : own;
    const assertion = choose.chance(0.7) ? Assertion.None : choose.pick([Assertion.Exist, Assertion.NotExist]);
    return { op, key, value: op === Op.Put || op === Op.Insert ? choose.value() : noBytes, assertion };
  }

  *#prewrites({ useAsyncCommit, tryOnePc }: Protocol): Generator<Step> {
    const choose = this.#choose;
    const isPessimistic = this.#kind === 'pessimistic';
    const isFast = useAsyncCommit || tryOnePc;
    const minCommitTs = (isFast && choose.chance(0.7) ? this.#nextTs() : this.#forUpdateTs || this.startTs) + 1n;
    // A store falls back to two-phase commit if a read has passed the maximum.
    const maxCommitTs = isFast ? minCommitTs + choose.pick([0n, 2000n << logicalBits, 2000n << logicalBits]) : 0n;
    const batches = tryOnePc ? [[...this.#keys]] : this.#batches();
    for (const keys of choose.chance(0.3) ? batches.toReversed() : batches) {
      const locks = isPessimistic ? keys.map((key) => this.#locks.get(key)) : [];
      const listsOthers = useAsyncCommit && keys.includes(this.#primary);
      yield step('KvPrewrite', {
        mutations: keys.map((key) => this.#mutation(key, !isPessimistic && !useAsyncCommit)),
        primaryLock: this.#primary,
        startVersion: this.startTs,
        lockTtl: this.#lockTtl,
        txnSize: choose.pick([BigInt(keys.length), maxUint64]),
        forUpdateTs: this.#forUpdateTs,
        pessimisticActions: locks.map((lock) => (lock === undefined ? DO_CONSTRAINT_CHECK : DO_PESSIMISTIC_CHECK)),
        forUpdateTsConstraints: locks.flatMap((lock, index) =>
          lock !== undefined && choose.chance(0.5) ? [{ index, expectedForUpdateTs: lock.forUpdateTs }] : [],
        ),
        secondaries: listsOthers ? this.#keys.filter((key) => key !== this.#primary) : [],
        useAsyncCommit,
        tryOnePc,
        minCommitTs,
        maxCommitTs,
        assertionLevel: this.#assertionLevel,
      });
    }
  }

  *#flushes(): Generator<Step> {
    const { startTs } = this;
    for (const [index, keys] of [...this.#batches(), this.#choose.some(this.#keys)].entries()) {
      yield step('KvFlush', {
        mutations: keys.map((key) => this.#mutation(key, true)),
        primaryKey: this.#primary,
        startTs,
        minCommitTs: startTs + 1n,
        generation: BigInt(index + 1),
        lockTtl: this.#lockTtl,
        assertionLevel: this.#assertionLevel,
      });
    }
  }

  #checkStatus(): Step {
    const choose = this.#choose;
    const now = this.#nextTs();
    return step('KvCheckTxnStatus', {
      // A pessimistic lock can name a key that is no longer the primary.
      primaryKey: this.#kind === 'pessimistic' && choose.chance(0.2) ? choose.pick(this.#keys) : this.#primary,
      lockTs: this.startTs,
      callerStartTs: choose.pick([0n, now, now, maxUint64]),
      currentTs: choose.pick([now, now, now, maxUint64]),
      rollbackIfNotExist: choose.chance(0.4),
      forceSyncCommit: choose.chance(0.15),
      resolvingPessimisticLock: this.#kind === 'pessimistic' && choose.chance(0.5),
      verifyIsPrimary: true,
    });
  }
}
