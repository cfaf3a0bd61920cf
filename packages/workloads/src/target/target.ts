import type { Random } from '@tikv-client/runtime';
import type { AttemptInterceptor } from './attempts/raw-messages.js';
import type { RawTarget } from './raw-target.js';
import type { KeyVersions, TxnTarget } from './txn-target.js';

/** Which keys of a cluster a workload uses: those of the raw client or of the transactional one. */
export type KeyMode = 'raw' | 'txn';

/** A client for one workload. */
export interface OpenedClient {
  readonly raw: RawTarget;
  readonly txn: TxnTarget;
  /** What stands before raw keys on the wire, as interceptors see them. */
  readonly rawWirePrefix: Uint8Array;
  /** Waits between attempts so far, by the name of their curve. */
  backoffs(): Readonly<Record<string, number>>;
  close(): Promise<void>;
}

/** A fault whose details are chosen. */
export interface TargetFault {
  readonly name: string;
  /** In words, for progress and report. */
  readonly text: string;
  /** False: it is over at once, and there is nothing to take back. */
  readonly lasts: boolean;
  /** Makes it happen; resolves to what takes it back. Rejects where the system refuses it. */
  perform(): Promise<() => void | Promise<void>>;
}

/** What can go wrong on purpose. */
export interface TargetFaults {
  readonly names: readonly string[];
  /** Chooses what is struck and how hard. `keys`: where the workload works. */
  draw(name: string, random: Random, mode: KeyMode, keys: readonly Uint8Array[]): TargetFault;
}

/** Where workloads run. */
export interface Target {
  /** For people. */
  readonly description: string;
  /** Everything a run touches lies below it. */
  readonly prefix: Uint8Array;
  /** Most keys that one transaction may write. Absent: more than any workload wants. */
  readonly mostKeys?: number | undefined;
  /** `atomic`: for workloads with compare-and-swap. */
  connect(options: {
    readonly interceptors: readonly AttemptInterceptor[];
    readonly atomic: boolean;
    readonly timeoutMs: number;
  }): Promise<OpenedClient>;
  /** Lets regions begin at these keys, and spreads their leaders. Absent where that is not for us to decide. */
  split?(mode: KeyMode, borders: readonly Uint8Array[]): Promise<void>;
  /** Absent where no faults can be injected. */
  readonly faults?: TargetFaults | undefined;
  /** What the store keeps of a transactional key, from beside the client. Absent where nobody can look. */
  truth?(key: Uint8Array): Promise<KeyVersions>;
  close(): Promise<void>;
}
