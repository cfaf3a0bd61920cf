import { checkConfigNames } from './check-options.js';
import { describeValue } from './describe-value.js';
import { ConfigError } from './usage-errors.js';

/**
 * The methods that user-supplied dependencies must have. This catches an OpenTelemetry API module passed in place of a
 * tracer or meter.
 */
const methods: Readonly<Record<string, readonly string[]>> = {
  logger: ['debug', 'info', 'warn', 'error'],
  tracer: ['startSpan'],
  meter: ['createCounter', 'createHistogram', 'createObservableGauge'],
};

/**
 * Validates the dependencies argument of a `create…` function. It rejects non-objects, unknown names and values that
 * lack a required method. Otherwise a misspelt `logger` would silence a client, and an invalid one would fail at the
 * first log line.
 * @throws ConfigError that names the field
 */
export function checkDeps<Deps extends object>(deps: Deps, names: Readonly<Record<keyof Deps, true>>): void {
  const given: unknown = deps;
  if (typeof given !== 'object' || given === null) {
    throw new ConfigError('deps', `must be an object, got ${describeValue(given)}`);
  }
  checkConfigNames(given, names, { prefix: 'deps.' });
  for (const [name, wanted] of Object.entries(methods)) {
    const value: unknown = (given as Readonly<Record<string, unknown>>)[name];
    if (value !== undefined && !wanted.every((method) => hasMethod(value, method))) {
      throw new ConfigError(`deps.${name}`, `must have the methods ${wanted.join(', ')}; got ${describeValue(value)}`);
    }
  }
}

function hasMethod(value: unknown, method: string): boolean {
  return typeof value === 'object' && value !== null && typeof Reflect.get(value, method) === 'function';
}
