import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import type { CommandHandlers } from './command-handler.js';

const { AlarmRequest_AlarmAction: AlarmAction, AlarmType, DowngradeRequest_DowngradeAction: DowngradeAction } = rpc;

/** The commands of the Maintenance service. */
export const maintenanceCommands: CommandHandlers<'alarm' | 'downgrade'> = {
  alarm: {
    footprint({ request }, footprint) {
      footprint.changesTables = request.action !== AlarmAction.GET;
    },
    apply({ request: { action, memberID, alarm } }, { state: { alarms } }) {
      if (action === AlarmAction.GET) return { alarms: alarms.list(alarm) };
      const member = { memberID, alarm };
      if (action === AlarmAction.DEACTIVATE) {
        const deactivated = alarms.deactivate(member);
        return { alarms: deactivated === undefined ? [] : [deactivated] };
      }
      return { alarms: alarm === AlarmType.NONE ? [] : [alarms.activate(member)] };
    },
  },
  downgrade: {
    footprint(_command, footprint) {
      footprint.changesTables = true;
    },
    apply({ request: { action, version } }, { state: { downgrade } }) {
      if (action === DowngradeAction.ENABLE) downgrade.set(version);
      else downgrade.cancel();
      return {};
    },
  },
};
