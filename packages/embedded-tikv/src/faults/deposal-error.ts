/**
 * Region errors with which a deposed leader fails proposals that were committed: `regionNotFound` when its peer is
 * removed from the region, `staleCommand` when it catches up from a snapshot.
 */
export const deposalErrors = ['regionNotFound', 'staleCommand'] as const;

export type DeposalError = (typeof deposalErrors)[number];
