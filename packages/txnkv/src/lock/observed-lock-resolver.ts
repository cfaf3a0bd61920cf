import type { kvrpcpb } from '@tikv-client/kvproto';
import type { ObserveWork } from '../request/observed-work.js';
import type { LockComponents } from './components.js';
import { LockResolver } from './lock-resolver.js';
import type {
  ReadResolution,
  ResolveForReadOptions,
  ResolveForWriteOptions,
  WriteResolution,
} from './resolve-context.js';

/** A lock resolver that reports its work to metrics and tracing. */
export class ObservedLockResolver extends LockResolver {
  readonly #observe: ObserveWork;

  constructor(components: LockComponents, observe: ObserveWork) {
    super(components);
    this.#observe = observe;
  }

  override async resolveForRead(
    locks: readonly kvrpcpb.LockInfo[],
    startTs: bigint,
    options: ResolveForReadOptions,
  ): Promise<ReadResolution> {
    const about = { name: 'resolveLocks', startTs, locks: locks.length, access: 'read' } as const;
    return this.#observe(about, async () => super.resolveForRead(locks, startTs, options));
  }

  override async resolveForWrite(
    locks: readonly kvrpcpb.LockInfo[],
    startTs: bigint,
    options: ResolveForWriteOptions,
  ): Promise<WriteResolution> {
    const about = { name: 'resolveLocks', startTs, locks: locks.length, access: 'write' } as const;
    return this.#observe(about, async () => super.resolveForWrite(locks, startTs, options));
  }
}
