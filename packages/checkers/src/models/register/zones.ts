import type { Step } from './steps.js';
import { absent } from './steps.js';

interface Zone {
  readonly from: number;
  readonly to: number;
}

interface Cluster {
  writeCall: number;
  firstResponse: number;
  lastCall: number;
}

/**
 * Decides linearizability in O(n log n) if there are only plain reads and writes, and every value is written once
 * (Gibbons and Korach, "Testing Shared Memories", 1997). Returns `undefined` for any other history.
 *
 * Each value has a zone: the time between the first response and the last invocation among the operations that write or
 * read it. If the response comes first, the zone is called forward, and the register must hold the value throughout it.
 * A linearization exists if no two forward zones overlap, and no forward zone contains the whole zone of another value.
 */
export function decideByZones(steps: readonly Step[]): 'ok' | 'violation' | undefined {
  const clusters = new Map<number, Cluster>([[absent, { writeCall: -1, firstResponse: -1, lastCall: -1 }]]);
  for (const { attempt, require, exclude, write, optional } of steps) {
    if (exclude !== -1 || (require === -1) === (write === -1)) return undefined;
    if (write === -1) continue;
    if (clusters.has(write)) return undefined;
    clusters.set(write, {
      writeCall: attempt.invoked,
      firstResponse: optional ? Infinity : attempt.completed,
      lastCall: attempt.invoked,
    });
  }
  for (const { attempt, require } of steps) {
    if (require === -1) continue;
    const cluster = clusters.get(require);
    if (cluster === undefined || attempt.completed < cluster.writeCall) return 'violation';
    cluster.firstResponse = Math.min(cluster.firstResponse, attempt.completed);
    cluster.lastCall = Math.max(cluster.lastCall, attempt.invoked);
  }
  return disjoint([...clusters.values()]) ? 'ok' : 'violation';
}

function disjoint(clusters: readonly Cluster[]): boolean {
  const forward: Zone[] = [];
  const backward: Zone[] = [];
  for (const { firstResponse, lastCall } of clusters) {
    if (firstResponse <= lastCall) forward.push({ from: firstResponse, to: lastCall });
    else backward.push({ from: lastCall, to: firstResponse });
  }
  forward.sort((a, b) => a.from - b.from);
  for (let at = 1; at < forward.length; at++) {
    const [before, zone] = [forward[at - 1], forward[at]];
    if (before !== undefined && zone !== undefined && zone.from < before.to) return false;
  }
  return backward.every((zone) => {
    const around = lastStartingBefore(forward, zone.from);
    return around === undefined || around.to < zone.to;
  });
}

function lastStartingBefore(zones: readonly Zone[], point: number): Zone | undefined {
  let low = 0;
  let high = zones.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((zones[middle]?.from ?? Infinity) < point) low = middle + 1;
    else high = middle;
  }
  return zones[low - 1];
}
