import { StorageError } from '@tikv-client/raft-node';
import { constants, copyFile, mkdir, readdir, readFile, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { engineFolder, isEngineFile } from '../member/open-engine.js';
import { continuousPart, lastSequenceIn } from './rocksdb-sequence.js';

interface CopyDeps {
  readonly signal: AbortSignal;
  readonly onUnreadable: (problem: string) => void;
}

/**
 * Copies RocksDB's files into the new folder `to`, because opening a database changes it. The copy leaves out the
 * writes after a gap, so it holds a state that the member once had.
 * @throws StorageError `corrupt` if the MANIFEST cannot be found
 */
export async function copyEngine(from: string, to: string, { signal, onUnreadable }: CopyDeps): Promise<void> {
  const names = (await readdir(from)).filter(isEngineFile);
  const manifest = names.includes('CURRENT') ? (await readFile(join(from, 'CURRENT'), 'latin1')).trim() : '';
  if (!names.includes(manifest))
    throw new StorageError('corrupt', 'CURRENT, or the MANIFEST that it names, is missing');
  await mkdir(to, { mode: 0o700 });
  for (const name of names) {
    signal.throwIfAborted();
    await copyFile(join(from, name), join(to, name), constants.COPYFILE_FICLONE);
  }
  let sequence = lastSequenceIn(await readFile(join(to, manifest)));
  const logs = names.filter((name) => name.endsWith('.log'));
  for (const name of logs.toSorted((one, other) => parseInt(one, 10) - parseInt(other, 10))) {
    const log = await readFile(join(to, name));
    const part = continuousPart(log, sequence);
    sequence = part.sequence;
    if (part.length === log.length) continue;
    onUnreadable(`${engineFolder}/${name} does not continue RocksDB's earlier writes at offset ${part.length}`);
    await truncate(join(to, name), part.length);
  }
}
