const maxLength = 100;
/** The excess length that is tolerated, so that text that was already shortened is not shortened again. */
const slack = 40;

const looksLikeOtherType = /^(?:\s*|[+-]?[\d.]{1,40}(?:[en][+-]?\d*)?|true|false|null|undefined|NaN)$/i;

/**
 * Describes an invalid argument briefly, for an error message. It never throws, and the length of its result is
 * bounded.
 */
export function describeValue(value: unknown): string {
  if (value === null) return 'null';
  if (value === '') return 'an empty string';
  if (typeof value === 'string') {
    const text = shorten(value);
    // Quotes distinguish the string "3" from the number that was expected.
    return looksLikeOtherType.test(text) ? JSON.stringify(text) : text;
  }
  if (typeof value === 'object') return kindOf(value);
  // The suffix shows why a bigint was rejected where a number was expected.
  if (typeof value === 'bigint') return shorten(`${value}n`);
  return typeof value === 'function' ? 'a function' : shorten(String(value as number | boolean | symbol));
}

/** Truncates a text of more than 140 characters to 100, and appends its length. */
export function shorten(text: string): string {
  return text.length <= maxLength + slack ? text : `${text.slice(0, maxLength)}… (${text.length} characters)`;
}

function kindOf(value: object): string {
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
  return tag === 'Object' ? 'an object' : `an object (${shorten(tag)})`;
}
