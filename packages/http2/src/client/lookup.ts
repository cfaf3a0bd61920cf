import { lookup } from 'node:dns';

/** A function that resolves a host name to its IP addresses. */
export type Lookup = (host: string, done: (error: Error | null, addresses: readonly string[]) => void) => void;

/** The `Lookup` that uses the system's resolver, through `node:dns`. */
export const systemLookup: Lookup = (host, done) => {
  lookup(host, { all: true }, (error, found) => {
    done(error, error === null ? found.map((entry) => entry.address) : []);
  });
};
