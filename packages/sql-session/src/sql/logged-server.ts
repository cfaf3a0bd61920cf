import type { Clock, Logger } from '@tikv-client/runtime';
import type { SqlServer } from './connection.js';
import { interceptServer } from './intercept-server.js';
import { maskSecrets } from './secret-patterns.js';
import { Secrets } from './secrets.js';
import { SqlError } from './sql-error.js';

/** Wraps a server with logging: new connections at `info`, lost ones at `warn`, and every statement at `debug`. */
export function loggedServer(server: SqlServer, logger: Logger, clock: Pick<Clock, 'monotonic'>): SqlServer {
  return interceptServer(server, {
    connected({ serverId }, { name: session, database }) {
      const source = { session, serverId };
      logger.info('connected', { ...source, database });
      return async (call, next) => {
        const begin = clock.monotonic();
        const statement = maskSecrets(call.statement);
        const durationMs = (): number => Math.round((clock.monotonic() - begin) * 10) / 10;
        try {
          const result = await next(call);
          const { rows, affectedRows } = result;
          logger.debug('statement', {
            ...source,
            statement,
            durationMs: durationMs(),
            rows: rows.length,
            affectedRows,
          });
          return result;
        } catch (error) {
          const errno = error instanceof SqlError ? error.errno : undefined;
          const message = error instanceof SqlError ? error.serverMessage : String(error);
          const serverMessage = new Secrets().learn(call.statement).mask(message);
          logger.debug('statement', { ...source, statement, durationMs: durationMs(), errno, error: serverMessage });
          if (error instanceof SqlError && error.class === 'connection')
            logger.warn('connection lost', { ...source, errno, error: serverMessage });
          throw error;
        }
      };
    },
  });
}
