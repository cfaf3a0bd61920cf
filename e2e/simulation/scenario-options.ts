import type { TikvVersion } from '@tikv-client/embedded-tikv';
import type { Totals } from './totals.js';

export interface ScenarioOptions {
  /** A bug to switch on, by its name. */
  readonly bug?: string | undefined;
  /** The version that a TiKV cluster imitates. @default 'main' */
  readonly tikvVersion?: TikvVersion | undefined;
  /** The totals to add this run's counts to. */
  readonly totals?: Totals | undefined;
  /** Receives the clients' history, if the scenario can export it for other checkers. */
  readonly onHistory?: ((history: object) => void) | undefined;
}
