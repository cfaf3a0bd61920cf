import { expect, test } from 'vitest';
import { planSandbox } from '../sandbox/plan-sandbox.js';
import { readScheduleFile } from './read-report.js';

function read(...lines: string[]): string[] {
  const { schedule } = readScheduleFile(lines.join('\n'));
  return [...schedule.setup, ...schedule.lines].map(({ text }) => text);
}

const programs = [
  'CREATE PROCEDURE p()\nBEGIN\nUPDATE t SET a = 1;\nCOMMIT;\nEND',
  'CREATE TRIGGER g BEFORE UPDATE ON t\nFOR EACH ROW\nBEGIN\nSET NEW.end = IF(NEW.begin, 1, 2);\nEND',
  'CREATE TRIGGER g BEFORE UPDATE ON t FOR EACH ROW\nIF NEW.a > 1 THEN\nSET NEW.a = 1;\nELSE\nSET NEW.a = 2;\nEND IF',
  'CREATE TRIGGER g AFTER INSERT ON t FOR EACH ROW\nUPDATE u\nSET a = CASE WHEN a THEN 1 ELSE 2 END',
  'CREATE DEFINER=CURRENT_USER() FUNCTION f(a INT)\nRETURNS INT\nDETERMINISTIC\nBEGIN\nCASE a WHEN 1 THEN RETURN 2;\nELSE BEGIN END;\nEND CASE;\nRETURN 1;\nEND',
  'create procedure p()\nmain: begin\ndeclare exit handler for sqlexception begin rollback; end;\nagain: loop\nrepeat do 1;\nuntil 1 end repeat;\nleave again;\nend loop again;\nend main',
  'CREATE EVENT e ON SCHEDULE EVERY 1 DAY DO\nWHILE 0 DO\nDELETE FROM t;\nEND WHILE',
  'BEGIN NOT ATOMIC\nSELECT 1;\nEND',
];

test.each(programs)('%j is one statement, with and without DELIMITER', (program) => {
  const sql = program.replaceAll('\n', ' ');
  for (const text of [
    `${program};`,
    `DELIMITER //\n${program} //\nDELIMITER ;`,
    `delimiter $$\n${program}\n$$\ndelimiter ;`,
  ])
    expect(read(text, '-- session 1', text, 'do 1;')).toEqual([`setup: ${sql}`, `session1: ${sql}`, 'session1: do 1']);
});

test('statements that share a delimiter are split as the server splits them', () => {
  const program = 'CREATE PROCEDURE p() BEGIN DO 1; END';
  expect(read('DELIMITER $$', 'DROP PROCEDURE p;', `${program}$$`, 'a> DO 1; DO 2; $$', 'DO 3;', '$$')).toEqual([
    'setup: DROP PROCEDURE p',
    `setup: ${program}`,
    'a: DO 1',
    'a: DO 2',
    'a: DO 3',
  ]);
});

test.each([
  ['200000 lines', `${'\n'.repeat(200_000)}do 2;`],
  ['1000 sessions', Array.from({ length: 1000 }, (_, at) => `u${at}> do 2;`).join('\n')],
  ['200 blocks', `## Actual\n${'~~~\na> do 1;\n~~~\n'.repeat(201)}`],
])('a report with more than %s is rejected', (limit, rest) => {
  expect(() => read('a> do 1;', rest)).toThrow(`at most ${limit}`);
});

test('a table called event is not a stored program', () => {
  expect(read('create table event (begin int);', 'a> do 1;')).toEqual([
    'setup: create table event (begin int)',
    'a: do 1',
  ]);
});

test('a dump is setup', () => {
  const dump = String.raw`/*M!999999\- enable the sandbox mode */
-- Host: localhost    Database: shop
/*!40101 SET @OLD_MODE=@@SQL_MODE, SQL_MODE='' */;
--
-- Table structure for table 't1'
--
CREATE TABLE t1 (a int)
/*!50100 PARTITION BY HASH (a)
PARTITIONS 2 */;
-- Dumping data for table 't1'
LOCK TABLES t1 WRITE;
/*!40000 ALTER TABLE t1 DISABLE KEYS */;
INSERT INTO t1 VALUES
(1),
(2);
UNLOCK TABLES;
DELIMITER ;;
/*!50003 CREATE*/ /*!50017 DEFINER=root@localhost*/ /*!50003 TRIGGER g BEFORE INSERT ON t1 FOR EACH ROW
BEGIN -- it's doubled
  SET NEW.a = NEW.a * 2;
END
*/;;
DELIMITER ;
/*!50001 CREATE VIEW w AS SELECT
 NULL AS a */;
/*!50001 CREATE ALGORITHM=UNDEFINED */
/*!50001 VIEW v AS select 1 AS a */;
/* t1 */ /*!40101 SET NAMES utf8mb4 */;`;
  expect(read(dump)).toEqual([
    "setup: /*!40101 SET @OLD_MODE=@@SQL_MODE, SQL_MODE='' */",
    'setup: CREATE TABLE t1 (a int) /*!50100 PARTITION BY HASH (a) PARTITIONS 2 */',
    'setup: LOCK TABLES t1 WRITE',
    'setup: /*!40000 ALTER TABLE t1 DISABLE KEYS */',
    'setup: INSERT INTO t1 VALUES (1), (2)',
    'setup: UNLOCK TABLES',
    'setup: /*!50003 CREATE*/ /*!50017 DEFINER=root@localhost*/ /*!50003 TRIGGER g BEFORE INSERT ON t1 FOR EACH ROW BEGIN SET NEW.a = NEW.a * 2; END */',
    'setup: /*!50001 CREATE VIEW w AS SELECT NULL AS a */',
    'setup: /*!50001 CREATE ALGORITHM=UNDEFINED */ /*!50001 VIEW v AS select 1 AS a */',
    't1: /*!40101 SET NAMES utf8mb4 */',
  ]);
  expect(planSandbox(readScheduleFile(dump).schedule).rejections).toEqual([]);
});

test.each([
  'If two clients meet, one hangs.',
  'Connection pools hide it.',
  'Send me a note if it fails.',
  'while it runs we wait',
])('"%s" is prose in a mysqltest script', (prose) => {
  expect(read(prose, 'How to repeat:', 'connect (one,localhost,root,,);', 'do 1;')).toEqual(['one: do 1']);
});

// Quadratic work would take minutes here, and fail the test by its timeout.
test('a statement of many lines is read whole', () => {
  const rows = Array.from({ length: 150_000 }, (_, at) => `(${at}, 'some text')`);
  const [insert] = read('insert into t values', `${rows.join(',\n')};`, 'a> do 1;');
  expect(insert === `setup: insert into t values ${rows.join(', ')}`).toBe(true);
});
