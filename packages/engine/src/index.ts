// Ordered key-value engine: interface and the memory engine. The compliance suite is `@tikv-client/engine/compliance`.
export { DamagedDataError } from './damaged-data-error.js';
export type {
  Awaitable,
  EngineRange,
  EngineReader,
  EngineSnapshot,
  IterateOptions,
  MemoryUse,
  OrderedEngine,
  PairVisitor,
  SyncEngineReader,
  SyncEngineSnapshot,
  SyncOrderedEngine,
  WriteOptions,
} from './engine.js';
export { MemoryBatch } from './memory/memory-batch.js';
export { createMemoryEngine, MemoryEngine } from './memory/memory-engine.js';
export type { MemoryEngineOptions } from './memory/memory-engine.js';
export { WriteBatch } from './write-batch.js';
export type { WriteOperation } from './write-batch.js';
export { WriteBehindEngine } from './write-behind/write-behind-engine.js';
export type { WriteBehindOptions } from './write-behind/write-behind-engine.js';
