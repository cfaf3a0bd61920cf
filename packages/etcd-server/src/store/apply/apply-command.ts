import type { Awaitable } from '@tikv-client/engine';
import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { Command, CommandKind } from '../command.js';
import { Refusal } from '../etcd-errors.js';
import { authCommands } from './auth-commands.js';
import type { AppliedState, ApplyContext, CommandHandler, CommandHandlers } from './command-handler.js';
import { Footprint } from './footprint.js';
import type { IsExternal } from './footprint.js';
import { keyCommands } from './key-commands.js';
import { leaseCommands } from './lease-commands.js';
import { maintenanceCommands } from './maintenance-commands.js';
import { txnCost } from './quota-cost.js';

const { AlarmType } = rpc;

/**
 * The handler of each kind of command. A new kind does not compile until it declares its footprint (the keys and leases
 * that it can touch) and can be applied.
 */
const handlers: CommandHandlers<CommandKind> = {
  ...keyCommands,
  ...leaseCommands,
  ...maintenanceCommands,
  ...authCommands,
};

/** Returns everything that a command can read or change. */
export function footprintOf(command: Command, isExternal: IsExternal): Footprint {
  const footprint = new Footprint();
  handlerOf(command).footprint(command, footprint, isExternal);
  return footprint;
}

/**
 * Applies one command and returns its response. The response's header has only the revision set, and a revision of 0
 * means the current one.
 *
 * The effect depends only on the state, the command and its position. Reads are skipped if no caller waits for them.
 * The result is a promise if a disk engine must be read or many keys are deleted.
 * @throws Refusal without having changed anything
 */
export function applyCommand(command: Command, context: ApplyContext): Awaitable<object> {
  checkAlarms(context.state, command);
  return handlerOf(command).apply(command, context);
}

function handlerOf({ kind }: Command): CommandHandler<CommandKind> {
  return handlers[kind] as CommandHandler<CommandKind>;
}

/**
 * Rejects commands that need space under the NOSPACE alarm, and the commands in `stoppedByCorruption` under the CORRUPT
 * alarm.
 */
function checkAlarms({ alarms }: AppliedState, { kind, request }: Command): void {
  if (alarms.has(AlarmType.CORRUPT)) {
    if (stoppedByCorruption.has(kind)) throw new Refusal('corrupt');
  }
  if (alarms.has(AlarmType.NOSPACE)) {
    if (kind === 'put' || kind === 'leaseGrant' || (kind === 'txn' && txnCost(request) > 0)) {
      throw new Refusal('no-space');
    }
  }
}

const stoppedByCorruption: ReadonlySet<Command['kind']> = new Set<Command['kind']>([
  'put',
  'deleteRange',
  'txn',
  'compact',
  'leaseGrant',
  'leaseRevoke',
  'expireLease',
]);
