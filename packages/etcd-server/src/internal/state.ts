// For a backend that stores the records itself: their format, and etcd's rules for reading and changing them.
export { footprintOf } from '../store/apply/apply-command.js';
export type { ApplyEvents } from '../store/apply/command-handler.js';
export type { Footprint } from '../store/apply/footprint.js';
export type { StoredTxn } from '../store/apply/stored-response.js';
export type { AuthTable } from '../store/auth/auth-table.js';
export { databaseBytes } from '../store/database-bytes.js';
export { keyFromString, keyToString } from '../store/key-string.js';
export type { KeyString } from '../store/key-string.js';
export type { Lease, LeaseTtl } from '../store/lease/lease-table.js';
export { readRevision } from '../store/mvcc/key-value-store.js';
export type { Change } from '../store/mvcc/key-value-store.js';
export { mayHavePrevious } from '../store/mvcc/previous-records.js';
export type { ReadMeter } from '../store/mvcc/read-meter.js';
export {
  encodeRecord,
  encodeTombstone,
  readRecordFields,
  readRecordHead,
  readRecordValue,
} from '../store/mvcc/record.js';
export { readScannedRange } from '../store/mvcc/scanned-range.js';
export type { Page, RangeSource } from '../store/mvcc/scanned-range.js';
export { decodeRange } from '../store/mvcc/stored-range.js';
export type { StoredRange } from '../store/mvcc/stored-range.js';
export { partialState } from '../store/partial-state.js';
export type { LiveKey } from '../store/partial-state.js';
export { planBatch } from '../store/plan-batch.js';
export type { LeaseCheck } from '../store/plan-batch.js';
export { StoreTables } from '../store/store-tables.js';
export type { ChangeHistory } from '../store/watch/change-history.js';
