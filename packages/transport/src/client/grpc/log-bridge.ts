import { getLogger, setLogger } from '@grpc/grpc-js/build/src/logging.js';
import type { Logger } from '@tikv-client/runtime';

const installed = Symbol.for('@tikv-client/transport/log-bridge');

type GrpcLogger = Partial<Console> & { [installed]?: Map<string, Logger> };

/**
 * Routes grpc-js's log lines about `target` to `logger`, and returns a function that removes the route. grpc-js has one
 * logger for the whole process, by default the console, which still receives all other lines.
 */
export function takeLogsOf(target: string, logger: Logger): () => void {
  const routes = install();
  routes.set(target, logger);
  return () => {
    if (routes.get(target) === logger) routes.delete(target);
  };
}

/**
 * Installs the routing logger in grpc-js if necessary, and returns its table of loggers by target. The table is a
 * property of that logger, so two copies of this package share it. If the program sets another grpc-js logger later,
 * the table goes away with the old logger.
 */
function install(): Map<string, Logger> {
  const before: GrpcLogger = getLogger();
  const known = before[installed];
  if (known !== undefined) return known;
  const routes = new Map<string, Logger>();
  const route =
    (level: 'error' | 'info' | 'debug') =>
    (message: unknown, ...rest: unknown[]): void => {
      const text = String(message);
      for (const [target, logger] of routes) {
        if (!text.includes(`${target} `)) continue;
        logger[level === 'error' ? 'warn' : level](text);
        return;
      }
      (before[level] ?? before.error)?.call(before, message, ...rest);
    };
  const bridge: GrpcLogger = { error: route('error'), info: route('info'), debug: route('debug'), [installed]: routes };
  setLogger(bridge);
  return routes;
}
