import type { Capability, SqlProduct } from '@tikv-client/sql-session';
import type { Anomaly } from './hermitage.js';
import type { AnomalyVerdict, ProbeOptions } from './probe-isolation.js';

/** The isolation levels, under names that are independent of the server. */
export const isolationLevels = {
  RU: 'READ UNCOMMITTED',
  RC: 'READ COMMITTED',
  RR: 'REPEATABLE READ',
  SI: 'snapshot isolation that refuses conflicts',
  SER: 'SERIALIZABLE',
} as const;

/** A server configuration for transactions, and the anomalies that it allows. */
export interface IsolationProfile {
  /** The profile's display name. */
  readonly name: string;
  /** The isolation level that it provides. */
  readonly level: keyof typeof isolationLevels;
  /** The servers that it applies to. */
  readonly products: readonly SqlProduct[];
  /** The features that it requires. */
  readonly needs: readonly Capability[];
  /** The options that select it. */
  readonly options: Pick<ProbeOptions, 'isolation' | 'prepare' | 'begin'>;
  /** The expected verdict for each anomaly. */
  readonly expected: Readonly<Record<Anomaly, AnomalyVerdict>>;
}

const order = [
  'G0',
  'G1a',
  'G1b',
  'G1c',
  'OTV',
  'PMP',
  'PMP write',
  'P4',
  'G-single',
  'G-single predicate',
  'G-single write',
  'G2-item',
  'G2',
  'G2 two edges',
] as const satisfies readonly Anomaly[];

/** Parses a profile's space-separated verdicts, one for each anomaly in `order`. */
function column(text: string): Record<Anomaly, AnomalyVerdict> {
  const verdicts = text.split(' ').map((word) => (/^\d+$/.test(word) ? Number(word) : (word as AnomalyVerdict)));
  return Object.fromEntries(order.map((anomaly, place) => [anomaly, verdicts[place]])) as Record<
    Anomaly,
    AnomalyVerdict
  >;
}

const innodb = ['mariadb', 'mysql'] as const;

/**
 * The known isolation profiles. InnoDB's were measured on MariaDB 10.11 and MySQL 9.6, and TiDB's on unistore, its
 * built-in store. TiDB takes its snapshot at BEGIN rather than
 * at the first read. Every session begins before the first move, so under REPEATABLE READ the reader of `G2 two edges`
 * sees no anomaly.
 */
export const isolationProfiles: readonly IsolationProfile[] = [
  {
    name: 'InnoDB READ UNCOMMITTED',
    level: 'RU',
    products: innodb,
    needs: ['read-uncommitted'],
    options: { isolation: 'READ UNCOMMITTED' },
    expected: column('waits seen seen seen seen seen seen seen seen seen seen seen seen seen'),
  },
  {
    name: 'InnoDB READ COMMITTED',
    level: 'RC',
    products: innodb,
    needs: [],
    options: { isolation: 'READ COMMITTED' },
    expected: column('waits versions versions versions waits seen seen seen seen seen seen seen seen seen'),
  },
  {
    name: 'InnoDB REPEATABLE READ',
    level: 'RR',
    products: innodb,
    needs: [],
    options: { isolation: 'REPEATABLE READ' },
    expected: column('waits versions versions versions waits versions seen seen versions versions seen seen seen seen'),
  },
  {
    name: 'InnoDB REPEATABLE READ with innodb_snapshot_isolation',
    level: 'SI',
    products: innodb,
    needs: ['snapshot-isolation-switch'],
    options: { isolation: 'REPEATABLE READ', prepare: ['SET SESSION innodb_snapshot_isolation = ON'] },
    expected: column('waits versions versions versions waits versions 1020 1020 versions versions 1020 seen seen seen'),
  },
  {
    name: 'InnoDB SERIALIZABLE',
    level: 'SER',
    products: innodb,
    needs: ['serializable'],
    options: { isolation: 'SERIALIZABLE' },
    expected: column('waits waits waits 1213 waits waits waits 1213 waits waits 1213 1213 1213 1213'),
  },
  {
    name: 'TiDB READ COMMITTED',
    level: 'RC',
    products: ['tidb'],
    needs: [],
    options: { isolation: 'READ COMMITTED', begin: 'BEGIN PESSIMISTIC' },
    expected: column('waits versions versions versions waits seen seen seen seen seen seen seen seen seen'),
  },
  {
    name: 'TiDB REPEATABLE READ, pessimistic',
    level: 'RR',
    products: ['tidb'],
    needs: [],
    options: { isolation: 'REPEATABLE READ', begin: 'BEGIN PESSIMISTIC' },
    expected: column(
      'waits versions versions versions waits versions seen seen versions versions seen seen seen versions',
    ),
  },
  {
    name: 'TiDB REPEATABLE READ, optimistic',
    level: 'SI',
    products: ['tidb'],
    needs: ['optimistic-transactions'],
    options: { isolation: 'REPEATABLE READ', begin: 'BEGIN OPTIMISTIC' },
    expected: column(
      '9007 versions versions versions 9007 versions 9007 9007 versions versions 9007 seen seen versions',
    ),
  },
];
