// Once an `AsyncLocalStorage` has been used, Node 20 and 22 run a hook for every promise until it is disabled. Test files
// share a process, so one file would slow down all that follow it.
import { AsyncLocalStorage } from 'node:async_hooks';

const used = new Set<AsyncLocalStorage<unknown>>();

AsyncLocalStorage.prototype.run = new Proxy(Reflect.get(AsyncLocalStorage.prototype, 'run'), {
  apply(run, storage: AsyncLocalStorage<unknown>, args): unknown {
    used.add(storage);
    return Reflect.apply(run, storage, args);
  },
});

/** Disables every `AsyncLocalStorage` that has been used. Its next `run` enables it again. */
export function disableAsyncStorages(): void {
  for (const storage of used) storage.disable();
  used.clear();
}
