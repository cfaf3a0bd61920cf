import { parseBoolean } from '@tikv-client/runtime/internal';

/** etcd's feature gates and their defaults. */
const defaults: Readonly<Record<string, boolean>> = {
  CompactHashCheck: false,
  FastLeaseKeepAlive: true,
  InitialCorruptCheck: false,
  LeaseCheckpoint: false,
  LeaseCheckpointPersist: false,
  PriorityRequest: false,
  SetMemberLocalAddr: false,
  StopGRPCServiceOnDefrag: false,
  TxnModeWriteWithSharedBuffer: true,
};
/** The gates that have an effect here. */
const effective: ReadonlySet<string> = new Set([
  'CompactHashCheck',
  'InitialCorruptCheck',
  'LeaseCheckpoint',
  'LeaseCheckpointPersist',
  'SetMemberLocalAddr',
]);
/** Names that set all alpha or all beta gates. */
const groups: Readonly<Record<string, boolean>> = { AllAlpha: false, AllBeta: true };

/** Returns etcd's error message for an invalid `--feature-gates` value, or `undefined` for a valid one. */
export function gatesProblem(written: string): string | undefined {
  const pairs = pairsOf(written);
  for (const [name, value] of pairs) {
    if (value === undefined) return `missing bool value for ${name}`;
    if (parseBoolean(value) === undefined) {
      return `invalid value of ${name}=${value}, err: strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`;
    }
  }
  const unknown = pairs.find(([name]) => !Object.hasOwn(defaults, name) && !Object.hasOwn(groups, name));
  return unknown === undefined ? undefined : `unrecognized feature gate: ${unknown[0]}`;
}

/** Returns the enabled gates. A setting for one gate overrides `AllAlpha` and `AllBeta`. */
export function featureGates(written: string): ReadonlySet<string> {
  const explicit = new Map(pairsOf(written).map(([name, value = '']) => [name, parseBoolean(value)]));
  const isOn = (name: string, byDefault: boolean): boolean =>
    explicit.get(name) ?? explicit.get(byDefault ? 'AllBeta' : 'AllAlpha') ?? byDefault;
  return new Set(Object.entries(defaults).flatMap(([name, byDefault]) => (isOn(name, byDefault) ? [name] : [])));
}

/** Returns the listed gates that have no effect here. */
export function idleGates(written: string): readonly string[] {
  return pairsOf(written)
    .map(([name]) => name)
    .filter((name) => Object.hasOwn(defaults, name) && !effective.has(name));
}

function pairsOf(written: string): (readonly [name: string, value: string | undefined])[] {
  return written
    .split(',')
    .filter((pair) => pair !== '')
    .map((pair) => {
      const at = pair.indexOf('=');
      return at < 0 ? [pair.trim(), undefined] : [pair.slice(0, at).trim(), pair.slice(at + 1).trim()];
    });
}
