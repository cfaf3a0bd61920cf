/** The values of `metapb.PeerRole`, for replica selection. */
export const PeerRole = { voter: 0, learner: 1, incomingVoter: 2, demotingVoter: 3 } as const;
