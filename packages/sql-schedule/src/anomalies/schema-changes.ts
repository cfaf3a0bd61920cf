/** Schedules that run DDL while transactions are open. */
export const schemaChanges = {
  'failed-ddl-still-commits': `
    # A failed CREATE TABLE inside a transaction commits what came before
    setup: CREATE TABLE note (id INT PRIMARY KEY)

    A: BEGIN
    A: INSERT INTO note VALUES (1) => 1 changed
    B: SELECT id FROM note => no rows
    # TiDB reports 8028 instead if any other schema changes at that moment.
    A: CREATE TABLE note (id INT) => error 1050
       when tidb => error 1050 or error 8028
    B: SELECT id FROM note => 1
    A: ROLLBACK

    finally: SELECT id FROM note => 1`,

  'snapshot-older-than-table': `
    # A long read transaction meets tables altered or truncated after its snapshot
    setup: CREATE TABLE menu (id INT PRIMARY KEY, price INT)
    setup: INSERT INTO menu VALUES (1, 5)
    setup: CREATE TABLE tally (id INT PRIMARY KEY)
    setup: INSERT INTO tally VALUES (1), (2)

    A: START TRANSACTION WITH CONSISTENT SNAPSHOT
    B: ALTER TABLE menu MODIFY price VARCHAR(10)
    A: SELECT id, price FROM menu => error schema-changed
    B: TRUNCATE TABLE tally
    A: SELECT COUNT(*) FROM tally => error schema-changed
       when tidb => 0
    A: COMMIT
    A: SELECT id, price FROM menu => (1, '5')`,

  'type-change-beside-open-transaction': `
    # Column type changed while a transaction is open, which then inserts
    setup: CREATE TABLE gauge (id INT PRIMARY KEY, v INT)
    setup: INSERT INTO gauge VALUES (1, 1)

    A: BEGIN
    B: ALTER TABLE gauge MODIFY v VARCHAR(10)
    A: INSERT INTO gauge VALUES (2, 2) => 1 changed
       when tidb => error schema-changed
    A: COMMIT

    finally: SELECT id, v FROM gauge ORDER BY id => (1, '1'), (2, '2')
       when tidb => (1, '1')`,

  'schema-change-beside-open-writer': `
    # Unrelated CREATE, ADD INDEX and DROP TABLE while a writer is open
    setup: CREATE TABLE score (id INT PRIMARY KEY, pts INT)
    setup: INSERT INTO score VALUES (1, 1)

    A: BEGIN
    A: UPDATE score SET pts = pts => 0 changed
    B: CREATE TABLE unrelated (id INT)
    A: COMMIT

    A: BEGIN
    A: UPDATE score SET pts = 2 WHERE id = 1 => 1 changed
    B: ALTER TABLE score ADD INDEX by_pts (pts) => waits (metadata)
       when tidb_enable_metadata_lock=off => done
    A: COMMIT
       when tidb_enable_metadata_lock=off => error schema-changed
    B: => done

    A: BEGIN
    A: INSERT INTO score VALUES (2, 5) => 1 changed
    B: DROP TABLE score => waits (metadata)
       when tidb_enable_metadata_lock=off => done
    A: INSERT INTO score VALUES (3, 5) => 1 changed
    A: COMMIT
       when tidb_enable_metadata_lock=off => error schema-changed
    B: => done

    finally: SHOW TABLES LIKE 'score' => no rows`,
} as const;
