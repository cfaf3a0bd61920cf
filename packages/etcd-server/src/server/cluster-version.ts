import type { ServedStore } from '../store/served-store.js';
import { Refusal } from '../store/etcd-errors.js';
import { etcdVersion } from './server-options.js';

const released = etcdVersion.replace(/\.\d+$/, '.0');

/** Returns the cluster version, such as `3.7.0`: that of this release, or the target of a downgrade. */
export function clusterVersion({ state }: Pick<ServedStore, 'state'>): string {
  return state.downgrade.version ?? released;
}

/** Shortens `3.7.0` to `3.7`, the form that etcd displays. */
export function withoutPatch(version: string): string {
  return version.replace(/\.\d+$/, '');
}

/**
 * Validates and normalizes the target version of a downgrade.
 * @throws Refusal unless it is the previous minor version and no downgrade is in progress
 */
export function downgradeTarget(written: string, store: Pick<ServedStore, 'state'>): string {
  const [major, minor] = versionOf(written);
  const [currentMajor, currentMinor] = versionOf(clusterVersion(store));
  if (major !== currentMajor || minor !== currentMinor - 1) throw new Refusal('invalid-downgrade-target');
  if (store.state.downgrade.version !== undefined) throw new Refusal('downgrade-in-process');
  return `${major}.${minor}.0`;
}

/** Parses a version, with an optional patch level. @throws Refusal for an invalid version */
export function versionOf(written: string): readonly [major: number, minor: number] {
  const parts = /^(\d+)\.(\d+)(?:\.\d+(?:-[\w.-]+)?(?:\+[\w.-]+)?)?$/.exec(written);
  if (parts === null) throw new Refusal('wrong-downgrade-version-format');
  return [Number(parts[1]), Number(parts[2])];
}
