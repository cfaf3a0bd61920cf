import type { EtcdClient, EtcdClientOptions } from '@tikv-client/etcd-client';
import type { Clock } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';

/** A partition between a client host and members. `host` defaults to all hosts, and `members` to all members. */
export interface Cut {
  readonly host?: string | undefined;
  readonly members?: readonly string[] | undefined;
  /** If set, only responses are lost, and requests still arrive. */
  readonly oneWay?: 'answers' | undefined;
}

export interface EtcdSetup {
  readonly members: number;
  /**
   * Whether the test has users. It then runs on the system clock, because a simulated clock does not wait for the
   * threads that hash passwords.
   */
  readonly withUsers: boolean;
}

/** A cluster and its clients, with fault injection in the network between them. */
export interface EtcdUnderTest {
  readonly clock: Clock;
  readonly cluster: {
    /** `host:port` of every member, running or not. */
    readonly endpoints: readonly string[];
    readonly members: readonly { readonly name: string }[];
    killMember(name: string): Promise<void>;
    startMember(name: string): Promise<void>;
  };
  /** Creates a client. `host` is its machine's name on the network, and `through` wraps its transport. */
  client(options?: Partial<EtcdClientOptions>, host?: string, through?: (inner: Transport) => Transport): EtcdClient;
  /** Drops packets until `heal`, or until another cut replaces this one. */
  cutOff(cut: Cut): void;
  heal(): void;
  /** Resets the connections of a client's host to one member, or to all. */
  breakConnections(host: string, member?: string): void;
  /** Lets time pass until the work is done. */
  run<T>(work: Promise<T>): Promise<T>;
  close(): Promise<void>;
}
