import type { KeyString } from '../key-string.js';

interface TreeNode<Value> {
  readonly start: KeyString;
  readonly end: KeyString;
  value: Value;
  left: Subtree<Value>;
  right: Subtree<Value>;
  height: number;
  /** The greatest `end` in this subtree. */
  maxEnd: KeyString;
}

type Subtree<Value> = TreeNode<Value> | undefined;
type Update<Value> = (value: Value | undefined) => Value | undefined;

/**
 * A map from half-open key intervals to values. It is an AVL tree ordered by start, then end. An update takes
 * O(log n) steps, and so does finding each interval that contains a key.
 */
export class IntervalTree<Value> {
  #root: Subtree<Value>;

  /** Length of the longest path from the root. */
  get height(): number {
    return heightOf(this.#root);
  }

  /** Replaces the value of an interval with the result of `update`. Undefined means that the interval is absent. */
  update(start: KeyString, end: KeyString, update: Update<Value>): void {
    this.#root = updated(this.#root, start, end, update);
  }

  /** Visits the value of each interval that contains `key`. `visit` must not change the tree. */
  stab(key: KeyString, visit: (value: Value) => void): void {
    stab(this.#root, key, visit);
  }
}

function stab<Value>(root: Subtree<Value>, key: KeyString, visit: (value: Value) => void): void {
  for (let node = root; node !== undefined && key < node.maxEnd; node = node.left) {
    if (key < node.start) continue;
    stab(node.right, key, visit);
    if (key < node.end) visit(node.value);
  }
}

function updated<Value>(node: Subtree<Value>, start: KeyString, end: KeyString, update: Update<Value>): Subtree<Value> {
  if (node === undefined) {
    const value = update(undefined);
    if (value === undefined) return undefined;
    return { start, end, value, left: undefined, right: undefined, height: 1, maxEnd: end };
  }
  if (start === node.start && end === node.end) {
    const value = update(node.value);
    if (value === undefined) return withoutRoot(node);
    node.value = value;
    return node;
  }
  if (start === node.start ? end < node.end : start < node.start) node.left = updated(node.left, start, end, update);
  else node.right = updated(node.right, start, end, update);
  return balanced(node);
}

function withoutRoot<Value>({ left, right }: TreeNode<Value>): Subtree<Value> {
  if (left === undefined || right === undefined) return left ?? right;
  let successor = right;
  while (successor.left !== undefined) successor = successor.left;
  successor.right = withoutFirst(right);
  successor.left = left;
  return balanced(successor);
}

function withoutFirst<Value>(node: TreeNode<Value>): Subtree<Value> {
  if (node.left === undefined) return node.right;
  node.left = withoutFirst(node.left);
  return balanced(node);
}

/** Restores the AVL invariant at a node whose subtrees differ in height by at most two. */
function balanced<Value>(node: TreeNode<Value>): TreeNode<Value> {
  const skew = skewOf(node);
  if (skew > 1) {
    if (skewOf(node.left!) < 0) node.left = rotatedLeft(node.left!);
    return rotatedRight(node);
  }
  if (skew < -1) {
    if (skewOf(node.right!) > 0) node.right = rotatedRight(node.right!);
    return rotatedLeft(node);
  }
  return summarized(node);
}

function rotatedLeft<Value>(node: TreeNode<Value>): TreeNode<Value> {
  const top = node.right!;
  node.right = top.left;
  top.left = summarized(node);
  return summarized(top);
}

function rotatedRight<Value>(node: TreeNode<Value>): TreeNode<Value> {
  const top = node.left!;
  node.left = top.right;
  top.right = summarized(node);
  return summarized(top);
}

function summarized<Value>(node: TreeNode<Value>): TreeNode<Value> {
  const { left, right } = node;
  let maxEnd = node.end;
  if (left !== undefined && left.maxEnd > maxEnd) maxEnd = left.maxEnd;
  if (right !== undefined && right.maxEnd > maxEnd) maxEnd = right.maxEnd;
  node.maxEnd = maxEnd;
  node.height = 1 + Math.max(heightOf(left), heightOf(right));
  return node;
}

function skewOf({ left, right }: TreeNode<unknown>): number {
  return heightOf(left) - heightOf(right);
}

function heightOf(node: Subtree<unknown>): number {
  return node?.height ?? 0;
}
