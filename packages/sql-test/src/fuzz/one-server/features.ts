/** The features of tables. */
const tableFeatures = [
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

/** The features that only the schedules with schema changes use. */
export const changeFeatures = [
  'not-null',
  'global-indexes',
  'expression-indexes',
  'partial-indexes',
  'added-columns',
  'dropped-columns',
  'modified-columns',
  'added-indexes',
  'dropped-indexes',
  'changed-constraints',
  'repartitioning',
  'reorganized-partitions',
  'dropped-partitions',
  'schema-states',
  'cancelled-changes',
] as const;

/** Those of these features that a finding needs are part of its signature, in this order. */
export const signatureFeatures = [...tableFeatures, ...changeFeatures] as const;

/** Every feature. Those of statements are not part of a signature, because many statements can trigger one bug. */
export const fuzzFeatures = [
  ...signatureFeatures,
  'schema-changes',
  'descending-scans',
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
