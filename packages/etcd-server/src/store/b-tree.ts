import sortedBtree from 'sorted-btree';

// The package is CommonJS. Imported from an ES module, its default export is the module object. In a CommonJS bundle it
// is the class.
type BTreeClass = typeof sortedBtree;

/** A sorted map. */
export const BTree: BTreeClass = (sortedBtree as unknown as { readonly default?: BTreeClass }).default ?? sortedBtree;
