import type { SqlProduct } from '@tikv-client/sql-session';
import { defineTest } from '../../suite/test.js';
import { userNames } from './user-names.js';

/**
 * Clauses of ALTER USER, and what SHOW CREATE USER prints afterwards on each server. A number is the expected error. A
 * server without an entry is not tested, because its result has not been recorded.
 */
interface Change {
  readonly clause: string;
  readonly answers: Partial<Readonly<Record<SqlProduct, RegExp | number>>>;
}

const everywhere = (answer: RegExp): Change['answers'] => ({ tidb: answer, mysql: answer, mariadb: answer });

const changes: readonly Change[] = [
  { clause: 'ACCOUNT LOCK', answers: everywhere(/ACCOUNT LOCK/) },
  { clause: 'ACCOUNT UNLOCK', answers: everywhere(/^(?!.*ACCOUNT LOCK)/) },
  { clause: 'PASSWORD EXPIRE NEVER', answers: everywhere(/PASSWORD EXPIRE NEVER/) },
  { clause: 'PASSWORD EXPIRE INTERVAL 90 DAY', answers: everywhere(/PASSWORD EXPIRE INTERVAL 90 DAY/) },
  {
    clause: 'PASSWORD EXPIRE DEFAULT',
    answers: {
      ...everywhere(/^(?!.*PASSWORD EXPIRE (NEVER|INTERVAL))/s),
      // MySQL 9.6 stores the default, but keeps showing the interval until FLUSH PRIVILEGES.
      mysql: /PASSWORD EXPIRE (DEFAULT|INTERVAL 90 DAY)/,
    },
  },
  { clause: 'REQUIRE SSL', answers: everywhere(/REQUIRE SSL/) },
  { clause: 'REQUIRE X509', answers: everywhere(/REQUIRE X509/) },
  { clause: "REQUIRE SUBJECT '/CN=ann'", answers: everywhere(/REQUIRE SUBJECT '\/CN=ann'/) },
  { clause: 'REQUIRE NONE', answers: everywhere(/^(?!.*REQUIRE (SSL|X509|SUBJECT))/) },
  {
    clause: 'WITH MAX_USER_CONNECTIONS 5',
    answers: { mysql: /MAX_USER_CONNECTIONS 5/, mariadb: /MAX_USER_CONNECTIONS 5/ },
  },
  {
    clause: 'WITH MAX_QUERIES_PER_HOUR 100',
    answers: { mysql: /MAX_QUERIES_PER_HOUR 100/, mariadb: /MAX_QUERIES_PER_HOUR 100/ },
  },
  {
    clause: 'WITH MAX_UPDATES_PER_HOUR 50',
    answers: { mysql: /MAX_UPDATES_PER_HOUR 50/, mariadb: /MAX_UPDATES_PER_HOUR 50/ },
  },
  {
    clause: 'WITH MAX_CONNECTIONS_PER_HOUR 20',
    answers: { mysql: /MAX_CONNECTIONS_PER_HOUR 20/, mariadb: /MAX_CONNECTIONS_PER_HOUR 20/ },
  },
  {
    clause: 'FAILED_LOGIN_ATTEMPTS 3 PASSWORD_LOCK_TIME 2',
    answers: {
      tidb: /FAILED_LOGIN_ATTEMPTS 3 PASSWORD_LOCK_TIME 2/,
      mysql: /FAILED_LOGIN_ATTEMPTS 3 PASSWORD_LOCK_TIME 2/,
      mariadb: 1064,
    },
  },
  { clause: "COMMENT 'tests things'", answers: { tidb: /tests things/, mysql: /tests things/, mariadb: 1064 } },
  { clause: `ATTRIBUTE '{"team": "red"}'`, answers: { tidb: /"team": "red"/, mysql: /"team": "red"/, mariadb: 1064 } },
  { clause: 'PASSWORD HISTORY 5', answers: { tidb: /PASSWORD HISTORY 5/, mysql: /PASSWORD HISTORY 5/, mariadb: 1064 } },
  {
    clause: 'PASSWORD REUSE INTERVAL 30 DAY',
    answers: { tidb: /PASSWORD REUSE INTERVAL 30 DAY/, mysql: /PASSWORD REUSE INTERVAL 30 DAY/, mariadb: 1064 },
  },
  { clause: 'PASSWORD EXPIRE', answers: everywhere(/PASSWORD EXPIRE(?! (DEFAULT|NEVER|INTERVAL))/) },
];

export const alterUser = [
  defineTest({
    id: 'D20',
    suite: 'ddl',
    title: 'ALTER USER changes passwords, locks, expiry, TLS and limits, where the server supports them',
    // Password hashes are salted, so they differ between runs.
    tags: ['user', 'exclusive', 'nondeterministic'],
    run: async (t) => {
      const { A } = await t.sessions('A');
      const names = await userNames(t, A);
      const user = `'${names.first}'@'%'`;
      const friend = `'${names.second}'@'%'`;
      const missing = `'${names.missing}'@'%'`;
      const shown = async (account: string): Promise<string> => {
        const { columns, rows } = await A.query(`SHOW CREATE USER ${account}`);
        return rows.map((row) => String(row[columns[0] ?? ''])).join('\n');
      };
      t.afterwards(`DROP USER IF EXISTS ${user}, ${friend}`);
      await A.query(`CREATE USER ${user} IDENTIFIED BY 'one', ${friend} IDENTIFIED BY 'one'`);

      const before = await shown(user);
      await A.query(`ALTER USER ${user} IDENTIFIED BY 'two'`);
      t.expect.holds((await shown(user)) !== before, 'a new password changes the stored hash');
      for (const { clause, answers } of changes) {
        const answer = answers[t.server.product];
        if (answer === undefined) continue;
        const altered = A.query(`ALTER USER ${user} ${clause}`);
        if (typeof answer === 'number') {
          await t.expect.rejects(altered, answer, clause);
        } else {
          await altered;
          t.expect.holds(answer.test(await shown(user)), `SHOW CREATE USER after ${clause} matches ${String(answer)}`);
        }
      }
      await A.query(`ALTER USER ${user} ACCOUNT LOCK`);
      await A.query(`ALTER USER ${user} IDENTIFIED BY 'three', ${friend} IDENTIFIED BY 'three'`);
      t.expect.holds((await shown(user)).includes('ACCOUNT LOCK'), 'a new password leaves the account locked');
      await t.expect.rejects(A.query(`ALTER USER ${missing} ACCOUNT LOCK`), 1396, 'altering a missing user');
      const { warnings } = await A.query(`ALTER USER IF EXISTS ${missing} ACCOUNT LOCK`);
      t.expect.holds(warnings > 0, 'ALTER USER IF EXISTS warns about a missing user');
    },
  }),
];
