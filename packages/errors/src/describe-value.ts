const longest = 100;
/** Not worth cutting off; what was shortened stays as it is. */
const slack = 40;

const looksLikeNoText = /^(?:\s*|[+-]?[\d.]{1,40}(?:[en][+-]?\d*)?|true|false|null|undefined|NaN)$/i;

/**
 * Describes an invalid argument briefly, for an error message. It never throws, and the length of its result is
 * bounded.
 */
export function describeValue(value: unknown): string {
  if (value === null) return 'null';
  if (value === '') return 'an empty string';
  if (typeof value === 'string') {
    const text = shorten(value);
    // Quotes tell the text "3" from the number that was wanted.
    return looksLikeNoText.test(text) ? JSON.stringify(text) : text;
  }
  if (typeof value === 'object') return kindOf(value);
  // A 10 that is refused where a number was wanted has to look like the bigint that it is.
  if (typeof value === 'bigint') return shorten(`${value}n`);
  return typeof value === 'function' ? 'a function' : shorten(String(value as number | boolean | symbol));
}

/** At most a hundred characters of a text. */
export function shorten(text: string): string {
  return text.length <= longest + slack ? text : `${text.slice(0, longest)}… (${text.length} characters)`;
}

function kindOf(value: object): string {
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
  return tag === 'Object' ? 'an object' : `an object (${shorten(tag)})`;
}
