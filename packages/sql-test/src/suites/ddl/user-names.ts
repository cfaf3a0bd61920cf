import type { Session } from '@tikv-client/sql-session';
import type { TestContext } from '../../suite/test.js';

const loginQuery = 'SELECT CURRENT_USER() AS login';

/** Returns two user names that are as unique as the test's schema, because users are global, and one that no user has. */
export async function userNames(
  t: TestContext,
  session: Session,
): Promise<Readonly<Record<'first' | 'second' | 'missing', string>>> {
  const prefix = await userPrefix(t, session);
  const missing = `${prefix}nobody_at_all`;
  if (prefix === '') return { first: t.schema, second: `${t.schema}_b`, missing };
  // The prefix takes half of the 32 characters that a name may have.
  const runTag = t.schema.slice(t.schema.lastIndexOf('_') + 1);
  return { first: `${prefix}th_a_${runTag}`, second: `${prefix}th_b_${runTag}`, missing };
}

/**
 * On TiDB Cloud's shared plans, every user name must start with the prefix of the cluster, which the login has too:
 * `PREFIX.root`. The prefix is read with a query so that a recording has it.
 */
async function userPrefix({ server }: TestContext, session: Session): Promise<string> {
  const mayHavePrefix =
    server.hasRecorded?.(loginQuery, session.name) ??
    (server.product === 'tidb' && /\/\/\w+\..*@/.test(server.address));
  if (!mayHavePrefix) return '';
  const [row] = (await session.query(loginQuery)).rows;
  return /^\w{1,18}\./.exec(String(row?.login))?.[0] ?? '';
}
