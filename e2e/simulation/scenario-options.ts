import type { TikvVersion } from '@tikv-client/embedded-tikv';
import type { Totals } from './totals.js';

export interface ScenarioOptions {
  /** A bug to switch on, by its name. */
  readonly bug?: string | undefined;
  /** The version that a TiKV cluster imitates. @default 'main' */
  readonly tikvVersion?: TikvVersion | undefined;
  /** Counts into these. */
  readonly totals?: Totals | undefined;
  /** Is given what clients saw, where a scenario can tell it to other checkers. */
  readonly onHistory?: ((history: object) => void) | undefined;
}
