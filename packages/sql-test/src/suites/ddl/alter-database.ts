import { defineTest } from '../../suite/test.js';
import { sendDdl } from './send-ddl.js';

/** Each clause, with the schema's expected character set and collation afterwards. */
const changes: readonly (readonly [clause: string, charset: string, collation: string])[] = [
  ['CHARACTER SET utf8mb4', 'utf8mb4', ''],
  ['COLLATE utf8mb4_unicode_ci', 'utf8mb4', 'utf8mb4_unicode_ci'],
  ['CHARACTER SET utf8mb4 COLLATE utf8mb4_bin', 'utf8mb4', 'utf8mb4_bin'],
  ['CHARACTER SET = latin1 COLLATE = latin1_bin', 'latin1', 'latin1_bin'],
  ['DEFAULT CHARACTER SET utf8mb4 DEFAULT COLLATE utf8mb4_general_ci', 'utf8mb4', 'utf8mb4_general_ci'],
  ['DEFAULT CHARACTER SET = utf8mb4 COLLATE = utf8mb4_unicode_ci', 'utf8mb4', 'utf8mb4_unicode_ci'],
  ['DEFAULT COLLATE utf8mb4_bin', 'utf8mb4', 'utf8mb4_bin'],
  ['CHARSET ascii COLLATE ascii_bin', 'ascii', 'ascii_bin'],
  ['CHARSET = utf8mb4 COLLATE utf8mb4_general_ci', 'utf8mb4', 'utf8mb4_general_ci'],
];

export const alterDatabase = [
  defineTest({
    id: 'D17',
    suite: 'ddl',
    title: 'ALTER DATABASE and ALTER SCHEMA change the character set and collation, and new tables inherit them',
    tags: ['schema'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      const defaults = `SELECT default_character_set_name AS charset, default_collation_name AS collation_name
        FROM information_schema.schemata WHERE schema_name = '${t.schema}'`;
      for (const verb of ['ALTER DATABASE', 'ALTER SCHEMA']) {
        for (const [clause, charset, collation] of changes) {
          await A.query(`${verb} ${t.schema} ${clause}`);
          const [row] = (await A.query(defaults)).rows;
          t.expect.equal(row?.charset, charset, `character set after ${verb} ${clause}`);
          // The default collation of a character set differs between servers, so it is not checked.
          if (collation !== '') t.expect.equal(row?.collation_name, collation, `collation after ${verb} ${clause}`);
        }
      }
      await A.query('CREATE TABLE heir (name VARCHAR(10))');
      const inherited = `SELECT collation_name FROM information_schema.columns
        WHERE table_schema = DATABASE() AND table_name = 'heir'`;
      t.expect.value(await A.query(inherited), 'utf8mb4_general_ci', 'collation of a new column');

      const newer = sendDdl(A, `ALTER DATABASE ${t.schema} COLLATE utf8mb4_0900_ai_ci`);
      if (t.server.has('utf8mb4-0900-collations'))
        t.expect.equal((await newer).rows.length, 0, 'rows of ALTER DATABASE');
      else await t.expect.rejects(newer, 1273, 'a collation that this server does not have');
      await t.expect.rejects(
        sendDdl(A, `ALTER DATABASE ${t.schema} CHARACTER SET klingon`),
        1115,
        'an unknown character set',
      );
      await t.expect.rejects(
        sendDdl(A, `ALTER DATABASE ${t.schema} CHARACTER SET latin1 COLLATE utf8mb4_bin`),
        // TiDB reports conflicting declarations here, although it returns 1253 for CREATE TABLE.
        t.perProduct({ tidb: 1302, mysql: 1253, mariadb: 1253 }),
        'a collation of another character set',
      );
    },
  }),
];
