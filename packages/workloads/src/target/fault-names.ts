/** Faults that a proxy can inject between the client and any server. */
export const networkFaultNames: readonly string[] = [
  'reset-connections',
  'lost-answers',
  'stalled-network',
  'slow-network',
  'narrow-network',
  'sliced-network',
];

/** Faults that need control of the server's process. */
export const processFaultNames: readonly string[] = ['kill-server', 'pause-server'];
