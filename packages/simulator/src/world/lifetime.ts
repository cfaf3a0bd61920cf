import type { Clock, Disk, DiskFile, Timer } from '@tikv-client/runtime';

/**
 * The lifetime of one simulated process. After it ends, the process's timers never fire and its promises never settle,
 * so its code stops wherever it was, as after a SIGKILL.
 */
export class Lifetime {
  #over = false;

  get over(): boolean {
    return this.#over;
  }

  end(): void {
    this.#over = true;
  }

  /** Wraps a callback so that it does nothing after the process has died. */
  guard<A extends readonly unknown[], R>(fn: (...args: A) => R): (...args: A) => R | undefined {
    return (...args) => (this.#over ? undefined : fn(...args));
  }

  /** Wraps a promise so that it never settles after the process has died. */
  follow<T>(promise: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      promise.then(
        this.guard((value: T) => resolve(value)),
        this.guard((reason: Error) => reject(reason)),
      );
    });
  }

  clock(inner: Clock): Clock {
    return {
      now: () => inner.now(),
      monotonic: () => inner.monotonic(),
      setTimer: (ms, fn): Timer => inner.setTimer(ms, this.guard(fn)),
      nextTurn: (fn) => inner.nextTurn(this.guard(fn)),
      sleep: (ms, signal) => this.follow(inner.sleep(ms, signal)),
    };
  }

  disk(inner: Disk): Disk {
    return {
      lock: async () => {
        const lock = await this.follow(inner.lock());
        return { release: () => this.follow(lock.release()) };
      },
      open: async (path, options) => this.#file(await this.follow(inner.open(path, options))),
      list: (folder) => this.follow(inner.list(folder)),
      makeFolder: (path) => this.follow(inner.makeFolder(path)),
      rename: (from, to) => this.follow(inner.rename(from, to)),
      remove: (path) => this.follow(inner.remove(path)),
      syncFolder: (path) => this.follow(inner.syncFolder(path)),
    };
  }

  #file(inner: DiskFile): DiskFile {
    return {
      size: () => this.follow(inner.size()),
      read: (offset, length) => this.follow(inner.read(offset, length)),
      append: (bytes) => this.follow(inner.append(bytes)),
      truncate: (size) => this.follow(inner.truncate(size)),
      sync: () => this.follow(inner.sync()),
      close: () => this.follow(inner.close()),
    };
  }
}
