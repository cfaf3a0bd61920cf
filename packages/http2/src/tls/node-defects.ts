/** The defects of one Node version in reading a peer's certificates. */
export interface NodeDefects {
  /** `getPeerX509Certificate` removes the intermediates from the socket, and never frees them. */
  readonly leaks: boolean;
  /** `getPeerCertificate` may abort the process if a name has an attribute that is not text. */
  readonly aborts: boolean;
}

/** The first minor version that is known to have neither defect, by major version. */
const fixedIn: Readonly<Record<number, number>> = { 24: 24, 26: 10 };

/** Returns the defects of a version such as `24.17.0`. Later versions than those listed here get no workaround. */
export function defectsOf(version: string): NodeDefects {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const leaks = major <= 26 && minor < (fixedIn[major] ?? Infinity);
  return { leaks, aborts: leaks && major >= 23 };
}

export const nodeDefects: NodeDefects = defectsOf(process.versions.node);
