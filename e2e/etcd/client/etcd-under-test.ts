import type { EtcdClient, EtcdClientOptions } from '@tikv-client/etcd-client';
import type { Clock } from '@tikv-client/runtime';
import type { Transport } from '@tikv-client/transport';

/** Whose packets vanish: between one client's host (all of them unless given) and these members (all unless given). */
export interface Cut {
  readonly host?: string | undefined;
  readonly members?: readonly string[] | undefined;
  /** Requests still arrive. */
  readonly oneWay?: 'answers' | undefined;
}

export interface EtcdSetup {
  readonly members: number;
  /** On the system's clock: passwords are hashed on threads, which no simulated clock waits for. */
  readonly withUsers: boolean;
}

/** A cluster and its clients, with a network between them that can be disturbed. */
export interface EtcdUnderTest {
  readonly clock: Clock;
  readonly cluster: {
    /** `host:port` of every member, running or not. */
    readonly endpoints: readonly string[];
    readonly members: readonly { readonly name: string }[];
    killMember(name: string): Promise<void>;
    startMember(name: string): Promise<void>;
  };
  /** `host`: what the client's machine is called on the network. `through` wraps the client's transport. */
  client(options?: Partial<EtcdClientOptions>, host?: string, through?: (inner: Transport) => Transport): EtcdClient;
  /** Packets vanish until `heal`, or until another cut takes the place of this one. */
  cutOff(cut: Cut): void;
  heal(): void;
  /** Resets the connections of a client's host to one member, or to all. */
  breakConnections(host: string, member?: string): void;
  /** Lets time pass until the work is done. */
  run<T>(work: Promise<T>): Promise<T>;
  close(): Promise<void>;
}
