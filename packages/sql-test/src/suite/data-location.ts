import { posix } from 'node:path';

/** Whether a location of data files is a URL, such as `s3://bucket/prefix?region=eu-west-1`, and not a path. */
export function isUrl(location: string): boolean {
  return /^[a-z][a-z\d]+:\/\//i.test(location);
}

/** Splits a location into its path and its query, which includes the `?`. Only a URL has a query. */
export function splitQuery(location: string): readonly [path: string, query: string] {
  const at = isUrl(location) ? location.indexOf('?') : -1;
  return at < 0 ? [location, ''] : [location.slice(0, at), location.slice(at)];
}

/** Returns the location of a file below a directory or URL. */
export function locationIn(parent: string, ...names: readonly string[]): string {
  const [path, query] = splitQuery(parent);
  return `${path.replace(/\/+$/, '')}/${posix.join(...names)}${query}`;
}
