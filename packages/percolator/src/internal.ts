// Exports that only the embedded cluster needs. This entry point has no compatibility guarantee.
export { appliedChanges } from './changes/applied-changes.js';
export { changeRow } from './changes/change-row.js';
export { resolvedTsOf } from './changes/resolved-ts.js';
export { startTsOfDataLock } from './mvcc/lock-codec.js';
export { scanChanges } from './changes/scan-changes.js';
export type { ChangePage } from './changes/scan-changes.js';
