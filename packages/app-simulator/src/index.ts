// Runs an application's code as several processes on a simulated TiKV or etcd cluster, under faults.
export { ConfigError } from '@tikv-client/errors';
export type { FaultKind } from './plan/fault.js';
export type { CheckContext, ProcessContext, ProcessMain, SetupContext, SimulationOptions } from './run/options.js';
export type { SimulationResult } from './search/simulate.js';
export { SimulationError } from './search/simulation-error.js';
export type { SimulationErrorKind } from './search/simulation-error.js';
export { simulateEtcd } from './systems/etcd.js';
export type { EtcdSimulationOptions } from './systems/etcd.js';
export { simulateTikv } from './systems/tikv.js';
export type { TikvSimulationOptions } from './systems/tikv.js';
