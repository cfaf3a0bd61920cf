import type { Clock, Logger } from '@tikv-client/runtime';
import type { SqlServer } from './connection.js';
import { interceptServer } from './intercept-server.js';
import { maskSecrets } from './secret-patterns.js';
import { Secrets } from './secrets.js';
import { SqlError } from './sql-error.js';

/** The server, with a log: connections at `info`, those that break at `warn`, every statement with its answer at `debug`. */
export function loggedServer(server: SqlServer, logger: Logger, clock: Pick<Clock, 'monotonic'>): SqlServer {
  return interceptServer(server, {
    connected({ serverId }, { name: session, database }) {
      const who = { session, serverId };
      logger.info('connected', { ...who, database });
      return async (call, next) => {
        const begin = clock.monotonic();
        const statement = maskSecrets(call.statement);
        const durationMs = (): number => Math.round((clock.monotonic() - begin) * 10) / 10;
        try {
          const result = await next(call);
          const { rows, affectedRows } = result;
          logger.debug('statement', { ...who, statement, durationMs: durationMs(), rows: rows.length, affectedRows });
          return result;
        } catch (error) {
          const errno = error instanceof SqlError ? error.errno : undefined;
          const message = error instanceof SqlError ? error.serverMessage : String(error);
          const serverMessage = new Secrets().learn(call.statement).mask(message);
          logger.debug('statement', { ...who, statement, durationMs: durationMs(), errno, error: serverMessage });
          if (error instanceof SqlError && error.class === 'connection')
            logger.warn('connection lost', { ...who, errno, error: serverMessage });
          throw error;
        }
      };
    },
  });
}
