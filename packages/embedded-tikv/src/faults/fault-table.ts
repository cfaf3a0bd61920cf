import { ConfigError } from '@tikv-client/errors';
import type { StatusCode } from '@tikv-client/transport';

/** A fault that affects the requests or responses of one RPC. */
export interface Fault {
  /**
   * Name (`RawPut`) or full path (`/pdpb.PD/GetRegion`) of the RPC. Entries of BatchCommands count as separate RPCs.
   */
  readonly method: string;
  /** Limits the fault to this store. Without it, the fault applies to all stores and to PD. */
  readonly storeId?: bigint | undefined;
  readonly on: 'request' | 'reply';
  /**
   * `drop` discards the message, so the caller waits. `delay` delivers it after `delayMs`, even if its BatchCommands
   * stream has closed by then. `duplicate` executes a request twice with one response, or sends a streamed response
   * twice. `error` ends the call, or its BatchCommands stream, with `code`.
   */
  readonly action: 'drop' | 'delay' | 'duplicate' | 'error';
  /** The delay in milliseconds. The action `delay` requires it. */
  readonly delayMs?: number | undefined;
  /** The gRPC status for `error`. Use 12 to imitate a server that lacks the method. @default 14, UNAVAILABLE */
  readonly code?: StatusCode | undefined;
  /** How many times the fault occurs before it is removed. @default unlimited */
  readonly times?: number | undefined;
}

/** A fault that was added. */
export interface InjectedFault {
  /** How many times the fault has occurred. */
  readonly taken: number;
  remove(): void;
}

interface ActiveFault extends Fault {
  left: number;
  taken: number;
}

/** The faults of one cluster. */
export class FaultTable {
  #active: ActiveFault[] = [];

  get isEmpty(): boolean {
    return this.#active.length === 0;
  }

  add(fault: Fault): InjectedFault {
    if (fault.action === 'delay' && !(fault.delayMs !== undefined && fault.delayMs >= 0)) {
      throw new ConfigError('delayMs', 'a delay needs delayMs, at least 0');
    }
    if (fault.times !== undefined && !(Number.isInteger(fault.times) && fault.times > 0)) {
      throw new ConfigError('times', 'must be an integer above 0');
    }
    const active = { ...fault, left: fault.times ?? Infinity, taken: 0 };
    this.#active.push(active);
    return {
      get taken() {
        return active.taken;
      },
      remove: () => {
        this.#active = this.#active.filter((one) => one !== active);
      },
    };
  }

  /** Returns the first fault that matches this message, and counts one occurrence of it. */
  take(path: string, storeId: bigint | undefined, on: Fault['on']): Fault | undefined {
    const found = this.#active.find(
      (one) =>
        one.on === on &&
        (one.storeId === undefined || one.storeId === storeId) &&
        (path === one.method || path.endsWith(`/${one.method}`)),
    );
    if (found === undefined) return undefined;
    found.left -= 1;
    found.taken += 1;
    if (found.left <= 0) this.#active = this.#active.filter((one) => one !== found);
    return found;
  }
}
