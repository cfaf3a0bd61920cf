import type { ServedStore } from '../store/served-store.js';
import { Refusal } from '../store/etcd-errors.js';
import { etcdVersion } from './server-options.js';

const released = etcdVersion.replace(/\.\d+$/, '.0');

/** The version that the cluster has agreed on, as in `3.7.0`: that of the release, or the target of a downgrade. */
export function clusterVersion({ state }: Pick<ServedStore, 'state'>): string {
  return state.downgrade.version ?? released;
}

/** `3.7` of `3.7.0`, which is how etcd tells it to people. */
export function withoutPatch(version: string): string {
  return version.replace(/\.\d+$/, '');
}

/**
 * The version that a downgrade to `written` goes to.
 * @throws Refusal unless it is one minor version back, and no other downgrade is under way
 */
export function downgradeTarget(written: string, store: Pick<ServedStore, 'state'>): string {
  const [major, minor] = versionOf(written);
  const [currentMajor, currentMinor] = versionOf(clusterVersion(store));
  if (major !== currentMajor || minor !== currentMinor - 1) throw new Refusal('invalid-downgrade-target');
  if (store.state.downgrade.version !== undefined) throw new Refusal('downgrade-in-process');
  return `${major}.${minor}.0`;
}

/** Throws a `Refusal` for what is no version. The patch level may be left out. */
export function versionOf(written: string): readonly [major: number, minor: number] {
  const parts = /^(\d+)\.(\d+)(?:\.\d+(?:-[\w.-]+)?(?:\+[\w.-]+)?)?$/.exec(written);
  if (parts === null) throw new Refusal('wrong-downgrade-version-format');
  return [Number(parts[1]), Number(parts[2])];
}
