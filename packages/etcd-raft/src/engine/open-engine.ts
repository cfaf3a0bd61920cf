import { createMemoryEngine } from '@tikv-client/engine';
import type { OrderedEngine } from '@tikv-client/engine';
import { ConfigError } from '@tikv-client/errors';
import { engineFamilies } from '@tikv-client/etcd-server';
import { appliedIndexIn } from '@tikv-client/etcd-server/internal';
import { StorageError } from '@tikv-client/raft-node';
import type { Logger } from '@tikv-client/runtime';
import { messageOf } from '@tikv-client/runtime/internal';
import { rm, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { engineFolder, hasDatabase } from './engine-files.js';
import { describeGap, findGaps, linkContinuousPart } from './find-gaps.js';
import type { EngineGaps } from './find-gaps.js';

/** The storage engines for a member's keys. */
export const engineNames = ['memory', 'rocksdb'] as const;
export type EngineName = (typeof engineNames)[number];

/**
 * The size of RocksDB's memtable: half of the engine's default. The store's keys are revisions, which are written in
 * ascending order, so smaller tables cause little more compaction.
 */
const writeBufferBytes = 16 * 1024 * 1024;

/** RocksDB's messages for a lock that is held by another process, by this one, and on Windows. It has no error code. */
const heldLock = /While lock file:|lock hold by current process|Failed to create lock file:/;

export function isEngineName(name: string): name is EngineName {
  return (engineNames as readonly string[]).includes(name);
}

/** A folder inside the engine's, which exists only while a database with a gap is inspected. */
const scratchFolder = 'inspecting';

interface OpenEngineDeps {
  /** Throws if the member cannot continue from a store that has applied the entries up to this index. */
  readonly check: (appliedIndex: bigint) => void;
  readonly logger: Pick<Logger, 'info'>;
}

/**
 * Opens a member's engine. `folder` is used only by RocksDB, and the member's directory must be locked. RocksDB opens
 * without its writes after a gap, which the member repeats from its WAL. No file changes unless `check` accepts that.
 * @throws ConfigError if RocksDB cannot be loaded
 * @throws StorageError if another process has locked the folder, or the data is incomplete or belongs to the other engine
 */
export async function openEngine(name: EngineName, folder: string, deps: OpenEngineDeps): Promise<OrderedEngine> {
  const exists = await hasDatabase(folder);
  if (name === 'memory') {
    if (exists) {
      throw new StorageError('foreign', `the keys of this member are in RocksDB (${folder}): use that engine`);
    }
    return createMemoryEngine({ families: engineFamilies, packValues: true });
  }
  const found = exists ? await findGaps(folder) : undefined;
  const appliedIndex = found === undefined ? 0n : await appliedIndexBefore(found, folder);
  try {
    deps.check(appliedIndex);
  } catch (error) {
    throw withEngineFiles(error, found);
  }
  for (const gap of found?.gaps ?? []) {
    const fields = { file: `${engineFolder}/${gap.log}`, offset: gap.offset, 'applied-index': appliedIndex };
    deps.logger.info("RocksDB's last writes are incomplete, as after a crash; repeating them from the WAL", fields);
    await truncate(join(folder, gap.log), gap.offset);
  }
  return openRocksDb(folder);
}

/** Returns the applied index of the store in a RocksDB folder, and changes no file. */
export async function readAppliedIndex(folder: string): Promise<bigint> {
  const engine = await openRocksDb(folder, { readOnly: true });
  try {
    return await appliedIndexIn(engine);
  } finally {
    await engine.close();
  }
}

/** Opens RocksDB without looking for gaps. Unless it is `readOnly`, that deletes the tables that its MANIFEST lacks. */
export async function openRocksDb(folder: string, { readOnly = false } = {}): Promise<OrderedEngine> {
  const rocksdb = await loadRocksDb();
  try {
    return await rocksdb.openRocksDbEngine({ path: folder, families: engineFamilies, writeBufferBytes, readOnly });
  } catch (cause) {
    const reason = messageOf(cause).replace(/\.$/, '');
    if (heldLock.test(reason)) {
      throw new StorageError('in-use', 'another process uses the data directory', { cause });
    }
    throw new StorageError('failed', `RocksDB could not be opened: ${reason}`, { file: folder, cause });
  }
}

/** The applied index of the database without the writes after its gaps. */
async function appliedIndexBefore(found: EngineGaps, folder: string): Promise<bigint> {
  if (found.gaps.length === 0) return readAppliedIndex(folder);
  const scratch = join(folder, scratchFolder);
  const remove = (): Promise<void> => rm(scratch, { recursive: true, force: true });
  // A start that was killed may have left it.
  await remove();
  try {
    await linkContinuousPart(folder, scratch, found);
    return await readAppliedIndex(scratch);
  } catch (cause) {
    if (!(cause instanceof StorageError)) throw cause;
    const message = `${describeGap(found.gaps[0]!)}. ${cause.message.replaceAll(scratch, folder)}`;
    throw new StorageError(cause.code, message, { file: folder, cause });
  } finally {
    await remove();
  }
}

/** Names the files that can be incomplete, if `error` rejects the store as too old. */
function withEngineFiles(error: unknown, found: EngineGaps | undefined): unknown {
  if (!(error instanceof StorageError) || error.file !== 'snapshots') return error;
  const suspects =
    found === undefined
      ? `${engineFolder}/ has no database`
      : `${engineFolder}/${found.manifest} or a NUMBER.log beside it has lost writes`;
  const message = [...(found?.gaps.slice(0, 1).map(describeGap) ?? []), suspects, error.message].join('. ');
  return new StorageError('corrupt', message, { file: engineFolder, cause: error });
}

async function loadRocksDb() {
  let rocksdb;
  try {
    rocksdb = await import('@tikv-client/engine-rocksdb');
  } catch (cause) {
    throw new ConfigError('engine', `"rocksdb" needs the package @tikv-client/engine-rocksdb: ${messageOf(cause)}`);
  }
  const reason = rocksdb.rocksDbUnavailable();
  if (reason !== undefined) throw new ConfigError('engine', `RocksDB cannot be loaded here: ${reason}`);
  return rocksdb;
}
