/** A release of TiKV or PD: major, minor and patch number. */
export type Release = readonly [major: number, minor: number, patch: number];

/** The numbers of a version such as `v8.5.7` or `9.0.0-beta.2`; undefined for a build that has none. */
export function releaseOf(version: string): Release | undefined {
  const match = /^v?(\d+)\.(\d+)\.(\d+)/.exec(version);
  return match === null ? undefined : [Number(match[1]), Number(match[2]), Number(match[3])];
}

/** Whether `a` is an earlier release than `b`. */
export function isBefore(a: Release, b: Release): boolean {
  return (a[0] - b[0] || a[1] - b[1] || a[2] - b[2]) < 0;
}
