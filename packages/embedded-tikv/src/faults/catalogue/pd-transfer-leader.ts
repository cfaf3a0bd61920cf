import type { TikvFault } from './tikv-fault.js';

/** PD's leadership moves to the named member, or else to the next running one. */
export const pdTransferLeader: TikvFault<'pd-transfer-leader', { readonly to: string | undefined }> = {
  name: 'pd-transfer-leader',
  lasts: false,
  draw: () => ({ to: undefined }),
  read: (fields) => ({ to: fields.optional('to', (name) => fields.text(name)) }),
  perform: async (cluster, { to }) => {
    cluster.transferPdLeader(to);
    return () => undefined;
  },
  describe: ({ to }) => `${to ?? 'another member'} leads PD`,
};
