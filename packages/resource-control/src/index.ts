// Resource control: what requests cost, and the token buckets that limit them.
export type { GroupSettings } from './group-account.js';
export { ResourceControl } from './resource-control.js';
export type { GroupUse, ResourceControlDeps, ResourceGroupSource } from './resource-control.js';
export type { Consumption, UnitCosts } from './request-cost.js';
export { ClosedError, PdError, ThrottledError, TikvError } from '@tikv-client/errors';
