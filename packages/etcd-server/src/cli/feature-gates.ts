/** etcd's features on trial, and whether they are on by themselves. */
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
/** Those that change something here. */
const effective: ReadonlySet<string> = new Set([
  'CompactHashCheck',
  'InitialCorruptCheck',
  'LeaseCheckpoint',
  'LeaseCheckpointPersist',
  'SetMemberLocalAddr',
]);
/** Names for all of one kind. */
const groups: Readonly<Record<string, boolean>> = { AllAlpha: false, AllBeta: true };

/** What is wrong with a value of `--feature-gates`, in etcd's words; undefined for a good one. */
export function gatesProblem(written: string): string | undefined {
  const pairs = pairsOf(written);
  for (const [name, value] of pairs) {
    if (value === undefined) return `missing bool value for ${name}`;
    if (!/^(1|t|true|0|f|false)$/i.test(value)) {
      return `invalid value of ${name}=${value}, err: strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`;
    }
  }
  const unknown = pairs.find(([name]) => !Object.hasOwn(defaults, name) && !Object.hasOwn(groups, name));
  return unknown === undefined ? undefined : `unrecognized feature gate: ${unknown[0]}`;
}

/** Which features are on. What is said of one counts more than what is said of all. */
export function featureGates(written: string): ReadonlySet<string> {
  const asked = new Map(pairsOf(written).map(([name, value = '']) => [name, /^(1|t)/i.test(value)]));
  const isOn = (name: string, byDefault: boolean): boolean =>
    asked.get(name) ?? asked.get(byDefault ? 'AllBeta' : 'AllAlpha') ?? byDefault;
  return new Set(Object.entries(defaults).flatMap(([name, byDefault]) => (isOn(name, byDefault) ? [name] : [])));
}

/** Those that were named and change nothing here. */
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
