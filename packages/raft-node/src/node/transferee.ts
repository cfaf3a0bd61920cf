import type { Member } from '@tikv-client/replication';
import type { RaftDriver } from '../replication/raft-driver.js';

/** Returns the most up-to-date connected voter, because writes pause until the transferee has the whole log. */
export function chooseTransferee(driver: RaftDriver, candidates = driver.members): bigint | undefined {
  const match = ({ id }: Member): bigint => driver.matchOf(id) ?? 0n;
  return candidates
    .filter(({ id, isLearner }) => id !== driver.id && !isLearner && driver.peers.isConnected(id))
    .sort((one, other) => Number(match(other) - match(one)))[0]?.id;
}
