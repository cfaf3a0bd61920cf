import { StorageError } from '@tikv-client/raft-node';
import { constants, copyFile, link, mkdir, readdir, readFile, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { engineFolder, isEngineFile } from './engine-files.js';
import { continuousPart, flushedPart } from './rocksdb-sequence.js';

/** The place in one of RocksDB's logs from which its content does not continue the earlier writes. */
interface Gap {
  readonly log: string;
  readonly offset: number;
}

/** What `findGaps` has found in a folder. Cut off at its gaps, the database holds a state that it once had. */
export interface EngineGaps {
  /** The names of RocksDB's files. */
  readonly names: readonly string[];
  readonly manifest: string;
  readonly gaps: readonly Gap[];
}

/**
 * Checks that RocksDB's logs continue its tables and each other. A start and a rescue both call it. It writes nothing.
 * @throws StorageError `corrupt` if the MANIFEST cannot be found
 */
export async function findGaps(folder: string): Promise<EngineGaps> {
  const names = (await readdir(folder)).filter(isEngineFile);
  const manifest = names.includes('CURRENT') ? (await readFile(join(folder, 'CURRENT'), 'latin1')).trim() : undefined;
  if (manifest === undefined || !names.includes(manifest)) {
    // Without CURRENT, RocksDB would create an empty database, and delete the tables as unused.
    const missing = manifest === undefined ? 'its file CURRENT' : 'the MANIFEST that its file CURRENT names';
    const message = `${folder} holds data of RocksDB, but ${missing} is missing: put it back, or replace the member`;
    throw new StorageError('corrupt', message, { file: folder });
  }
  const flushed = flushedPart(await readFile(join(folder, manifest)));
  const logs = names.filter((name) => name.endsWith('.log') && parseInt(name, 10) >= flushed.firstLog);
  const gaps: Gap[] = [];
  let { sequence } = flushed;
  for (const log of logs.toSorted((one, other) => parseInt(one, 10) - parseInt(other, 10))) {
    const bytes = await readFile(join(folder, log));
    const part = continuousPart(bytes, sequence);
    sequence = part.sequence;
    if (part.length < bytes.length) gaps.push({ log, offset: part.length });
  }
  return { names, manifest, gaps };
}

export function describeGap({ log, offset }: Gap): string {
  return `${engineFolder}/${log} does not continue RocksDB's earlier writes at offset ${offset}`;
}

/** Copies a database into the new folder `to`, without the writes after its gaps. */
export function copyContinuousPart(from: string, to: string, found: EngineGaps, signal: AbortSignal): Promise<void> {
  return placeFiles(to, found, (name) => {
    signal.throwIfAborted();
    return copyFile(join(from, name), join(to, name), constants.COPYFILE_FICLONE);
  });
}

/** Like `copyContinuousPart`, but it shares the tables if the file system has hard links. Open the result read-only. */
export function linkContinuousPart(from: string, to: string, found: EngineGaps): Promise<void> {
  return placeFiles(to, found, (name) => {
    const copy = (): Promise<void> => copyFile(join(from, name), join(to, name), constants.COPYFILE_FICLONE);
    return name.endsWith('.sst') ? link(join(from, name), join(to, name)).catch(copy) : copy();
  });
}

async function placeFiles(to: string, { names, gaps }: EngineGaps, place: (name: string) => Promise<void>) {
  await mkdir(to, { mode: 0o700 });
  for (const name of names) await place(name);
  for (const { log, offset } of gaps) await truncate(join(to, log), offset);
}
