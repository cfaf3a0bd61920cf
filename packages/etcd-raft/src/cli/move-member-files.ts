import { identityFile, isMemberFile, namesIn, restoreMarker } from '@tikv-client/raft-node/internal';
import type { Disk } from '@tikv-client/runtime';
import { lstat, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join, posix } from 'node:path';
import { engineFolder, isEngineFile } from '../engine/engine-files.js';

const isOwnFile = { ...isMemberFile, [engineFolder]: isEngineFile };
type MemberFolder = keyof typeof isOwnFile;

/** The folders of a data directory. */
export const memberFolders = Object.keys(isOwnFile) as MemberFolder[];

/** Whether a member in the directory `root` would take the file at `path` for one of its own. */
export async function isPathOfMember(path: string, root: string): Promise<boolean> {
  const name = basename(path);
  const folders = [
    ...memberFolders.filter((folder) => isOwnFile[folder](name)),
    ...(name === identityFile ? [''] : []),
  ];
  const paths = [dirname(path), ...folders.map((folder) => join(root, folder))];
  const [parent, ...own] = await Promise.all(paths.map((one) => realpath(one).catch(() => one)));
  return own.includes(parent!);
}

/** Checks that files can be renamed into and out of these folders, so that a replacement does not stop halfway. */
export async function assertMovable(root: string, folders: readonly MemberFolder[]): Promise<void> {
  const { dev } = await stat(root);
  for (const path of folders.map((folder) => join(root, folder))) {
    const found = await lstat(path).catch(() => undefined);
    if (found === undefined || found.isSymbolicLink() || (found.isDirectory() && found.dev === dev)) continue;
    const what = found.isDirectory() ? 'a mount point' : 'not a directory';
    throw new Error(`${path} is ${what}, so --replace cannot use it: restore into an empty directory`);
  }
}

/**
 * Moves a member's files from `from/folder` to `to/folder`, and leaves all others. `root` is the path of `disk`. A
 * symbolic link moves as a link, because it may lead to another file system.
 */
export async function moveMemberFiles(
  disk: Disk,
  root: string,
  folder: MemberFolder,
  { from = '', to = '' }: { readonly from?: string; readonly to?: string },
): Promise<void> {
  if (!(await namesIn(disk, from)).includes(folder)) return;
  const [source, target] = [posix.join(from, folder), posix.join(to, folder)];
  const names = await namesIn(disk, source);
  const own = names.filter(isOwnFile[folder]);
  const isWhole = own.length > 0 && own.length === names.length && !(await namesIn(disk, to)).includes(folder);
  if (isWhole || (await lstat(join(root, source))).isSymbolicLink()) await move(disk, source, target);
  else for (const name of own) await move(disk, `${source}/${name}`, `${target}/${name}`);
}

/** Renames durably, and returns the new path. It gets a suffix if `to` exists, so nothing is overwritten. */
export async function move(disk: Disk, from: string, to: string): Promise<string> {
  await makeFolder(disk, folderOf(to));
  const taken = await disk.list(folderOf(to));
  let free = to;
  for (let count = 1; taken.includes(posix.basename(free)); count += 1) free = `${to}.${count}`;
  await disk.rename(from, free);
  await disk.syncFolder(folderOf(to));
  await disk.syncFolder(folderOf(from));
  return free;
}

/** Removes what a restore has written to the folder `home`, and the folders that are empty afterwards. */
export async function removeMember(disk: Disk, home: string): Promise<void> {
  for (const name of [identityFile, `${identityFile}.unfinished`, restoreMarker]) await disk.remove(`${home}/${name}`);
  for (const [folder, isOwn] of Object.entries(isMemberFile)) {
    const path = `${home}/${folder}`;
    for (const name of await namesIn(disk, path)) if (isOwn(name)) await disk.remove(`${path}/${name}`);
    await removeIfEmpty(disk, path);
  }
  await removeIfEmpty(disk, home);
}

export async function removeIfEmpty(disk: Disk, folder: string): Promise<void> {
  const names = await disk.list(folder).catch(() => undefined);
  if (names?.length === 0) await disk.remove(folder);
}

async function makeFolder(disk: Disk, path: string): Promise<void> {
  if (path === '' || (await namesIn(disk, folderOf(path))).includes(posix.basename(path))) return;
  await makeFolder(disk, folderOf(path));
  await disk.makeFolder(path);
  await disk.syncFolder(folderOf(path));
}

function folderOf(path: string): string {
  return path.includes('/') ? posix.dirname(path) : '';
}
