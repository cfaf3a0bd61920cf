import { lookupHost } from '@tikv-client/runtime';

/** A function that resolves a host name to its IP addresses. `signal` aborts when the result is no longer needed. */
export type Lookup = (
  host: string,
  done: (error: Error | null, addresses: readonly string[]) => void,
  signal?: AbortSignal,
) => void;

/** The `Lookup` that follows the system's configuration. See `lookupHost`. */
export const systemLookup: Lookup = (host, report, signal) => {
  lookupHost(host, signal).then(
    (addresses) => report(null, addresses),
    (error: Error) => report(error, []),
  );
};
