import { createSystemDisk } from '@tikv-client/runtime';
import type { DiskFile } from '@tikv-client/runtime';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** A temporary file, which is gone once it is closed. */
export type ScratchFile = Pick<DiskFile, 'append' | 'close' | 'read'>;

/** Opens a file in the system's temporary directory. It is unlinked at once, so that a crash leaves no data behind. */
export async function openScratchFile(): Promise<ScratchFile> {
  const folder = await mkdtemp(join(tmpdir(), 'etcd-tikv-'));
  // Windows and some network file systems keep the directory of an open file, so `close` removes it again.
  const thenRemove = async <T>(step: Promise<T>): Promise<T> => {
    try {
      return await step;
    } finally {
      await rm(folder, { recursive: true }).catch(() => undefined);
    }
  };
  const file = await thenRemove(createSystemDisk(folder).open('sort'));
  return {
    append: (bytes) => file.append(bytes),
    read: (offset, length) => file.read(offset, length),
    close: () => thenRemove(file.close()),
  };
}
