import { basename } from 'node:path';
import type { DiskFile } from '@tikv-client/runtime';
import type { CommandFile, CommandFiles } from '@tikv-client/tikv-cli';
import type { Process } from './host.js';

const mode = 0o600;

function systemError(code: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${path}`), { code, path });
}

/**
 * The command's file system on a simulated disk, with only a root directory. `onWrite` is awaited after each write.
 * Paths are absolute, because a dump's hold is named after its full path, and a replay must not depend on the working directory.
 */
export function filesOf(process: Process, onWrite: (bytes: Uint8Array) => Promise<void>): CommandFiles {
  const { disk } = process;
  const exists = async (path: string): Promise<boolean> => {
    await process.io();
    return (await disk.list('')).includes(basename(path));
  };
  return {
    async stat(path) {
      if (!(await exists(path))) throw systemError('ENOENT', path);
      const size = await (await disk.open(basename(path))).size();
      return { size, isFile: () => true, isDirectory: () => false, isFIFO: () => false };
    },
    async open(path, flags) {
      if (path === '/') return directoryOf(process);
      if ((await exists(path)) === (flags === 'wx')) throw systemError(flags === 'wx' ? 'EEXIST' : 'ENOENT', path);
      return handleOf(await disk.open(basename(path)), process, onWrite);
    },
  };
}

function handleOf(file: DiskFile, process: Process, onWrite: (bytes: Uint8Array) => Promise<void>): CommandFile {
  let readOffset = 0;
  return {
    async read(buffer, offset, length) {
      await process.io();
      const bytes = await file.read(readOffset, length);
      buffer.set(bytes, offset);
      readOffset += bytes.length;
      return { bytesRead: bytes.length };
    },
    async write(buffer, offset, length, position) {
      await process.io();
      if (position !== (await file.size())) throw new RangeError('a simulated file can only be appended to');
      const bytes = buffer.subarray(offset, offset + length);
      await file.append(bytes);
      await onWrite(bytes);
      return { bytesWritten: length };
    },
    truncate: (length) => process.io().then(() => file.truncate(length)),
    chmod: () => process.io(),
    stat: async () => ({ size: await file.size(), mode }),
    sync: () => process.io().then(() => file.sync()),
    close: () => file.close(),
  };
}

function directoryOf(process: Process): CommandFile {
  const reject = (): Promise<never> => Promise.reject(systemError('EISDIR', '/'));
  const sync = (): Promise<void> => process.io().then(() => process.disk.syncFolder(''));
  return {
    read: reject,
    write: reject,
    truncate: reject,
    chmod: reject,
    stat: reject,
    sync,
    close: () => process.io(),
  };
}
