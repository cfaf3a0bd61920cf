/**
 * The restore with which a cluster's history began. A cluster that was never restored has none. A restore under the same
 * token and URLs reuses the cluster and member IDs, so only the origin tells the two histories apart.
 */
export interface Origin {
  /** A hash of the restored state and its term, in hexadecimal. */
  readonly digest: string;
  /** The members of the restored cluster. The ID of a member that is added later exists in only one history. */
  readonly founders: readonly bigint[];
}
