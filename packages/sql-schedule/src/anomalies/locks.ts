/** Schedules with unexpected lock waits, or with a connection that is lost during COMMIT. */
export const locks = {
  'update-meets-open-insert': `
    # Does UPDATE wait for a row that another session has inserted but not committed?
    setup: CREATE TABLE parcel (id INT PRIMARY KEY, zone INT NOT NULL)
    setup: INSERT INTO parcel VALUES (1, 1), (2, 1)

    A: BEGIN
    A: INSERT INTO parcel VALUES (3, 1) => 1 changed
    B: UPDATE parcel SET zone = 9 WHERE zone = 1 => waits for A (row)
       when read committed => 2 changed
       when tidb => 2 changed
    A: COMMIT
    B: => 3 changed

    finally: SELECT zone FROM parcel WHERE id = 3 => 9
       when read committed => 1
       when tidb => 1`,

  'refused-insert-leaves-a-lock': `
    # An INSERT refused as duplicate still locks the existing row
    setup: CREATE TABLE desk (id INT PRIMARY KEY, team VARCHAR(10))
    setup: INSERT INTO desk VALUES (1, 'north')

    A: BEGIN
    A: INSERT INTO desk VALUES (1, 'south') => error 1062
    B: UPDATE desk SET team = 'east' WHERE id = 1 => waits for A (row)
       when tidb => 1 changed
    A: ROLLBACK
    B: => 1 changed`,

  'skip-locked-with-sort-finds-nothing': `
    # SKIP LOCKED with ORDER BY finds no job although two are free; an index that delivers the order helps
    setup: CREATE TABLE job (id INT PRIMARY KEY, state VARCHAR(8) NOT NULL, made INT NOT NULL, KEY by_state (state))
    setup: INSERT INTO job VALUES (1, 'new', 1), (2, 'new', 2), (3, 'new', 3)
    setup: CREATE TABLE job2 (id INT PRIMARY KEY, state VARCHAR(8) NOT NULL, made INT NOT NULL, KEY by_both (state, made))
    setup: INSERT INTO job2 SELECT * FROM job

    A: BEGIN
    B: BEGIN
    A: SELECT id FROM job WHERE state = 'new' ORDER BY made LIMIT 1 FOR UPDATE SKIP LOCKED => 1
    B: SELECT id FROM job WHERE state = 'new' ORDER BY made LIMIT 1 FOR UPDATE SKIP LOCKED => no rows
       when tidb => 1
    A: SELECT id FROM job2 WHERE state = 'new' ORDER BY made LIMIT 1 FOR UPDATE SKIP LOCKED => 1
    B: SELECT id FROM job2 WHERE state = 'new' ORDER BY made LIMIT 1 FOR UPDATE SKIP LOCKED => 2
       when tidb => 1`,

  'children-of-two-parents-crosswise': `
    # Two transactions insert children of the same two parents in opposite order
    needs: foreign-keys
    setup: CREATE TABLE shelf (id INT PRIMARY KEY)
    setup: CREATE TABLE book (id INT PRIMARY KEY, shelf_id INT NOT NULL, FOREIGN KEY (shelf_id) REFERENCES shelf (id))
    setup: INSERT INTO shelf VALUES (1), (2)

    # TiDB rejects shared locks under fair locking, which new clusters enable.
    A: SET SESSION tidb_pessimistic_txn_fair_locking = OFF => skipped
       when tidb_foreign_key_check_in_shared_lock=on => done
    B: SET SESSION tidb_pessimistic_txn_fair_locking = OFF => skipped
       when tidb_foreign_key_check_in_shared_lock=on => done
    A: BEGIN
    B: BEGIN
    A: INSERT INTO book VALUES (10, 1) => 1 changed
    B: INSERT INTO book VALUES (20, 2) => 1 changed
    A: INSERT INTO book VALUES (11, 2) => 1 changed
       when tidb => waits for B (row)
       when tidb_foreign_key_check_in_shared_lock=on => 1 changed
    B: INSERT INTO book VALUES (21, 1) => 1 changed
       when tidb => error conflict
       when tidb_foreign_key_check_in_shared_lock=on => 1 changed
    A: => 1 changed
    A: COMMIT
    B: COMMIT

    finally: SELECT id FROM book ORDER BY id => (10), (11), (20), (21)
       when tidb => (10), (11)
       when tidb_foreign_key_check_in_shared_lock=on => (10), (11), (20), (21)`,

  'parent-delete-against-open-child': `
    # Delete a parent while a child insert is open, and the other way round
    needs: foreign-keys
    setup: CREATE TABLE route (id INT PRIMARY KEY)
    setup: CREATE TABLE stop (id INT PRIMARY KEY, route_id INT NOT NULL, FOREIGN KEY (route_id) REFERENCES route (id))
    setup: INSERT INTO route VALUES (1), (2)

    A: BEGIN
    A: INSERT INTO stop VALUES (1, 1) => 1 changed
    B: DELETE FROM route WHERE id = 1 => waits for A (row)
    A: COMMIT
    B: => error 1451

    B: BEGIN
    B: DELETE FROM route WHERE id = 2 => 1 changed
    A: INSERT INTO stop VALUES (2, 2) => waits for B (row)
    B: COMMIT
    A: => error 1452

    finally: SELECT id, route_id FROM stop => (1, 1)`,

  'commit-cut-off': `
    # Connection lost while COMMIT is under way: was it stored? A global read lock holds it still
    needs: global-read-lock
    setup: CREATE TABLE payment (request VARCHAR(8) PRIMARY KEY, amount INT NOT NULL)

    A: SELECT CONNECTION_ID() => $victim
    A: BEGIN
    A: INSERT INTO payment VALUES ('r1', 5) => 1 changed
    B: FLUSH TABLES WITH READ LOCK
    A: COMMIT => waits (global)
    B: KILL $victim
    A: => error connection
    B: [eventually] SELECT COUNT(*) FROM information_schema.processlist WHERE id = $victim => 0
    B: UNLOCK TABLES

    # The same request once more: 1062 would mean that it was stored.
    C: INSERT INTO payment VALUES ('r1', 5) => 1 changed
    C: INSERT INTO payment VALUES ('r1', 5) => error 1062`,

  'commit-answer-lost': `
    # The answer to COMMIT never arrives; the same request key tells what became of it
    setup: CREATE TABLE payment (request VARCHAR(8) PRIMARY KEY, amount INT NOT NULL)

    A: BEGIN
    A: INSERT INTO payment VALUES ('r1', 5) => 1 changed
    A: [lose answer] COMMIT => error connection
    A: [reconnect]
    A: [eventually] SELECT amount FROM payment => 5
    A: INSERT INTO payment VALUES ('r1', 5) => error 1062`,
} as const;
