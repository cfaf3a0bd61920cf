import type { TargetFaults } from '../target/target.js';

/** The fault `kill-server` without a server: all it does is to say so, for a scripted one to go by. */
export class KillSwitch implements TargetFaults {
  readonly names = ['kill-server'];
  isDown = false;

  readonly draw: TargetFaults['draw'] = (name) => ({
    name,
    text: 'the server is killed',
    lasts: true,
    perform: async () => {
      this.isDown = true;
      return () => void (this.isDown = false);
    },
  });
}
