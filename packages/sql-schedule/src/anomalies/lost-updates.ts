/** Schedules about lost updates, write skew, and transactions that a lock wait timeout leaves half done. */
export const lostUpdates = {
  'whole-row-save-undoes-other-column': `
    # Two users change different columns; a save that writes the whole row undoes one of them
    setup: CREATE TABLE contact (id INT PRIMARY KEY, mail VARCHAR(10), phone VARCHAR(10))
    setup: INSERT INTO contact VALUES (1, 'old@x', '100')

    A: SELECT mail, phone FROM contact => ('old@x', '100')
    B: SELECT mail, phone FROM contact => ('old@x', '100')
    A: UPDATE contact SET mail = 'new@x', phone = '100' => 1 changed
    B: UPDATE contact SET mail = 'old@x', phone = '200' => 1 changed

    finally: SELECT mail, phone FROM contact => ('old@x', '200')`,

  'named-lock-freed-before-commit': `
    # A named lock is released before COMMIT, so the next holder reads the old value
    needs: named-locks
    setup: CREATE TABLE counter (id INT PRIMARY KEY, v INT NOT NULL)
    setup: INSERT INTO counter VALUES (1, 5)

    A: BEGIN
    A: SELECT GET_LOCK('counter', 1) => 1
    A: SELECT v FROM counter => 5
    B: SELECT GET_LOCK('counter', 0) => 0
    A: UPDATE counter SET v = 6 => 1 changed
    A: SELECT RELEASE_LOCK('counter') => 1
    B: SELECT GET_LOCK('counter', 0) => 1
    B: SELECT v FROM counter => 5
    A: COMMIT
    B: UPDATE counter SET v = 6 => 0 changed

    finally: SELECT v FROM counter => 6`,

  'insert-if-count-below-cap': `
    # INSERT ... SELECT guarded by COUNT(*) below a limit, by two sessions at once
    setup: CREATE TABLE ticket (id INT AUTO_INCREMENT PRIMARY KEY, event INT, member INT, KEY by_member (event, member))
    setup: INSERT INTO ticket (event, member) VALUES (7, 3)

    A: BEGIN
    A: INSERT INTO ticket (event, member)
       SELECT 7, 3 FROM DUAL WHERE (SELECT COUNT(*) FROM ticket WHERE event = 7 AND member = 3) < 2 => 1 changed
    B: INSERT INTO ticket (event, member)
       SELECT 7, 3 FROM DUAL WHERE (SELECT COUNT(*) FROM ticket WHERE event = 7 AND member = 3) < 2 => waits for A (row)
       when read committed => 1 changed
       when tidb => 1 changed
    A: COMMIT
    B: => 0 changed

    finally: SELECT COUNT(*) FROM ticket => 2
       when read committed => 3
       when tidb => 3`,

  'overbooking-by-range-check': `
    # Both sessions check a free time range with FOR UPDATE, both book
    setup: CREATE TABLE booking (id INT PRIMARY KEY, room INT NOT NULL, slot INT NOT NULL, KEY by_room (room, slot))

    A: BEGIN
    A: SELECT id FROM booking WHERE room = 1 AND slot BETWEEN 9 AND 10 FOR UPDATE => no rows
    B: BEGIN
    B: SELECT id FROM booking WHERE room = 1 AND slot BETWEEN 9 AND 10 FOR UPDATE => no rows
    A: INSERT INTO booking VALUES (1, 1, 9) => waits for B (row)
       when read committed => 1 changed
       when tidb => 1 changed
    B: INSERT INTO booking VALUES (2, 1, 10) => 1 changed or error conflict
    A: => 1 changed or error conflict
    A: COMMIT
    B: COMMIT

    exactly one of A, B: => error conflict
       when read committed => skipped
       when tidb => skipped
    finally: SELECT COUNT(*) FROM booking => 1
       when read committed => 2
       when tidb => 2`,

  'lock-timeout-commits-half': `
    # Lock wait timeout undoes one statement; COMMIT then stores half a transfer
    setup: CREATE TABLE purse (id INT PRIMARY KEY, coins INT NOT NULL)
    setup: INSERT INTO purse VALUES (1, 100), (2, 100)

    A: BEGIN
    A: SELECT coins FROM purse WHERE id = 2 FOR UPDATE => 100
    B: SET SESSION innodb_lock_wait_timeout = 1
    B: BEGIN
    B: UPDATE purse SET coins = coins - 30 WHERE id = 1 => 1 changed
    B: UPDATE purse SET coins = coins + 30 WHERE id = 2 => waits for A (row)
    B: => error lock-timeout
    B: COMMIT
    A: ROLLBACK

    finally: SELECT id, coins FROM purse ORDER BY id => (1, 70), (2, 100)`,

  'lock-timeout-rolled-back': `
    # The cure: whoever meets a lock wait timeout rolls back, and no coin is ever missing
    setup: CREATE TABLE purse (id INT PRIMARY KEY, coins INT NOT NULL)
    setup: INSERT INTO purse VALUES (1, 100), (2, 100)
    always: SELECT SUM(coins) FROM purse => 200

    A: BEGIN
    A: SELECT coins FROM purse WHERE id = 2 FOR UPDATE => 100
    B: SET SESSION innodb_lock_wait_timeout = 1
    B: BEGIN
    B: UPDATE purse SET coins = coins - 30 WHERE id = 1 => 1 changed
    B: UPDATE purse SET coins = coins + 30 WHERE id = 2 => waits for A (row)
    B: => error lock-timeout
    B: ROLLBACK
    A: ROLLBACK`,
} as const;
