import { between } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

/**
 * PD's clock steps back, so PD reissues earlier timestamps. The clock runs on from the earlier time, so there is
 * nothing to undo.
 */
export const tsoStepBack: TikvFault<'tso-step-back', { readonly ms: number }> = {
  name: 'tso-step-back',
  lasts: false,
  draw: (random) => ({ ms: between(random, 1, 5000) }),
  read: (fields) => ({ ms: fields.number('ms') }),
  perform: async (cluster, { ms }) => {
    cluster.stepBackTso(ms);
    return () => undefined;
  },
  describe: ({ ms }) => `PD's timestamps step back by ${ms} ms`,
};
