import type { PendingIo } from '@tikv-client/replication/internal';
import type { Disk, DiskFile } from '@tikv-client/runtime';

/** Wraps a disk so that `io` holds its operations in progress. */
export function trackedDisk(disk: Disk, io: PendingIo): Disk {
  const tracked = (file: DiskFile): DiskFile => ({
    append: (bytes) => io.track(file.append(bytes)),
    size: () => io.track(file.size()),
    read: (offset, length) => io.track(file.read(offset, length)),
    truncate: (size) => io.track(file.truncate(size)),
    sync: () => io.track(file.sync()),
    close: () => io.track(file.close()),
  });
  return {
    open: (path, options) => io.track(disk.open(path, options)).then(tracked),
    lock: () => disk.lock(),
    list: (folder) => io.track(disk.list(folder)),
    makeFolder: (path) => io.track(disk.makeFolder(path)),
    rename: (from, to) => io.track(disk.rename(from, to)),
    remove: (path) => io.track(disk.remove(path)),
    syncFolder: (path) => io.track(disk.syncFolder(path)),
  };
}
