import { HealthCheckResponse_ServingStatus } from '../gen/health.js';

/** The statuses of `grpc.health.v1`: UNKNOWN, SERVING, NOT_SERVING and SERVICE_UNKNOWN. */
export const ServingStatus = HealthCheckResponse_ServingStatus;
/** A status of `grpc.health.v1`. */
export type ServingStatus = HealthCheckResponse_ServingStatus;

/** The source of the statuses that the health service reports. The empty name means the whole server. */
export interface HealthSource {
  /** Returns the status of a service, or `undefined` if it is unknown. */
  status(service: string): ServingStatus | undefined;
  /** Returns the names of all known services. */
  services(): readonly string[];
  /** Calls `onChange` after every status change. Returns a function that unsubscribes. */
  watch(onChange: () => void): () => void;
}

/** A `HealthSource` whose statuses are set explicitly. */
export class HealthStatuses implements HealthSource {
  readonly #statuses: Map<string, ServingStatus>;
  readonly #watchers = new Set<() => void>();

  /** Creates the table with the given services, all SERVING. */
  constructor(services: readonly string[] = ['']) {
    this.#statuses = new Map(services.map((service) => [service, ServingStatus.SERVING]));
  }

  /** Returns the status of a service, or `undefined` if it is unknown. */
  status(service: string): ServingStatus | undefined {
    return this.#statuses.get(service);
  }

  /** Returns the names of all known services. */
  services(): readonly string[] {
    return [...this.#statuses.keys()];
  }

  /** Sets the status of a service, and notifies watchers if it changed. */
  set(service: string, status: ServingStatus): void {
    if (this.#statuses.get(service) === status) return;
    this.#statuses.set(service, status);
    for (const watcher of Array.from(this.#watchers)) watcher();
  }

  /** Calls `onChange` after every status change. Returns a function that unsubscribes. */
  watch(onChange: () => void): () => void {
    this.#watchers.add(onChange);
    return () => void this.#watchers.delete(onChange);
  }
}
