import { changeSimply, ConfChangeError, enterJoint, leaveJoint } from '../confchange/changer.js';
import type { Membership } from '../confchange/changer.js';
import { describeConfiguration, emptyConfiguration } from '../tracker/configuration.js';
import { Inflights } from '../tracker/inflights.js';
import { sortedIds } from '../quorum/majority.js';
import { parseChanges } from './conf-changes.js';
import { CommandError } from './output.js';
import { flag } from './script-command.js';
import type { Command } from './script-command.js';

/** Runs etcd's `confchange` scripts, which change a configuration without a log. */
export class ConfChangeScript {
  #membership: Membership = { configuration: emptyConfiguration, progress: new Map() };
  #lastIndex = 0n;

  perform(command: Command): string {
    try {
      this.#membership = this.#change(command);
    } catch (error) {
      if (error instanceof ConfChangeError || error instanceof CommandError) return error.message;
      throw error;
    } finally {
      this.#lastIndex += 1n;
    }
    const { configuration, progress } = this.#membership;
    const lines = sortedIds(progress.keys()).map((id) => `${id}: ${progress.get(id)!.toString()}\n`);
    return `${describeConfiguration(configuration)}\n${lines.join('')}`;
  }

  #change({ name, args, input }: Command): Membership {
    const changes = parseChanges(input.trim());
    const newMember = { lastIndex: this.#lastIndex, newInflights: () => new Inflights(10, Infinity) };
    if (name === 'simple') return changeSimply(this.#membership, changes, newMember);
    if (name === 'enter-joint') {
      const autoLeave = args.inOrder().find((arg) => arg.name === 'autoleave')?.values[0] ?? 'false';
      return enterJoint(this.#membership, changes, flag(autoLeave), newMember);
    }
    if (name !== 'leave-joint') throw new CommandError('unknown command');
    if (changes.length > 0) throw new CommandError('this command takes no input');
    return leaveJoint(this.#membership);
  }
}
