import type { BootstrapPlan, PeerHandler } from '@tikv-client/raft-node';

/** @deprecated Use `BootstrapPlan` from `@tikv-client/raft-node`. */
export type Beginning = BootstrapPlan;

/** @deprecated Use `PeerHandler` from `@tikv-client/raft-node`. */
export type QuestionHandler = PeerHandler;
