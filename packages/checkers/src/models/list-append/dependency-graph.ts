import type { ListElement } from '../../history/transaction/entry.js';
import type { Transaction } from '../../history/transaction/transaction.js';
import type { ListRead } from './list-reads.js';
import { name } from './list-reads.js';
import { Graph, edgeKinds } from './graph.js';
import type { ListVersions } from './version-orders.js';

/**
 * The transactions that appended an element to a list and committed, but whose element was never read. `end` is a helper
 * node with an edge to each of them. A helper node belongs to no transaction, and only reduces the number of edges.
 */
interface Unseen {
  readonly end: number;
  readonly writers: ReadonlySet<number>;
}

/**
 * The dependency graph of a history's transactions. Under snapshot isolation, a pessimistic transaction that also reads
 * its snapshot is split into two nodes. The node of its snapshot reads precedes the node of its locking reads and
 * writes.
 */
export class DependencyGraph {
  readonly graph = new Graph();
  readonly #snapshot = new Map<Transaction, number>();
  readonly #main = new Map<Transaction, number>();
  readonly #owners = new Map<number, Transaction>();

  constructor(
    transactions: readonly Transaction[],
    lists: Iterable<ListVersions>,
    { realTime, serializable }: { readonly realTime: boolean; readonly serializable: boolean },
  ) {
    for (const transaction of transactions) this.#addNodes(transaction, serializable);
    for (const list of lists) this.#addList(list);
    this.#addTimes(
      transactions,
      ({ startTs }) => startTs,
      ({ commitTs }) => commitTs,
      ({ id, commitTs }) => `${id} committed at ${commitTs}`,
    );
    if (realTime) {
      this.#addTimes(
        transactions,
        ({ invoked }) => BigInt(invoked),
        ({ completed }) => (completed === Infinity ? undefined : BigInt(completed)),
        ({ id }) => `${id} completed`,
      );
    }
    this.graph.freeze();
  }

  /** The transaction of a node; undefined for a helper node. */
  ownerOf(node: number): Transaction | undefined {
    return this.#owners.get(node);
  }

  #addNodes(transaction: Transaction, serializable: boolean): void {
    const main = this.#node(transaction);
    this.#main.set(transaction, main);
    const isSplit =
      !serializable &&
      transaction.mode === 'pessimistic' &&
      transaction.steps.some((step) => step.op === 'list' && step.current !== true);
    const snapshot = isSplit ? this.#node(transaction) : main;
    this.#snapshot.set(transaction, snapshot);
    if (isSplit) this.graph.edge(snapshot, main, edgeKinds.own);
  }

  #node(transaction: Transaction): number {
    const node = this.graph.node();
    this.#owners.set(node, transaction);
    return node;
  }

  #addList({ key, appends, order, reads }: ListVersions): void {
    const writers = order.map((element) => {
      const transaction = appends.get(element)?.transaction;
      return transaction === undefined ? undefined : this.#main.get(transaction);
    });
    const id = (node: number | undefined): string => (node === undefined ? '?' : (this.#owners.get(node)?.id ?? '?'));
    const text = (element: ListElement | undefined): string => JSON.stringify(element);
    for (let at = 1; at < order.length; at++) {
      const [before, writer] = [writers[at - 1], writers[at]];
      if (before === undefined || writer === undefined) continue;
      const why = (): string =>
        `${id(before)} appended ${text(order[at - 1])} to ${name(key)}, and ${id(writer)} appended ${text(order[at])} after it`;
      this.graph.edge(before, writer, edgeKinds.ww, why);
    }
    const unseen = this.#addUnseen(key, appends, order, writers.at(-1), id);
    for (const read of reads) this.#addRead(read, order, writers, unseen, id);
  }

  /** Orders the committed appends that no read saw after all observed ones. Their order among themselves is unknown. */
  #addUnseen(
    key: string,
    appends: ListVersions['appends'],
    order: readonly ListElement[],
    last: number | undefined,
    id: (node: number | undefined) => string,
  ): Unseen | undefined {
    const writers = new Set<number>();
    for (const { seen, transaction } of appends.values()) {
      // An undetermined transaction has a node only if one of its appends was read, which proves that all of them
      // committed.
      const node = seen ? undefined : this.#main.get(transaction);
      if (node !== undefined) writers.add(node);
    }
    if (writers.size === 0) return undefined;
    const end = this.graph.node();
    for (const writer of writers) this.graph.edge(end, writer, edgeKinds.order);
    const why = (): string =>
      `${id(last)} appended ${JSON.stringify(order.at(-1))} to ${name(key)}, the last element that any read saw`;
    if (last !== undefined) this.graph.edge(last, end, edgeKinds.ww, why);
    return { end, writers };
  }

  #addRead(
    { transaction, key, elements, current }: ListRead,
    order: readonly ListElement[],
    writers: ReadonlyArray<number | undefined>,
    unseen: Unseen | undefined,
    id: (node: number | undefined) => string,
  ): void {
    const reader = (current ? this.#main : this.#snapshot).get(transaction);
    const main = this.#main.get(transaction);
    if (reader === undefined) return;
    const length = elements.length;
    const writer = writers[length - 1];
    const text = (at: number): string => JSON.stringify(order[at]);
    if (writer !== undefined && writer !== main) {
      const why = (): string =>
        `${id(writer)} appended ${text(length - 1)} to ${name(key)}, which ${transaction.id} read`;
      this.graph.edge(writer, reader, edgeKinds.wr, why);
    }
    // A read that misses the next element has an anti-dependency on its writer, unless that is the reader itself.
    if (length < order.length) {
      const next = writers[length];
      const why = (): string =>
        `${transaction.id} read ${name(key)} without ${text(length)}, which ${id(next)} appended`;
      if (next !== undefined && next !== main) this.graph.edge(reader, next, edgeKinds.rw, why);
      return;
    }
    if (unseen === undefined) return;
    const last = length === 0 ? 'the start of the list' : text(length - 1);
    const why = (): string => `${transaction.id} read ${name(key)} without the elements appended after ${last}`;
    if (main === undefined || !unseen.writers.has(main)) this.graph.edge(reader, unseen.end, edgeKinds.rw, why);
    else for (const writer of unseen.writers) if (writer !== main) this.graph.edge(reader, writer, edgeKinds.rw, why);
  }

  /**
   * Adds paths from each transaction to the transactions that began after it ended. The paths share a time-ordered
   * chain of helper nodes, which keeps the number of edges linear.
   */
  #addTimes(
    transactions: readonly Transaction[],
    startOf: (transaction: Transaction) => bigint | undefined,
    endOf: (transaction: Transaction) => bigint | undefined,
    why: (before: Transaction) => string,
  ): void {
    const ends: Array<{ readonly at: bigint; readonly transaction: Transaction }> = [];
    const starts: Array<{ readonly at: bigint; readonly transaction: Transaction }> = [];
    for (const transaction of transactions) {
      const [start, end] = [startOf(transaction), endOf(transaction)];
      if (start !== undefined && end !== undefined && end <= start) continue;
      if (start !== undefined) starts.push({ at: start, transaction });
      if (end !== undefined) ends.push({ at: end, transaction });
    }
    const byTime = (a: { at: bigint }, b: { at: bigint }): number => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0);
    ends.sort(byTime);
    starts.sort(byTime);
    let chain: number | undefined;
    let over = 0;
    for (const { at, transaction } of starts) {
      for (let end = ends[over]; end !== undefined && end.at <= at; end = ends[++over]) {
        const node = this.graph.node();
        if (chain !== undefined) this.graph.edge(chain, node, edgeKinds.order);
        const before = end.transaction;
        const writer = this.#main.get(before);
        if (writer !== undefined) this.graph.edge(writer, node, edgeKinds.time, () => why(before));
        chain = node;
      }
      const began = this.#snapshot.get(transaction);
      if (chain !== undefined && began !== undefined) this.graph.edge(chain, began, edgeKinds.order);
    }
  }
}
