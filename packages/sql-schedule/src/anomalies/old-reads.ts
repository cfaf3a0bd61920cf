/** Schedules in which a transaction misses existing data or sees data that it should not. */
export const oldReads = {
  'snapshot-starts-at-begin-or-first-read': `
    # When does a transaction stop seeing other commits: at BEGIN or at its first read?
    setup: CREATE TABLE stock (sku INT PRIMARY KEY, qty INT NOT NULL)
    setup: INSERT INTO stock VALUES (1, 5)

    A: BEGIN
    B: UPDATE stock SET qty = 4 => 1 changed
    A: SELECT qty FROM stock => 4
       when tidb and repeatable read => 5
    B: UPDATE stock SET qty = 3 => 1 changed
    A: SELECT qty FROM stock => 4
       when tidb and repeatable read => 5
       when read committed => 3
    A: COMMIT

    A: START TRANSACTION WITH CONSISTENT SNAPSHOT
    B: UPDATE stock SET qty = 2 => 1 changed
    A: SELECT qty FROM stock => 3
       when read committed => 2
    A: COMMIT`,

  'upsert-succeeds-row-unreadable': `
    # INSERT ... ON DUPLICATE KEY UPDATE succeeds, the next SELECT finds no row
    setup: CREATE TABLE pref (name VARCHAR(10) PRIMARY KEY, val INT NOT NULL)

    B: BEGIN
    B: SELECT val FROM pref WHERE name = 'theme' => no rows
    A: BEGIN
    A: INSERT INTO pref VALUES ('theme', 7) ON DUPLICATE KEY UPDATE val = VALUES(val) => 1 changed
    B: INSERT INTO pref VALUES ('theme', 7) ON DUPLICATE KEY UPDATE val = VALUES(val) => waits for A (row)
    A: COMMIT
    B: => 0 changed
       when innodb_snapshot_isolation=on => error conflict
    B: SELECT val FROM pref WHERE name = 'theme' => no rows
       when innodb_snapshot_isolation=on => 7
       when read committed => 7
    B: SELECT val FROM pref WHERE name = 'theme' FOR UPDATE => 7
    B: COMMIT`,

  'find-or-create-blind-after-duplicate': `
    # Find-or-create: duplicate key error, and then the row still cannot be found
    setup: CREATE TABLE tag (id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(10) NOT NULL UNIQUE)

    A: BEGIN
    B: BEGIN
    A: SELECT name FROM tag WHERE name = 'new' => no rows
    B: SELECT name FROM tag WHERE name = 'new' => no rows
    A: INSERT INTO tag (name) VALUES ('new') => 1 changed
    B: INSERT INTO tag (name) VALUES ('new') => waits for A (row)
    A: COMMIT
    B: => error 1062
    B: SELECT name FROM tag WHERE name = 'new' => no rows
       when read committed => 'new'
    B: SELECT name FROM tag WHERE name = 'new' FOR UPDATE => 'new'
       when innodb_snapshot_isolation=on => error conflict
    B: COMMIT`,

  'autocommit-left-off-in-pool': `
    # A pooled connection comes back with autocommit off: stale reads, then lost writes
    setup: CREATE TABLE visit (id INT PRIMARY KEY)

    # The first borrower:
    A: SET autocommit = 0
    A: INSERT INTO visit VALUES (1) => 1 changed
    A: COMMIT

    # Those after it:
    A: SELECT COUNT(*) FROM visit => 1
    B: INSERT INTO visit VALUES (2) => 1 changed
    A: SELECT COUNT(*) FROM visit => 1
       when read committed => 2
    A: INSERT INTO visit VALUES (3) => 1 changed
    B: SELECT COUNT(*) FROM visit => 2
    A: ROLLBACK

    # A pool that makes connections as new:
    A: [release]
    A: SELECT @@autocommit => 1

    finally: SELECT id FROM visit ORDER BY id => (1), (2)`,

  'time-zone-left-on-connection': `
    # One pooled connection keeps another time zone: TIMESTAMP values shift by hours
    setup: CREATE TABLE alarm (id INT PRIMARY KEY, at_ts TIMESTAMP NULL, at_dt DATETIME)

    A: SET time_zone = '+05:00'
    B: SET time_zone = '+00:00'
    A: INSERT INTO alarm VALUES (1, '2026-03-01 12:00:00', '2026-03-01 12:00:00') => 1 changed
    B: INSERT INTO alarm VALUES (2, '2026-03-01 12:00:00', '2026-03-01 12:00:00') => 1 changed
    B: SELECT id, at_ts, at_dt FROM alarm ORDER BY id
       => (1, '2026-03-01 07:00:00', '2026-03-01 12:00:00'), (2, '2026-03-01 12:00:00', '2026-03-01 12:00:00')
    B: SELECT id FROM alarm WHERE at_ts = '2026-03-01 12:00:00' => 2
    A: SELECT id FROM alarm WHERE at_ts = '2026-03-01 12:00:00' => 1

    finally: SELECT TIMESTAMPDIFF(HOUR, MIN(at_ts), MAX(at_ts)) FROM alarm => 5`,
} as const;
