import type { TargetFaults } from '../target/target.js';

/** A fake `kill-server` fault that only sets a flag, which a scripted server can read. */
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
