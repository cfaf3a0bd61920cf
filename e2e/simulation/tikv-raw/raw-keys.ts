/**
 * The keys that all sessions contend for. Regions are split at some and between others, so that each key is on or next
 * to a region boundary in some seed.
 */
export const keys: readonly string[] = ['a', 'b', 'b\0', 'c', 'd', 'e', 'e\0', 'f', 'g', 'h'];

/** The split keys before the sessions begin. */
export const firstSplits: readonly string[] = ['d'];

/** The split keys of faults: at keys, right after keys, and between them. */
export const laterSplits: readonly string[] = ['b', 'b\0', 'c', 'e', 'e\0', 'f', 'g', 'cc', 'h'];
