/** The memory that a log entry takes besides its data: the entry, its index and the view of its bytes. */
export const entryOverheadBytes = 250;

/** The memory that a pending proposal takes besides its data: its entry, its call, its promise and its deadline. */
export const proposalOverheadBytes = 800;
