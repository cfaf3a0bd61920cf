/**
 * The features on which cases and real-cluster tests depend, each with the first release that has it. The table is
 * separate from the client's and the embedded cluster's, so that a mistake in those cannot change what is tested.
 */
const firstReleases = {
  'creation of keyspaces': '7.1.0',
  'resource groups': '7.1.0',
  'split at the default keyspace': '7.1.0',
  'fair locks': '7.2.0',
  'listing of keyspaces': '7.5.0',
  'batch costs in request units': '7.5.0',
  'in-memory locks in ScanLock': '7.6.0',
  'pipelined transactions': '8.1.0',
  'shared locks': '8.5.6',
} as const;

export type ReleaseFeature = keyof typeof firstReleases;

/** The release that the embedded cluster imitates in the cases and the real-cluster tests, if one was selected. */
export const imitatedVersion: string | undefined = process.env['PEERS_TIKV_VERSION'] || undefined;

export function isReleaseFeature(name: string): name is ReleaseFeature {
  return Object.hasOwn(firstReleases, name);
}

/** The release of a real or embedded cluster whose PD and stores all have the same version. */
export class ClusterRelease {
  readonly #rank: number;

  /** Throws if the version does not start with three numbers. */
  constructor(version: string) {
    this.#rank = rankOf(version);
  }

  /** Reads the version of a store from PD's HTTP API. */
  static async read(pdEndpoints: readonly string[]): Promise<ClusterRelease> {
    const response = await fetch(`http://${pdEndpoints[0]}/pd/api/v1/stores`, { signal: AbortSignal.timeout(30_000) });
    if (!response.ok) throw new Error(`PD stores: ${response.status} ${await response.text()}`);
    const { stores } = (await response.json()) as { stores: readonly { store: { version?: string } }[] };
    return new ClusterRelease(stores[0]?.store.version ?? '');
  }

  has(feature: ReleaseFeature): boolean {
    return this.#rank >= rankOf(firstReleases[feature]);
  }

  /** Why a case or test that needs these features is skipped. Undefined if the release has them all. */
  skipReason(needs: readonly ReleaseFeature[]): string | undefined {
    const missing = needs.find((feature) => !this.has(feature));
    return missing === undefined ? undefined : `releases before ${firstReleases[missing]} have no ${missing}`;
  }
}

function rankOf(version: string): number {
  const parts = /^v?(\d+)\.(\d+)\.(\d+)/.exec(version);
  if (parts === null) throw new Error(`cannot tell the release from the version "${version}"`);
  return parts.slice(1).reduce((rank, part) => rank * 1000 + Number(part), 0);
}
