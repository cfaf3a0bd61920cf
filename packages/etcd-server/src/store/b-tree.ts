import sortedBtree from 'sorted-btree';

// The package is CommonJS: as an ES module its default export is the whole module object, bundled to CommonJS it is the class.
type BTreeClass = typeof sortedBtree;

/** A map whose keys are in order. */
export const BTree: BTreeClass = (sortedBtree as unknown as { readonly default?: BTreeClass }).default ?? sortedBtree;
