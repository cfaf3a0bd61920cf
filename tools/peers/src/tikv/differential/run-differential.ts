import { tikvVersions } from '@tikv-client/embedded-tikv';
import type { TikvVersion } from '@tikv-client/embedded-tikv';
import { verdictOf } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import type { ApiVersion } from '../peers.js';
import { withBinaries } from '../real/real-lane.js';
import type { Outcome } from '../real/real-lane.js';
import type { ComparedStore } from './compared-store.js';
import { Comparison } from './comparison.js';
import { emptyLists } from './empty-lists.js';
import type { History } from './history.js';
import { startImitatedStore } from './imitated-store.js';
import { rawHistory } from './raw-history.js';
import { startRealStore } from './real-store.js';
import { txnHistory } from './txn-history.js';

/** What a run compares. */
interface Selection {
  readonly seeds: readonly number[];
  /** Only the histories whose ids start with this, such as `v2/txn/`. */
  readonly cases: string;
}

/** The run under an API version ends after this many differences, because shrinking each takes time. */
const maxDifferences = 5;

/** Sends the same random requests to a real store and to its imitation, and compares the responses. */
export function runDifferential(length: 'short' | 'long'): Promise<PeerResult> {
  return withBinaries((binaries) => {
    const seeds = parseSeeds(process.env['PEERS_SEEDS'] ?? (length === 'long' ? '1-1000' : '1-40'));
    const selection = { seeds, cases: process.env['PEERS_CASES'] ?? '' };
    return compareWithImitation((api) => startRealStore(binaries, api), selection);
  });
}

/** Compares a store with the imitation of its release, or of `imitated`, under API v1 and v2. */
export async function compareWithImitation(
  startReference: (api: ApiVersion) => Promise<ComparedStore>,
  { seeds, cases }: Selection,
  imitated?: TikvVersion,
): Promise<Outcome> {
  const verdicts: Verdict[] = [];
  const confirmedPanics = new Set<string>();
  let requests = 0;
  for (const api of ['v1', 'v2'] as const) {
    if (!cases.startsWith(api) && !api.startsWith(cases)) continue;
    const reference = await startReference(api);
    let imitation: ComparedStore | undefined;
    try {
      const release = releaseOf(reference.connection.version);
      imitation = await startImitatedStore(imitated ?? release, api);
      const comparison = new Comparison(reference, imitation, api, confirmedPanics);
      let differences = 0;
      for (const history of historiesFor(release, seeds)) {
        const id = `${api}/${history.name}`;
        if (!id.startsWith(cases)) continue;
        const report = await comparison.check(history);
        verdicts.push(verdictOf(id, report && `the responses differ\n${report}\n${replayCommand(id)}`));
        if (report !== undefined && (differences += 1) === maxDifferences) break;
      }
      requests += comparison.requests;
    } finally {
      await Promise.all([reference.close(), imitation?.close()]);
    }
  }
  const panics = [...confirmedPanics].map((kind) => `both stores ${kind}`);
  return { verdicts, notes: [`compared ${requests} requests`, ...panics] };
}

/** The empty lists go first, so that their panics do not end a random history. */
function historiesFor(release: TikvVersion, seeds: readonly number[]): History[] {
  const since = (first: TikvVersion): boolean => tikvVersions.indexOf(release) >= tikvVersions.indexOf(first);
  const features = { fairLocks: since('7.5'), pipelined: since('8.1'), sharedLocks: since('8.5') };
  return [...emptyLists(features), ...seeds.flatMap((seed) => [txnHistory(seed, features), rawHistory(seed)])];
}

function releaseOf(version: string): TikvVersion {
  const release =
    Number.parseInt(version, 10) >= 9 ? 'main' : tikvVersions.find((name) => version.startsWith(`${name}.`));
  if (release === undefined) throw new Error(`the embedded cluster does not imitate TiKV ${version}`);
  return release;
}

function parseSeeds(text: string): number[] {
  const [, first, last = first] = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(text) ?? [];
  const count = Number(last) - Number(first) + 1;
  if (!(count > 0)) throw new Error(`PEERS_SEEDS must be a number or a range such as 1-40, got "${text}"`);
  return Array.from({ length: count }, (_, index) => Number(first) + index);
}

function replayCommand(id: string): string {
  const seed = /\/(\d+)$/.exec(id)?.[1];
  const variables = `PEERS_CASES=${id}${seed === undefined ? '' : ` PEERS_SEEDS=${seed}`}`;
  return `Replay with the same TIKV_BIN: ${variables} npm run peers real-tikv-differential`;
}
