// For the other packages of this project only. It may change in any release.
export { NestedCommits } from './nested-commits.js';
export { Shutdown } from './shutdown.js';
export type { CloseOptions } from './shutdown.js';
export { missingAwait, retryTransaction } from './retry-transaction.js';
