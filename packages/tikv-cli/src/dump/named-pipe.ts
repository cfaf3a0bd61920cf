// A blocking call on a pipe occupies a thread that nothing can interrupt, and the process cannot exit until the call returns. Pipes are
// therefore opened in non-blocking mode.
import { constants, openSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { Socket } from 'node:net';
import type { Context } from '../context/context.js';
import { readChunks } from '../context/files.js';
import type { FileAccess } from '../context/files.js';
import type { DumpSink } from './dump-file.js';

const maxPollMs = 50;

/** Whether the path is a named pipe, such as one from `mkfifo` or from a shell's process substitution. */
export async function isNamedPipe({ files }: FileAccess, path: string): Promise<boolean> {
  return (await files.stat(path).catch(() => undefined))?.isFIFO() === true;
}

/** Reads a file or a named pipe. On Linux, an interruption also ends the wait for a pipe's writer. */
export async function openSource(access: FileAccess, path: string): Promise<AsyncIterable<Uint8Array>> {
  // The event loop of macOS does not report the end of a named pipe.
  if (process.platform !== 'linux' || !(await isNamedPipe(access, path))) return readChunks(access, path);
  const { signal } = access;
  signal.throwIfAborted();
  const fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  return new Socket({ fd, readable: true, writable: false, signal });
}

/** Opens a named pipe for writing, once it has a reader. */
export async function openPipeSink(path: string, context: Context): Promise<DumpSink> {
  const pipe = await poll(context, 'ENXIO', async () => open(path, constants.O_WRONLY | constants.O_NONBLOCK));
  return {
    async write(line) {
      for (let done = 0; done < line.length;) {
        const rest = line.subarray(done);
        done += (await poll(context, 'EAGAIN', async () => pipe.write(rest))).bytesWritten;
      }
    },
    sync: () => Promise.resolve(),
    close: () => pipe.close(),
  };
}

/** Repeats `attempt` for as long as it fails with `code`. */
async function poll<T>({ clock, signal }: Context, code: string, attempt: () => Promise<T>): Promise<T> {
  for (let delayMs = 1; ; delayMs = Math.min(maxPollMs, 2 * delayMs)) {
    try {
      return await attempt();
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== code) throw error;
      await clock.sleep(delayMs, signal);
    }
  }
}
