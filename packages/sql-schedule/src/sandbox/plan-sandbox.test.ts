import { describe, expect, test } from 'vitest';
import { anomalies } from '../anomalies/anomalies.js';
import { parseSchedule } from '../syntax/parse-schedule.js';
import { analyzeLines, renameSchemas } from './analyze-lines.js';
import { describeSandbox } from './describe-sandbox.js';
import { assertAllowed, planSandbox } from './plan-sandbox.js';
import type { SandboxOptions, SandboxPlan } from './plan-sandbox.js';

const asSchedule = (text: string): string => (/^(?:[AB]|setup):/.test(text) ? text : `A: ${text}`);
const plan = (text: string, options?: SandboxOptions): SandboxPlan =>
  planSandbox(parseSchedule(asSchedule(text)), options);

/** The SQL of all lines, with every mapped schema renamed to BOX. */
function renamed(text: string): string {
  const names = new Map(plan(text).schemas.map(({ name }) => [name.toLowerCase(), 'BOX']));
  return analyzeLines(parseSchedule(asSchedule(text)))
    .map(({ analysis }) => renameSchemas(analysis, names))
    .join('\n');
}

const table = (text: string): string[] => text.trim().split(/\s*\n\s*/);

describe('schema names', () => {
  // BOX marks each use of the schema shop. Every other shop is not a schema, and must stay unchanged.
  test.each(
    table(`
      USE BOX
      use \`BOX\`;
      DROP TABLE IF EXISTS a, BOX.jar, \`BOX\`.\`lid\`, BOX /* c */ . cup, BOX.1st, BOX.shop
      CREATE DATABASE IF NOT EXISTS BOX
      DROP SCHEMA BOX
      ALTER DATABASE BOX CHARACTER SET latin1
      TRUNCATE BOX.shop
      RENAME TABLE a TO BOX.shop, BOX.b TO c
      ALTER TABLE shop ALTER n SET DEFAULT 1, RENAME TO BOX.shop
      ALTER TABLE shop EXCHANGE PARTITION p WITH TABLE BOX.shop
      CREATE TABLE shop (id INT REFERENCES BOX.shop (id) ON UPDATE CASCADE, n FLOAT DEFAULT .5)
      CREATE TABLE m (id INT) ENGINE=MERGE UNION=(BOX.shop, BOX.b)
      CREATE UNIQUE INDEX i ON BOX.shop (id)
      CREATE DEFINER=root@localhost SQL SECURITY INVOKER VIEW v AS SELECT shop.id FROM BOX.jar shop
      INSERT BOX.shop (shop.id) VALUES (1) ON DUPLICATE KEY UPDATE shop.id = 2, shop.n = 'shop.jar'
      UPDATE BOX.jar shop SET shop.n = 1, BOX.shop.m = 2 WHERE shop.id = 1
      UPDATE a JOIN (b, BOX.shop) ON shop.id = a.id, BOX.c SET a.n = shop.n
      UPDATE a USE INDEX FOR ORDER BY (i), BOX.shop SET shop.n = 1
      DELETE shop.* FROM BOX.shop JOIN a USING (id)
      DELETE FROM BOX.shop RETURNING shop.id
      WITH c AS (SELECT 1) DELETE FROM BOX.shop
      LOAD DATA INFILE 'x' INTO TABLE BOX.shop
      LOCK TABLES a READ, BOX.shop WRITE
      CALL BOX.shop()
      SELECT BOX.f(shop.id) FROM shop
      SELECT NEXT VALUE FOR BOX.shop, NEXTVAL(BOX.shop)
      SET @a = BOX.shop()
      EXPLAIN ANALYZE FORMAT='brief' DELETE FROM BOX.shop
      ANALYZE DELETE FROM BOX.shop
      BATCH ON shop.id LIMIT 10 DELETE FROM BOX.shop
      SET STATEMENT lock_wait_timeout=1 FOR DROP TABLE BOX.shop
      SELECT 1; DROP TABLE BOX.shop
      /*!40000 DROP DATABASE IF EXISTS BOX*/
      /*T![ttl] DROP TABLE BOX.shop */
      /*!99999 SELECT * FROM */ /*M! DROP TABLE */ BOX.shop
      PREPARE s FROM 'DELETE FROM BOX.jar WHERE n = ''shop.jar'''
      EXECUTE IMMEDIATE 'DROP TABLE BOX.jar'
      SET @s = 'DROP TABLE BOX.jar'; PREPARE s FROM @s; EXECUTE s
      CREATE PROCEDURE p(n INT) COMMENT 'x' l: BEGIN IF CASE WHEN n THEN 1 END THEN DELETE FROM BOX.shop; END IF; END l
      CREATE FUNCTION f() RETURNS SET('a') BEGIN DECLARE EXIT HANDLER FOR NOT FOUND, 1062 TRUNCATE BOX.shop; RETURN 1; END
      CREATE TRIGGER g BEFORE UPDATE ON BOX.shop FOR EACH ROW SET NEW.n = OLD.n
      CREATE EVENT e ON SCHEDULE EVERY 1 HOUR DO DELETE FROM BOX.shop
      BEGIN NOT ATOMIC WHILE 1 DO DELETE FROM BOX.shop; END WHILE; END
      USE BOX; SHOW TABLES FROM BOX; SHOW INDEX FROM shop IN BOX; SHOW CREATE DATABASE BOX; SHOW DATABASES LIKE 'BOX'
      USE BOX; SELECT 'shop' FROM information_schema.tables WHERE table_schema IN ('BOX') AND table_name = 'shop'
      USE BOX; INSERT INTO t VALUES (DATABASE(), 'shop'), (DATABASE() = 'BOX', 'shop')
      USE BOX; SELECT shop.*, EXTRACT(YEAR FROM shop.d) FROM BOX.jar AS shop ORDER BY a, shop.id FOR UPDATE`),
  )('are mapped in %s', (expected) => {
    const text = expected.replaceAll('BOX', 'shop');
    expect(renamed(text)).toBe(expected);
    if (!text.includes('99999')) expect(plan(text).rejections).toEqual([]);
  });

  test('are mapped in double quotes and in any case', () => {
    expect(renamed('DROP TABLE "shop"."jar", SHOP.lid')).toBe('DROP TABLE `BOX`."jar", BOX.lid');
  });

  test('are found after a string that ends early under NO_BACKSLASH_ESCAPES', () => {
    const text = "A: SET sql_mode = 'NO_BACKSLASH_ESCAPES'\nA: SELECT '\\', shop.f(), '\\'";
    expect(renamed(text)).toContain('BOX.f()');
  });

  test.each([
    ['setup: USE shop\nsetup: CREATE TABLE t (n INT)', 'shop home', undefined],
    ['setup: CREATE TABLE t (n INT)\nA: SELECT * FROM test.t', 'test home', undefined],
    ['setup: CREATE TABLE t (n INT)\nsetup: CREATE TABLE other.t (n INT)', 'other existing', undefined],
    ['setup: DROP DATABASE IF EXISTS d\nsetup: CREATE DATABASE d\nsetup: USE d', 'd new', 'd'],
    ['setup: CREATE TABLE t (n INT)\nsetup: CREATE DATABASE d\nsetup: USE d', 'd new', undefined],
    ['setup: CREATE TABLE a.t (n INT)\nsetup: USE b', 'a existing, b home', undefined],
    ['A: USE nowhere => error 1049', 'nowhere new', undefined],
  ])('in %j have the roles: %s', (text, roles, start) => {
    const { schemas, startSchema } = plan(text);
    expect([schemas.map(({ name, role }) => `${name} ${role}`).join(', '), startSchema]).toEqual([roles, start]);
  });

  test("stay as they are if they name the test's schema, or with --allow schemas", () => {
    expect(plan('DROP TABLE mine.t', { database: 'mine' }).schemas).toEqual([]);
    expect(plan('DROP TABLE shop.t', { allow: ['schemas'] })).toMatchObject({ schemas: [], isExclusive: true });
  });
});

describe('statements', () => {
  test.each([
    ...table(`
      SELECT * FROM shop.jar j JOIN mysql.user u ON u.user = j.name
      SELECT sys.format_bytes(1), @@global.version, t.* FROM performance_schema.threads t
      INSERT INTO t SELECT * FROM mysql.user
      UPDATE t SET n = (SELECT COUNT(*) FROM shop.jar) WHERE t.id = 1
      CREATE VIEW v AS SELECT * FROM information_schema.tables
      CREATE TABLE user (role INT, directory TEXT, \`outfile\` INT) /*T! SHARD_ROW_ID_BITS=4 */ /*!80016 ENCRYPTION='N' */
      INSERT INTO t VALUES ('DROP DATABASE shop; GRANT') /* SET GLOBAL a = 1 */
      ALTER DATABASE CHARACTER SET utf8mb4
      EXPLAIN FORMAT=JSON DELETE FROM shop.jar
      CREATE PROCEDURE p() FOR rec IN (SELECT id FROM t) DO INSERT INTO u VALUES (rec.id); END FOR
      BEGIN NOT ATOMIC DECLARE r, s ROW TYPE OF t; UPDATE t SET n = r.n WHERE id = s.id; END
      CREATE PROCEDURE p(r ROW(n INT)) DELETE FROM t WHERE n = r.n
      /*M!999999\\- enable the sandbox mode */ SET NAMES utf8
      FLUSH NO_WRITE_TO_BINLOG TABLES
      SHOW GRANTS
      SHOW GLOBAL VARIABLES LIKE 'a'
      (SELECT 1) UNION (SELECT 2)
      BEGIN /*T! PESSIMISTIC */
      START TRANSACTION WITH CONSISTENT SNAPSHOT
      SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED
      SET autocommit = 0, @@session.sql_mode = '', @global = @@global.autocommit
      SET CHARACTER SET utf8
      ADMIN CHECK TABLE t
      ANALYZE TABLE t
      SPLIT TABLE t BETWEEN (0) AND (9) REGIONS 2
      XA START 'a'; XA END 'a'; XA COMMIT 'a' ONE PHASE
      KILL CONNECTION_ID()
      SELEC id FROM t => error 1064`),
    'A: USE mysql\nA: SELECT * FROM user\nB: DELETE FROM t',
    'setup: CREATE TABLE jar LIKE shop.jar\nsetup: INSERT INTO jar SELECT * FROM shop.jar',
    ...Object.values(anomalies).map((text) => text.slice(text.indexOf('setup:'))),
  ])('run as written: %j', (text) => {
    expect(plan(text)).toMatchObject({ rejections: [], schemas: [], globals: [] });
  });

  const rejected = {
    accounts: `
      CREATE USER ann
      CREATE OR REPLACE ROLE r
      /*!50000 GRANT ALL ON *.* TO ann */
      SET PASSWORD = 'x'
      SET @a = 1, PASSWORD FOR ann = 'x'
      SET DEFAULT ROLE r TO ann
      RENAME USER a TO b
      BEGIN DROP USER ann; END
      DROP USER ann => error 1064
      PREPARE s FROM 'DROP ' "USER ann"
      CREATE PROCEDURE p() BEGIN SELECT 1; IF 1 THEN SELECT 2; ELSE DROP USER ann; END IF; END`,
    files: `
      SELECT 1 INTO /* c */ OUTFILE 'x'
      SELECT 1 /*!80000 INTO DUMPFILE 'x' */
      CREATE TABLE t (n INT) DATA DIRECTORY = 'x'`,
    globals: `
      SET GLOBAL read_only = 1
      SET @a = 1, @@GLOBAL.\`general_log\` = 1
      SET GLOBAL autocommit = 1, tidb_gc_life_time = '10m'
      SET NAMES utf8, GLOBAL read_only = 1
      SET tidb_general_log = 1`,
    kill: `
      KILL 7
      KILL TIDB QUERY @id
      KILL USER ann
      KILL $id`,
    server: `
      DELETE FROM mysql.user
      UPDATE performance_schema.setup_consumers SET enabled = 'NO'
      DROP DATABASE \`MySQL\`
      CALL sys.ps_truncate_all_tables(0)
      CREATE VIEW v AS SELECT * FROM mysql.db
      USE mysql; DROP TABLE db
      SHUTDOWN
      SET CONFIG tikv a = 1
      SET PERSIST autocommit = 1
      SET @@persist_only.autocommit = 1
      START REPLICA
      RESET MASTER
      FLUSH LOGS
      FLUSH STATUS, LOGS
      ALTER INSTANCE RELOAD TLS
      CREATE TABLESPACE s
      CREATE GLOBAL BINDING FOR SELECT 1 USING SELECT 1
      CREATE FUNCTION f RETURNS STRING SONAME 'f.so'
      CREATE TABLE t (n INT) ENGINE=FEDERATED
      ADMIN CANCEL DDL JOBS 1
      FLASHBACK CLUSTER TO TIMESTAMP '2020-01-01'
      XA ROLLBACK 'foreign'
      SELECT group_replication_set_as_primary('a')
      EXECUTE IMMEDIATE CONCAT('DROP', ' USER a')
      SET @s = CONCAT('DROP', ' USER a'); PREPARE s FROM @s
      SET @s = 'SELECT 1'; SELECT q INTO @s FROM t; PREPARE s FROM @s
      /*!99999 SELECT */ SHUTDOWN
      VACUUM EVERYTHING`,
  };

  test.each(
    Object.entries(rejected).flatMap(([name, text]) =>
      table(text).map((sql) => [name as keyof typeof rejected, sql] as const),
    ),
  )('need --allow %s: %s', (permission, sql) => {
    const text = `A: SELECT 1\nA: ${sql}`;
    expect(plan(text).rejections).toMatchObject([{ line: 2, permission }]);
    expect(plan(text, { allow: [permission] }).rejections).toEqual([]);
  });

  test('that write to a system schema are allowed without exposing a real schema', () => {
    const text = "A: UPDATE performance_schema.setup_instruments SET enabled = 'YES'\nA: DROP TABLE shop.jar";
    const allow = plan(text).rejections.map(({ permission }) => permission);
    expect(plan(text, { allow })).toMatchObject({ rejections: [], schemas: [{ name: 'shop' }] });
    expect(plan(text, { allow: ['schemas'] })).toMatchObject({ rejections: [], schemas: [] });
  });

  test('that nest too deeply are rejected', () => {
    expect(plan(`${'LOOP '.repeat(20_000)}SELECT 1`).rejections).toMatchObject([{ permission: 'server' }]);
  });
});

test('a plan lists every rejected line, and describes itself', () => {
  const planned = plan(
    'setup: USE shop\nA: SET GLOBAL autocommit = 0\nA: DROP USER a\nA: TABLE archive.t\nfinally: RESET MASTER',
  );
  const accounts = 'DROP USER changes accounts or privileges; pass --allow accounts to run it';
  const server = 'RESET MASTER can change the server; pass --allow server to run it';
  expect(() => assertAllowed(planned)).toThrow(`line 3: ${accounts}\nline 5: ${server}`);
  expect(describeSandbox(planned)).toEqual([
    "line 1: schema shop is mapped to the test's temporary schema",
    'line 2: global variable autocommit is restored afterwards',
    `line 3: rejected: ${accounts}`,
    'line 4: schema archive is only read, so the real one is used',
    `line 5: rejected: ${server}`,
  ]);
});

test.each([
  'A: SET tidb_rc_read_check_ts = ON',
  'A: SET @a = 1, @@SESSION.TIDB_RC_READ_CHECK_TS = ON',
  'A: SELECT 1 => 1\n  when tidb_rc_read_check_ts=ON => 2',
])('a variable of a whole TiDB instance is restored, and its schedule runs alone: %j', (text) => {
  expect(planSandbox(parseSchedule(text))).toMatchObject({
    globals: [{ name: 'tidb_rc_read_check_ts', line: 1 }],
    isExclusive: true,
    rejections: [],
  });
});

test('a condition needs a permission if restoring its instance variable does not undo its effects', () => {
  const text = 'A: SELECT 1 => waits\nA: => 1\n  when tidb_general_log=1 => 2';
  expect(planSandbox(parseSchedule(text)).rejections).toMatchObject([{ line: 2, permission: 'globals' }]);
});
