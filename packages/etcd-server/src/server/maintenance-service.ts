import { etcdserverpb as rpc, maintenanceMethods } from '@tikv-client/etcd-proto';
import type { Handlers, ServerCall } from '@tikv-client/transport';
import { capability } from './backend.js';
import { Refusal } from '../store/etcd-errors.js';
import { clusterVersion, downgradeTarget, versionOf, withoutPatch } from './cluster-version.js';
import { EtcdSnapshot } from '../database/etcd-snapshot.js';
import type { Gate } from './gate.js';
import { bounds } from './call-context.js';
import { command } from './served-member.js';
import type { ServedMember } from './served-member.js';
import { etcdVersion } from './server-options.js';
import { sendSnapshot } from './snapshot-stream.js';

const { AlarmRequest_AlarmAction: AlarmAction, AlarmType, DowngradeRequest_DowngradeAction: DowngradeAction } = rpc;
const defaultQuotaBytes = 2 * 1024 * 1024 * 1024;

/** The `etcdserverpb.Maintenance` service. */
export function maintenanceHandlers(member: ServedMember, gate: Gate): Required<Pick<Handlers, 'unary' | 'stream'>> {
  const { store, backend } = member;
  return {
    unary: {
      ...gate.unary(maintenanceMethods.Alarm, async (request, call) => {
        if (request.action === AlarmAction.GET) await member.requireCaller(call);
        else await member.requireAdmin(call);
        return member.propose<rpc.AlarmResponse>(command('alarm', request), call);
      }),
      ...gate.unary(
        maintenanceMethods.Status,
        async (_request, call) => {
          await member.requireCaller(call);
          return statusOf(member);
        },
        { onLearner: () => true },
      ),
      ...gate.unary(maintenanceMethods.Defragment, async (_request, call) => {
        await member.requireAdmin(call);
        await store.compacted();
        await store.defragment();
        return { header: undefined };
      }),
      ...gate.unary(maintenanceMethods.Hash, async (_request, call) => {
        await member.requireAdmin(call);
        const { hash } = await capability(backend, 'hashKeys')(0n);
        return { header: member.header(), hash };
      }),
      ...gate.unary(maintenanceMethods.HashKV, async ({ revision }, call) => {
        await member.requireAdmin(call);
        const found = await capability(backend, 'hashKeys')(revision);
        return {
          header: member.header(),
          hash: found.hash,
          compactRevision: BigInt(found.compactRevision),
          hashRevision: BigInt(found.revision),
        };
      }),
      ...gate.unary(maintenanceMethods.MoveLeader, async ({ targetID }, call) => {
        await member.requireAdmin(call);
        await moveLeader(member, targetID, call);
        return { header: undefined };
      }),
      ...gate.unary(maintenanceMethods.Downgrade, async (request, call) => {
        await member.requireAdmin(call);
        return downgrade(member, request, call);
      }),
    },
    stream: gate.stream(
      maintenanceMethods.Snapshot,
      (stream, call) => {
        let wake: (() => void) | undefined;
        const closed = new AbortController();
        const { signal } = closed;
        const send = async (): Promise<void> => {
          await member.requireAdmin(call);
          // Otherwise the file would hold records that a compaction has not removed yet.
          await store.compacted();
          const snapshot = await capability(backend, 'takeSnapshot')(signal);
          // The snapshot can be newer than the users and roles that admitted the call.
          await member.requireAdmin(call).catch((error: unknown) => {
            snapshot.close();
            throw error;
          });
          const version = clusterVersion(store);
          await sendSnapshot(new EtcdSnapshot(snapshot, snapshot.term ?? backend.status.term), async (part) => {
            if (!signal.aborted && !stream.send({ ...part, header: undefined, version })) {
              await new Promise<void>((resolve) => (wake = resolve));
            }
            return !signal.aborted;
          });
          stream.raw.end();
        };
        return {
          onMessage: () => void send().catch((error: unknown) => stream.fail(error)),
          onDrain: () => wake?.(),
          onClose: () => {
            closed.abort();
            wake?.();
          },
        };
      },
      { onLearner: true },
    ),
  };

  async function moveLeader({ isLeader }: ServedMember, target: bigint, call: ServerCall): Promise<void> {
    if (!isLeader) throw new Refusal('not-leader');
    const found = backend.members.find(({ id }) => id === target);
    if (found === undefined || found.isLearner) throw new Refusal('bad-transferee');
    await member.run(backend.transferLeadership(target, bounds(call)));
  }
}

function statusOf(member: ServedMember): rpc.StatusResponse {
  const { store, backend, options } = member;
  const { leader, term, committedIndex, appliedIndex, isLearner, failure, stall } = backend.status;
  const target = store.state.downgrade.version;
  const errors: string[] = [];
  if (leader === undefined) errors.push(new Refusal('no-leader').message);
  if (failure !== undefined) errors.push(`etcdserver: ${failure.message}`);
  if (stall !== undefined) errors.push(`etcdserver: ${stall.reason}`);
  for (const { memberID, alarm } of store.state.alarms.list()) {
    errors.push(`memberID:${memberID} alarm:${alarmName(alarm)}`);
  }
  return {
    header: member.header(),
    version: etcdVersion,
    dbSize: BigInt(store.bytes),
    leader: leader ?? 0n,
    raftIndex: committedIndex,
    raftTerm: term,
    raftAppliedIndex: appliedIndex,
    errors,
    dbSizeInUse: BigInt(store.bytesInUse),
    isLearner,
    storageVersion: clusterVersion(store),
    dbSizeQuota: BigInt(options.quotaBytes < 0 ? options.quotaBytes : options.quotaBytes || defaultQuotaBytes),
    downgradeInfo: { enabled: target !== undefined, targetVersion: target ?? '' },
  };
}

function alarmName(alarm: rpc.AlarmType): string {
  return alarm === AlarmType.NOSPACE ? 'NOSPACE' : alarm === AlarmType.CORRUPT ? 'CORRUPT' : String(alarm);
}

/**
 * Serves `Downgrade`. There is only one storage format, so a downgrade needs no migration and only changes the cluster
 * version. It takes effect immediately, and the response reports the previous version.
 */
async function downgrade(
  member: ServedMember,
  { action, version }: rpc.DowngradeRequest,
  call: ServerCall,
): Promise<rpc.DowngradeResponse> {
  if (action !== DowngradeAction.CANCEL) versionOf(version);
  await member.linearize(call);
  const before = withoutPatch(clusterVersion(member.store));
  if (action === DowngradeAction.CANCEL) {
    const isInProgress = member.store.state.downgrade.version !== undefined;
    if (isInProgress) await member.propose(command('downgrade', { action, version: '' }), call);
  } else {
    const target = downgradeTarget(version, member.store);
    if (action === DowngradeAction.ENABLE) {
      await member.propose(command('downgrade', { action, version: target }), call);
    }
  }
  return { header: member.header(), version: before };
}
