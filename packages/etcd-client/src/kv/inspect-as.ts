import { inspect } from 'node:util';
import type { InspectOptionsStylized } from 'node:util';

/**
 * Makes `console.log` show the instances of a class as `name` and the result of `fieldsOf`. The fields themselves do not
 * count towards the depth limit.
 */
export function inspectAs<T extends object>(prototype: T, name: string, fieldsOf: (self: T) => object): void {
  function show(this: T, depth: number | null, options: InspectOptionsStylized): string {
    if (depth !== null && depth < 0) return options.stylize(`[${name}]`, 'special');
    return `${name} ${inspect(fieldsOf(this), { ...options, depth: depth === null ? null : depth + 1 })}`;
  }
  Object.defineProperty(prototype, inspect.custom, { value: show, configurable: true });
}
