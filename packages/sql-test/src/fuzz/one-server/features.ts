/** The features of tables. Those that a finding needs are part of its signature, in this order. */
export const tableFeatures = [
  'strings',
  'collations',
  'unsigned',
  'decimals',
  'dates',
  'unique-keys',
  'prefix-keys',
  'composite-keys',
  'descending-keys',
  'clustered-keys',
  'nonclustered-keys',
  'generated-columns',
  'partitions',
  'foreign-keys',
  'check-constraints',
] as const;

/** Every feature. Those of statements are not part of a signature, because many statements can trigger one bug. */
export const fuzzFeatures = [
  ...tableFeatures,
  'nulls',
  'savepoints',
  'replace',
  'upserts',
  'joins',
  'locking-reads',
  'table-check',
] as const;

/** A part of SQL that `fuzzServer` generates, unless the server lacks it or the caller excludes it. */
export type FuzzFeature = (typeof fuzzFeatures)[number];
