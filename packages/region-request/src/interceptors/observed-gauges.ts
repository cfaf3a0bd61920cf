import type { Attributes, Meter, ObservableResult } from '@opentelemetry/api';
import type { RegionCache, Store } from '@tikv-client/region-cache';
import type { StoreRpc } from '@tikv-client/rpc';
import { metricPrefix } from './metrics.js';

type Observe = (value: number, labels?: Attributes) => void;

/** The components that `observeGauges` reads. */
export interface GaugeSources {
  /** Returns the current region caches, one for each kind of data in use. */
  readonly caches: () => readonly RegionCache[];
  readonly rpc: Pick<StoreRpc, 'debugSnapshot'>;
  /** Unregisters the gauges when aborted. */
  readonly closing: AbortSignal;
}

/** client-go's numbers for `store_liveness_state`. */
const liveness = { reachable: 0, unreachable: 1, unknown: 2 } as const;

/** Registers gauges that are read only when metrics are collected. */
export function observeGauges(meter: Meter, { caches, rpc, closing }: GaugeSources): void {
  const gauge = (name: string, description: string, look: (observe: Observe) => void): void => {
    const instrument = meter.createObservableGauge(`${metricPrefix}${name}`, { description });
    const callback = (result: ObservableResult): void => look((value, labels) => result.observe(value, labels));
    instrument.addCallback(callback);
    closing.addEventListener('abort', () => instrument.removeCallback(callback), { once: true });
  };
  /** Registers a gauge per store. If the caches disagree about a store, it reports the worst value. */
  const ofStores = (name: string, description: string, value: (store: Store) => number): void =>
    gauge(name, description, (observe) => {
      const worst = new Map<bigint, number>();
      for (const { stores } of caches()) {
        for (const { id } of stores.snapshot()) worst.set(id, Math.max(worst.get(id) ?? 0, value(stores.get(id))));
      }
      for (const [id, number] of worst) observe(number, { store: id.toString() });
    });
  ofStores('store_liveness_state', '0 reachable, 1 unreachable, 2 unknown', (store) => liveness[store.liveness]);
  ofStores(
    'store_slow_score',
    'Slow score from measured latency: 1 is healthy, 80 or more is slow',
    ({ health }) => health.measured,
  );
  ofStores(
    'feedback_slow_score',
    'Slow score reported by the store: 1 is healthy, 80 or more is slow',
    ({ health }) => health.reported,
  );
  gauge('region_cache_regions', 'Cached regions', (observe) =>
    observe(caches().reduce((sum, { index }) => sum + index.size, 0)),
  );
  gauge('batch_pending_requests', 'Requests waiting for a response', (observe) => {
    for (const { address, connections, unaryInFlight } of rpc.debugSnapshot().stores) {
      const waiting = connections.reduce((sum, { queued, inFlight }) => sum + queued + inFlight, unaryInFlight);
      observe(waiting, { target: address });
    }
  });
  gauge('grpc_connection_state', 'Connections in each state', (observe) => {
    for (const { address, connections } of rpc.debugSnapshot().stores) {
      const states = new Map<string, number>();
      for (const { state } of connections) states.set(state, (states.get(state) ?? 0) + 1);
      for (const [state, count] of states) observe(count, { store_ip: address, grpc_state: state });
    }
  });
}
