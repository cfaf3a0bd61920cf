/**
 * Whether a value is an object with fields. Arrays, promises, sets and dates are not: as options they would be read as
 * `{}`.
 */
export function isRecord(value: unknown): value is object {
  return Object.prototype.toString.call(value) === '[object Object]';
}
