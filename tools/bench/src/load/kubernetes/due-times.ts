/** Multiples of these numbers spread evenly between 0 and 1, and independently of each other. */
const steps = [0, ...[2, 3, 5, 7, 11].map(Math.sqrt)];

/**
 * Returns the times in milliseconds at which the requests of one kind are due. Kind 0 is evenly spaced. Kinds 1 to 5
 * have one request in each interval, at a varying position, so that two kinds meet as often as independent clients do.
 */
export function dueTimes(kind: number, perSecond: number, seconds: number): number[] {
  return Array.from(
    { length: Math.ceil(perSecond * seconds) },
    (_, index) => (1000 * (index + (((index + 1) * steps[kind]!) % 1))) / perSecond,
  ).filter((ms) => ms < 1000 * seconds);
}
