import { randomBytes } from 'node:crypto';
import { open, readdir, rename, unlink } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import type { Server } from 'node:net';
import { join } from 'node:path';
import { systemError } from '../disk.js';
import type { DiskLock } from '../disk.js';
import { systemClock } from './system-clock.js';
import { lockFile } from './windows-lock.js';

/**
 * A lock socket is named `.lock-ID`. Until it listens, it is named `.lock-new-ID`, so that it is not mistaken for the
 * socket of a dead process.
 */
const prefix = '.lock-';
const unfinished = `${prefix}new-`;

/** The maximum wait for simultaneous contenders to withdraw, and the polling interval, in milliseconds. */
const withdrawalMs = 10_000;
const pauseMs = 5;

/** An owner that does not respond within this many milliseconds is assumed to hold the lock. */
const probeTimeoutMs = 1000;

export function isLockName(name: string): boolean {
  return /^\.lock-(?:file|(?:new-)?[0-9a-f]{16})$/.test(name);
}

/** Locks a directory. Rejects with the code `ELOCKED` while another owner holds it. */
export function lockFolder(root: string): Promise<DiskLock> {
  return process.platform === 'win32' ? lockFile(join(root, `${prefix}file`)) : lockBySocket(root);
}

/**
 * Node has no `flock`, so a listening Unix socket in the directory represents its owner.
 *
 * The kernel closes the socket when the process exits. The socket accepts connections even while the process is busy or
 * stopped, and from other containers on the same volume. Its name contains a random ID that is never reused, so any
 * process can safely remove a dead owner's socket. Each contender creates its socket before it looks for other sockets.
 * Among simultaneous contenders, the lowest ID wins.
 */
async function lockBySocket(root: string): Promise<DiskLock> {
  const folder = await open(root, 'r');
  // A socket path is limited to about 100 bytes, which data directories can exceed. The path through the descriptor is
  // short.
  const at = (name: string) => (process.platform === 'linux' ? `/proc/self/fd/${folder.fd}/${name}` : join(root, name));
  const id = randomBytes(8).toString('hex');
  const own = `${prefix}${id}`;
  let isHeld = false;
  let server: Server | undefined;
  const release = async (): Promise<void> => {
    await closeServer(server);
    await removeSocket(join(root, own));
    await folder.close();
  };
  try {
    server = await listen(at(`${unfinished}${id}`), () => isHeld);
    await rename(join(root, `${unfinished}${id}`), join(root, own));
    const giveUpAt = systemClock.monotonic() + withdrawalMs;
    for (;;) {
      const others = await livingOwners(root, at, own);
      if (others.length === 0) break;
      const isFirst = others.every((other) => !other.isHeld && own < other.name);
      if (!isFirst || systemClock.monotonic() > giveUpAt) {
        throw systemError('ELOCKED', `${root} is in use by another owner`);
      }
      await systemClock.sleep(pauseMs);
    }
    isHeld = true;
  } catch (error) {
    await release();
    throw error;
  }
  let released: Promise<void> | undefined;
  return { release: () => (released ??= release()) };
}

interface Owner {
  readonly name: string;
  /** Whether the owner holds the lock, as opposed to contending for it. */
  readonly isHeld: boolean;
}

async function livingOwners(root: string, at: (name: string) => string, own: string): Promise<Owner[]> {
  const living: Owner[] = [];
  for (const name of await readdir(root)) {
    if (!isLockName(name) || name === own || name.startsWith(unfinished)) continue;
    const isHeld = await probeOwner(at(name));
    if (isHeld === undefined) await removeSocket(join(root, name));
    else living.push({ name, isHeld });
  }
  return living;
}

/**
 * Removes a socket if it exists. `rm` would `lstat` it first, after which Node 20's next module lookup does not follow
 * symbolic links. Under pnpm, a module that is loaded on demand would then miss its dependencies.
 */
async function removeSocket(path: string): Promise<void> {
  await unlink(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
  });
}

/** Returns whether a socket's owner holds the lock, or `undefined` if the owner is dead. */
function probeOwner(path: string): Promise<boolean | undefined> {
  return new Promise((resolve, reject) => {
    const socket = connect(path);
    const timer = systemClock.setTimer(probeTimeoutMs, () => end(true));
    const end = (isHeld: boolean | undefined) => {
      timer.cancel();
      socket.destroy();
      resolve(isHeld);
    };
    socket.once('data', (response) => end(response[0] === 1));
    socket.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'ECONNREFUSED' || error.code === 'ENOENT') end(undefined);
      // A full backlog or a reset connection means that the owner is alive.
      else if (error.code === 'EAGAIN' || error.code === 'ECONNRESET') end(false);
      else {
        timer.cancel();
        reject(error);
      }
    });
    socket.once('end', () => end(false));
  });
}

function listen(path: string, isHeld: () => boolean): Promise<Server> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => {
      socket.on('error', () => socket.destroy());
      socket.end(Uint8Array.of(isHeld() ? 1 : 0));
    });
    server.once('error', reject);
    // Not shared with other workers of a `node:cluster`.
    server.listen({ path, exclusive: true }, () => resolve(server.unref()));
  });
}

function closeServer(server: Server | undefined): Promise<void> {
  return new Promise((resolve) => {
    if (server === undefined) resolve();
    else server.close(() => resolve());
  });
}
