import { Counter, Gauge } from 'prom-client';
import type { Registry } from 'prom-client';

/** Counts the results of health checks. */
export class HealthMetrics {
  readonly #successes: Counter;
  readonly #failures: Counter;
  readonly #check: Gauge;
  readonly #checks: Counter;

  constructor(registry: Registry) {
    const registers = [registry];
    this.#successes = new Counter({
      name: 'etcd_server_health_success',
      help: 'Successful /health checks.',
      registers,
    });
    this.#failures = new Counter({
      name: 'etcd_server_health_failures',
      help: 'Failed /health checks.',
      registers,
    });
    this.#check = new Gauge({
      name: 'etcd_server_healthcheck',
      help: 'Whether this check of /livez or /readyz passed the last time.',
      labelNames: ['type', 'name'],
      registers,
    });
    this.#checks = new Counter({
      name: 'etcd_server_healthchecks_total',
      help: 'Checks of /livez and /readyz, by result.',
      labelNames: ['type', 'name', 'status'],
      registers,
    });
  }

  recordHealth(isHealthy: boolean): void {
    (isHealthy ? this.#successes : this.#failures).inc();
  }

  recordCheck(type: string, name: string, isPassed: boolean): void {
    this.#check.set({ type, name }, isPassed ? 1 : 0);
    this.#checks.inc({ type, name, status: isPassed ? 'success' : 'error' });
  }
}
