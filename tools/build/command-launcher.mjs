#!/usr/bin/env node
// The first file of each built command. It turns on Node's compile cache (Node 22.8 and newer), which covers only modules
// that are loaded afterwards, and then loads the program. The build copies this file, so it imports only Node's modules.
import { existsSync, mkdirSync, realpathSync, statSync } from 'node:fs';
import module from 'node:module';
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, join } from 'node:path';

const groupOrOthersWrite = 0o022;
const groupOrOthersAccess = 0o077;
const sticky = 0o1000;

try {
  enableCompileCache();
} catch {
  // The command runs without a cache, for example on a read-only file system or for a user without a home directory.
}
// Node writes the cache at exit, which a killed server never reaches.
void import('./program.js').then(() => module.flushCompileCache?.(), throwUncaught);

/** A mere rejection would exit with code 0 under `--unhandled-rejections=warn`. */
function throwUncaught(error) {
  process.nextTick(() => {
    throw error;
  });
}

/** The cache holds code, so it avoids Node's default location, which any user can create in the temporary directory. */
function enableCompileCache() {
  const { NODE_COMPILE_CACHE, NODE_DISABLE_COMPILE_CACHE, XDG_CACHE_HOME } = process.env;
  if (module.enableCompileCache === undefined || NODE_COMPILE_CACHE || NODE_DISABLE_COMPILE_CACHE !== undefined) return;
  // Windows has no user IDs or file modes by which to check a directory.
  if (process.geteuid === undefined) return;
  const caches = XDG_CACHE_HOME || join(homedir(), '.cache');
  if (!isAbsolute(caches)) return;
  let directory = realpathSync(dirname(caches));
  for (const name of [basename(caches), 'tikv-toolkit', 'compile']) {
    // Check before creating, so that `sudo` leaves nothing in another user's home directory.
    if (!isProtected(directory)) return;
    const child = join(directory, name);
    if (!existsSync(child)) mkdirSync(child, { recursive: true, mode: 0o700 });
    directory = realpathSync(child);
  }
  // Node creates its subdirectory with the process's umask, so other users must not even be able to reach it.
  if (isProtected(directory) && (statSync(directory).mode & groupOrOthersAccess) === 0) {
    module.enableCompileCache(directory);
  }
}

/** Whether only this user and root can replace the entries of a directory, and those of its ancestors. */
function isProtected(directory) {
  const { uid, mode } = statSync(directory);
  if (uid !== 0 && uid !== process.geteuid()) return false;
  if ((mode & groupOrOthersWrite) !== 0 && (mode & sticky) === 0) return false;
  return dirname(directory) === directory || isProtected(dirname(directory));
}
