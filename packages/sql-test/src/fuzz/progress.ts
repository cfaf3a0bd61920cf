import { format } from '../differential/describe-orders.js';

interface Progress {
  /** The confirmed findings and the number of schedules, in words. */
  readonly headline: string;
  readonly hasFindings: boolean;
  readonly tried: number;
  /** The number of possible findings that are being confirmed or shrunk. */
  readonly pending: number;
  readonly hasTime: boolean;
}

/** Describes a run in progress. It does not report the absence of findings while one is pending. */
export function describeProgress({ headline, hasFindings, tried, pending, hasTime }: Progress): string {
  if (pending === 0) return hasTime ? headline : `${headline}; finishing`;
  const soFar = hasFindings ? headline : `${format(tried)} ${tried === 1 ? 'schedule' : 'schedules'}`;
  return `${soFar}; confirming and shrinking ${pending} possible ${pending === 1 ? 'finding' : 'findings'}`;
}
