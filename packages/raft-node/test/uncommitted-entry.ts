import { EntryType } from '@tikv-client/raft';
import { createSystemDisk, SeededRandom, silentLogger } from '@tikv-client/runtime';
import { openLog } from './open-log.js';

/** Appends an empty entry to the WAL of a stopped member, without committing it. */
export async function appendUncommittedEntry(walDir: string): Promise<void> {
  const deps = { disk: createSystemDisk(walDir), random: new SeededRandom(1), logger: silentLogger };
  const { log, recovered } = await openLog(deps);
  const { index, term } = recovered.entries.at(-1) ?? recovered.base!;
  await log.append([{ entries: [{ type: EntryType.EntryNormal, term, index: index + 1n, data: new Uint8Array(0) }] }]);
  await log.close();
}
