import type { Disk } from '@tikv-client/runtime';
import { isSegmentName, logFolder } from '../log/raft-log.js';
import { isSnapshotName, isUnfinishedName, snapshotFolder } from '../snapshot/snapshot-store.js';
import { identityFile } from './identity-file.js';

/** An empty file that marks the member's other files in its folder as those of an unfinished bootstrap. */
export const bootstrapMarker = 'beginning';

/** Recognizes the files that a member writes in each of its folders. Any other file there belongs to the operator. */
export const isMemberFile = {
  [logFolder]: (name: string): boolean =>
    isSegmentName(name) || [bootstrapMarker, identityFile, `${identityFile}.unfinished`].includes(name),
  [snapshotFolder]: (name: string): boolean =>
    isSnapshotName(name) || isUnfinishedName(name) || name === bootstrapMarker,
};

type MemberFolder = keyof typeof isMemberFile;

/** Lists a folder. Returns no names if there is no such folder. */
export async function namesIn(disk: Disk, folder: string): Promise<string[]> {
  try {
    return await disk.list(folder);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return [];
    throw error;
  }
}

export async function hasLog(disk: Disk): Promise<boolean> {
  return (await namesIn(disk, logFolder)).some(isSegmentName);
}

export async function markUnfinished(disk: Disk, folder: MemberFolder): Promise<void> {
  await disk.makeFolder(folder);
  await (await disk.open(`${folder}/${bootstrapMarker}`)).close();
  await disk.syncFolder(folder);
}

export async function markFinished(disk: Disk, folder: MemberFolder): Promise<void> {
  if (!(await namesIn(disk, folder)).includes(bootstrapMarker)) return;
  await disk.remove(`${folder}/${bootstrapMarker}`);
  await disk.syncFolder(folder);
}

/** Removes a member's files from a folder. The marker goes last, because the others would look like data without it. */
export async function discardMemberFiles(disk: Disk, folder: MemberFolder): Promise<void> {
  const names = (await namesIn(disk, folder)).filter(isMemberFile[folder]);
  if (names.length === 0) return;
  for (const name of names) if (name !== bootstrapMarker) await disk.remove(`${folder}/${name}`);
  await disk.syncFolder(folder);
  await markFinished(disk, folder);
}
