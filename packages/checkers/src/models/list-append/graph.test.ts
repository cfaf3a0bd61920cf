import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Graph } from './graph.js';

type Drawn = readonly (readonly [from: number, to: number, kind: number])[];
const nodes = 6;
/** Small random graphs with edges of the kinds 1 and 2, generated once. */
const drawn = fc.sample<Drawn>(
  fc.array(fc.tuple(fc.nat(nodes - 1), fc.nat(nodes - 1), fc.constantFrom(1, 2)), { maxLength: 9 }),
  { seed: 9, numRuns: 100 },
);

function graphOf(edges: Drawn): Graph {
  const graph = new Graph();
  for (let node = 0; node < nodes; node++) graph.node();
  for (const [from, to, kind] of edges) graph.edge(from, to, kind);
  graph.freeze();
  return graph;
}

/** Returns the lengths of the shortest paths over edges of `kinds` by brute force, with `Infinity` for no path. */
function distances(edges: Drawn, kinds: number): number[][] {
  const length = Array.from({ length: nodes }, (_, from) =>
    Array.from({ length: nodes }, (_unused, to) => (from === to ? 0 : Infinity)),
  );
  const at = (from: number, to: number): number => length[from]?.[to] ?? Infinity;
  for (const [from, to, kind] of edges) if ((kind & kinds) !== 0 && from !== to) length[from]![to] = 1;
  for (let by = 0; by < nodes; by++)
    for (let from = 0; from < nodes; from++)
      for (let to = 0; to < nodes; to++) length[from]![to] = Math.min(at(from, to), at(from, by) + at(by, to));
  return length;
}

const isWay = (kinds: number, [from, to, kind]: Drawn[number]): boolean => (kind & kinds) !== 0 && from !== to;

describe.each([1, 2, 3])('over edges of kinds %i', (kinds) => {
  const cases = drawn.map((edges) => ({ edges, length: distances(edges, kinds) }));

  test('components are the nodes that reach each other', () => {
    const found = cases.map(({ edges }) => {
      const { of, sizes } = graphOf(edges).components(kinds);
      return [...of].map((one) => ({ size: sizes[one], members: [...of.keys()].filter((other) => of[other] === one) }));
    });
    const wanted = cases.map(({ length }) =>
      length.map((row, from) => {
        const members = [...row.keys()].filter((to) => row[to]! + length[to]![from]! < Infinity);
        return { size: members.length, members };
      }),
    );
    expect(found).toEqual(wanted);
  });

  test('a level is one above the highest predecessor, and a cycle has no levels', () => {
    const found = cases.map(({ edges }) => graphOf(edges).levels(kinds));
    const wanted = cases.map(({ edges, length }, at) => {
      const ways = edges.filter((edge) => isWay(kinds, edge));
      if (ways.some(([from, to]) => length[to]![from]! < Infinity)) return undefined;
      const before = (node: number): number[] => ways.flatMap(([from, to]) => (to === node ? [found[at]![from]!] : []));
      return Int32Array.from({ length: nodes }, (_, node) => 1 + Math.max(-1, ...before(node)));
    });
    expect(found).toEqual(wanted);
  });

  test('paths are shortest, connected, and use only accepted nodes', () => {
    for (const closed of [undefined, 3]) {
      const found = cases.map(({ edges }) => {
        const graph = graphOf(edges);
        return [1, 2, 4, 5].map((to) => {
          const path = graph.path(0, to, kinds, (node) => node !== closed);
          if (path === undefined) return Infinity;
          const joins = path.every(({ from, kind }, at) => from === (path[at - 1]?.to ?? 0) && (kind & kinds) !== 0);
          return joins && path.at(-1)?.to === to ? path.length : -1;
        });
      });
      const wanted = cases.map(({ edges }) => {
        const length = distances(
          edges.filter(([from, to]) => from !== closed && to !== closed),
          kinds,
        );
        return [1, 2, 4, 5].map((to) => length[0]![to]);
      });
      expect(found).toEqual(wanted);
    }
  });
});
