import type { Anomalies, AnomalyKind, Dependency } from './anomaly.js';
import type { DependencyGraph } from './dependency-graph.js';
import { edgeKinds, Graph } from './graph.js';
import type { Edge } from './graph.js';

const { order, own, time, ww, wr, rw } = edgeKinds;
const writes = order | own | time | ww;
const withReads = writes | wr;

/** The number of cycles that are tried in each strongly connected component, in search of a short one. */
const triesPerComponent = 32;

/** The common names of these cycles. */
const commonNames = {
  G0: 'a write cycle',
  G1c: 'a cycle of reads and writes',
  'G-single': 'read skew',
  'G-nonadjacent': 'a long fork',
  G2: 'write skew',
} as const satisfies Partial<Record<AnomalyKind, string>>;

/** Reports the forbidden cycles. Returns false if the search reached `maxVisits` before it was complete. */
export function findCycles(
  dependencies: DependencyGraph,
  anomalies: Anomalies,
  { maxVisits, serializable }: { readonly maxVisits: number; readonly serializable: boolean },
): boolean {
  const { graph } = dependencies;
  const before = anomalies.total;
  for (const cycle of shortestCycles(graph, writes, ww)) report(dependencies, anomalies, 'G0', cycle);
  for (const cycle of shortestCycles(graph, withReads, wr)) report(dependencies, anomalies, 'G1c', cycle);
  const levels = anomalies.total > before ? undefined : graph.levels(withReads);
  const isWhole = singleAntiDependencies(dependencies, anomalies, levels, maxVisits);
  if (anomalies.total === before) {
    for (const cycle of shortestCycles(withoutPairs(graph), withReads | rw, rw)) {
      const steps = cycle.map((edge) => ({ ...edge, from: edge.from >> 1, to: edge.to >> 1 }));
      report(dependencies, anomalies, 'G-nonadjacent', steps);
    }
  }
  // Any cycle that is left has two anti-dependencies in a row.
  if (serializable && anomalies.total === before)
    for (const cycle of shortestCycles(graph, withReads | rw, rw)) report(dependencies, anomalies, 'G2', cycle);
  return isWhole;
}

/**
 * Returns a graph whose paths never have two adjacent anti-dependencies. Each node `n` of `graph` becomes two nodes:
 * `2n + 1` when it is reached by an anti-dependency, and `2n` otherwise. No anti-dependency leaves `2n + 1`.
 *
 * Snapshot isolation forbids every cycle of this graph. An anti-dependency shows only that the reader started before
 * the writer committed. If any other dependency follows, it orders that commit before the start of the next
 * transaction, so time advances along the path and a cycle is impossible. If a second anti-dependency follows, it
 * constrains only the writer's start, which may be much earlier than its commit.
 */
function withoutPairs(graph: Graph): Graph {
  const { of, sizes } = graph.components(withReads | rw);
  const result = new Graph();
  for (let node = 0; node < 2 * graph.nodes; node++) result.node();
  for (const { from, to, kind, text } of graph.edges) {
    const component = of[from] ?? -1;
    if (component !== of[to] || (sizes[component] ?? 0) < 2) continue;
    result.edge(2 * from, kind === rw ? 2 * to + 1 : 2 * to, kind, text);
    // An `order` edge is not a dependency: it only leaves a helper node, which belongs to no transaction. After an
    // `order` edge, the last dependency is therefore still the anti-dependency.
    if (kind !== rw) result.edge(2 * from + 1, kind === order ? 2 * to + 1 : 2 * to, kind, text);
  }
  result.freeze();
  return result;
}

/**
 * Returns a short cycle for each strongly connected component over edges of `kinds`: the shortest of up to
 * `triesPerComponent` candidates. Each cycle has at least one edge of kind `through`.
 */
function shortestCycles(graph: Graph, kinds: number, through: number): Iterable<readonly Edge[]> {
  const { of, sizes } = graph.components(kinds);
  const best = new Map<number, readonly Edge[]>();
  const tries = new Map<number, number>();
  for (const edge of graph.edges) {
    const component = of[edge.from] ?? -1;
    if (edge.kind !== through || component !== of[edge.to] || (sizes[component] ?? 0) < 2) continue;
    const tried = tries.get(component) ?? 0;
    if (tried >= triesPerComponent) continue;
    tries.set(component, tried + 1);
    const rest = graph.path(edge.to, edge.from, kinds, (node) => of[node] === component);
    if (rest === undefined) continue;
    const known = best.get(component);
    if (known === undefined || rest.length + 1 < known.length) best.set(component, [edge, ...rest]);
  }
  return best.values();
}

/**
 * Finds cycles with exactly one anti-dependency. For each anti-dependency, it searches for a path from the writer back
 * to the reader that has no anti-dependency.
 */
function singleAntiDependencies(
  dependencies: DependencyGraph,
  anomalies: Anomalies,
  levels: Int32Array | undefined,
  maxVisits: number,
): boolean {
  const { graph } = dependencies;
  const { of, sizes } = graph.components(withReads | rw);
  const found: Array<readonly Edge[]> = [];
  let visits = 0;
  for (const edge of graph.edges) {
    const component = of[edge.from] ?? -1;
    if (edge.kind !== rw || component !== of[edge.to] || (sizes[component] ?? 0) < 2) continue;
    const highest = levels?.[edge.from] ?? Infinity;
    if (levels !== undefined && (levels[edge.to] ?? 0) >= highest) continue;
    const rest = graph.path(edge.to, edge.from, withReads, (node) => {
      visits += 1;
      return of[node] === component && (levels === undefined || node === edge.from || (levels[node] ?? 0) < highest);
    });
    if (rest !== undefined) found.push([edge, ...rest]);
    if (visits > maxVisits) break;
  }
  const known = new Set<string>();
  for (const cycle of found.sort((a, b) => a.length - b.length)) {
    const ids = transactionsIn(dependencies, cycle).toSorted().join(' ');
    if (known.has(ids)) continue;
    known.add(ids);
    report(dependencies, anomalies, 'G-single', cycle);
  }
  return visits <= maxVisits;
}

function report(
  dependencies: DependencyGraph,
  anomalies: Anomalies,
  kind: keyof typeof commonNames,
  cycle: readonly Edge[],
): void {
  const steps = dependenciesOf(dependencies, cycle);
  const ids = [...new Set(steps.map(({ from }) => from))];
  const lines = steps.map(({ from, to, kind: why, text }) => `  ${from} -${why}-> ${to}: ${text}`);
  anomalies.add({
    kind,
    transactions: ids,
    cycle: steps,
    text: [`${ids.join(', ')} form a cycle: ${commonNames[kind]}`, ...lines].join('\n'),
  });
}

/** Converts a cycle of edges to dependencies between transactions, skipping nodes that belong to no transaction. */
function dependenciesOf(dependencies: DependencyGraph, cycle: readonly Edge[]): Dependency[] {
  const begin = cycle.findIndex(({ from }) => dependencies.ownerOf(from) !== undefined);
  const turned = [...cycle.slice(begin), ...cycle.slice(0, begin)];
  const steps: Dependency[] = [];
  let from: string | undefined;
  let reason: Edge | undefined;
  for (const edge of turned) {
    from ??= dependencies.ownerOf(edge.from)?.id;
    const to = dependencies.ownerOf(edge.to)?.id;
    if (reason === undefined && edge.kind !== own && edge.kind !== order) reason = edge;
    if (to === undefined || from === undefined) continue;
    if (to !== from && reason !== undefined) {
      const text = `${reason.text?.() ?? ''}${reason.kind === time ? ` before ${to} began` : ''}`;
      steps.push({ from, to, kind: nameOf(reason.kind), text });
    }
    from = to;
    reason = undefined;
  }
  return steps;
}

function transactionsIn(dependencies: DependencyGraph, cycle: readonly Edge[]): string[] {
  return cycle.flatMap(({ from }) => dependencies.ownerOf(from)?.id ?? []);
}

function nameOf(kind: number): Dependency['kind'] {
  return kind === ww ? 'ww' : kind === wr ? 'wr' : kind === rw ? 'rw' : 'time';
}
