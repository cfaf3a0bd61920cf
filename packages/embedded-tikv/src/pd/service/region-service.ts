import { decodeRequest } from '@tikv-client/transport';
import { pdMethods, pdpb } from '@tikv-client/kvproto';
import type { metapb } from '@tikv-client/kvproto';
import type { Handlers, ServerStreamHandlers, StreamHandler } from '@tikv-client/transport';
import { clusterMismatch } from './admission.js';
import { scatter } from './region-scatter.js';
import type { MemberContext } from './member-context.js';
import { errorHeader, HeaderError, notBootstrapped, okHeader, regionNotFound } from './response-header.js';
import { failStream } from './stream-method.js';
import { leaderOnly, regionRead, unaryMethod } from './unary-method.js';
import type { PdCall } from './unary-method.js';
import type { RegionReport } from '../placement-driver-link.js';
import type { KeyRange } from '../state/region-tree.js';
import type { RegionTree } from '../state/region-tree.js';

function downPeers(report: RegionReport): pdpb.PeerStats[] {
  return report.downPeers.map((peer) => ({ peer, downSeconds: 0n }));
}

/** A region as a list entry. Entries always have a leader field, which is an empty peer if there is no leader. */
function listed(report: RegionReport): pdpb.Region {
  return { ...found(report), leader: report.leader ?? noPeer() };
}

function found(report: RegionReport): pdpb.RegionResponse {
  return {
    region: report.region,
    leader: report.leader,
    downPeers: downPeers(report),
    pendingPeers: [...report.pendingPeers],
    buckets: undefined,
  };
}

function noPeer(): metapb.Peer {
  return { id: 0n, storeId: 0n, role: 0, isWitness: false };
}

/**
 * The response to a lookup by key or id. If there is no such region, PD's leader returns an empty response. A follower
 * returns an error, because it may be lagging.
 */
function single(report: RegionReport | undefined, { header, follower }: PdCall): pdpb.GetRegionResponse {
  if (report !== undefined) {
    return { header, ...found(report) };
  }
  if (follower) {
    throw regionNotFound();
  }
  return { header, region: undefined, leader: undefined, downPeers: [], pendingPeers: [], buckets: undefined };
}

function nonEmpty(reports: RegionReport[], { follower }: PdCall): RegionReport[] {
  if (follower && reports.length === 0) {
    throw regionNotFound();
  }
  return reports;
}

function checkRanges(ranges: readonly pdpb.KeyRange[]): void {
  let previous: pdpb.KeyRange | undefined;
  for (const range of ranges) {
    const problem =
      previous !== undefined && Buffer.compare(range.startKey, previous.endKey) < 0
        ? 'invalid key range, ranges overlapped'
        : range.endKey.length > 0 && Buffer.compare(range.startKey, range.endKey) > 0
          ? 'invalid key range, start key > end key'
          : undefined;
    if (problem !== undefined) {
      throw new HeaderError(pdpb.ErrorType.UNKNOWN, problem);
    }
    previous = range;
  }
}

function batchScan(regions: RegionTree, request: pdpb.BatchScanRegionsRequest): RegionReport[] {
  checkRanges(request.ranges);
  const ranges: readonly KeyRange[] = request.ranges;
  const scanned = regions.batchScan(ranges, request.limit, request.containAllKeyRange);
  if (scanned === undefined) {
    const text = '[PD:region:ErrRegionNotAdjacent]key range found a hole region';
    throw new HeaderError(pdpb.ErrorType.REGIONS_NOT_CONTAIN_ALL_KEY_RANGE, text);
  }
  return scanned;
}

function queryRegions(
  regions: RegionTree,
  request: pdpb.QueryRegionRequest,
  header: pdpb.ResponseHeader,
): pdpb.QueryRegionResponse {
  const regionsById = new Map<bigint, pdpb.RegionResponse>();
  const idOf = (report: RegionReport | undefined): bigint => {
    if (report === undefined) {
      return 0n;
    }
    regionsById.set(report.region.id, found(report));
    return report.region.id;
  };
  const keyIdMap = request.keys.map((key) => idOf(regions.byKey(key)));
  const prevKeyIdMap = request.prevKeys.map((key) => idOf(regions.prevByKey(key)));
  for (const id of request.ids) {
    const report = regions.byId(id);
    if (report !== undefined) {
      idOf(report);
    } else if (id !== 0n) {
      regionsById.set(id, {
        region: undefined,
        leader: undefined,
        downPeers: [],
        pendingPeers: [],
        buckets: undefined,
      });
    }
  }
  return { header, keyIdMap, prevKeyIdMap, regionsById };
}

/**
 * Handles `QueryRegion` on any PD member. While PD has no leader, followers are not kept up to date, so they report
 * `REGION_NOT_FOUND`.
 */
function queryRegion({ state }: MemberContext): StreamHandler {
  return (stream): ServerStreamHandlers => ({
    onMessage(bytes) {
      failStream(stream, () => {
        const request = decodeRequest(pdMethods.QueryRegion.request, bytes);
        const clusterId = request.header?.clusterId ?? 0n;
        if (clusterId !== state.clusterId) {
          throw clusterMismatch(state, clusterId);
        }
        const problem = !state.bootstrapped
          ? notBootstrapped()
          : state.members.leader === undefined
            ? regionNotFound()
            : undefined;
        const response =
          problem === undefined
            ? queryRegions(state.regions, request, okHeader(state.clusterId))
            : { header: errorHeader(state.clusterId, problem), keyIdMap: [], prevKeyIdMap: [], regionsById: new Map() };
        stream.send(pdMethods.QueryRegion.response.encode(response));
      });
    },
    onHalfClose() {
      stream.end();
    },
  });
}

/** Handlers that find, split and scatter regions. */
export function regionHandlers(context: MemberContext): Handlers {
  const { state, operator, operators, clock } = context;
  const split = (keys: readonly Uint8Array[], deadline: number) =>
    keys.length === 0
      ? Promise.resolve({ regionIds: [], finishedPercentage: 0 })
      : operator.splitRegions(keys, { deadline: Math.min(deadline, clock.monotonic() + 30_000) });
  return {
    unary: {
      [pdMethods.GetRegion.path]: unaryMethod(context, regionRead, pdMethods.GetRegion, (request, call) =>
        single(state.regions.byKey(request.regionKey), call),
      ),
      [pdMethods.GetPrevRegion.path]: unaryMethod(context, regionRead, pdMethods.GetPrevRegion, (request, call) =>
        single(state.regions.prevByKey(request.regionKey), call),
      ),
      [pdMethods.GetRegionByID.path]: unaryMethod(context, regionRead, pdMethods.GetRegionByID, (request, call) =>
        single(state.regions.byId(request.regionId), call),
      ),
      [pdMethods.ScanRegions.path]: unaryMethod(context, regionRead, pdMethods.ScanRegions, (request, call) => {
        const scanned = nonEmpty(state.regions.scan(request.startKey, request.endKey, request.limit), call).map(listed);
        return {
          header: call.header,
          regionMetas: scanned.flatMap(({ region }) => (region === undefined ? [] : [region])),
          leaders: scanned.map(({ leader }) => leader ?? noPeer()),
          regions: scanned,
        };
      }),
      [pdMethods.BatchScanRegions.path]: unaryMethod(
        context,
        regionRead,
        pdMethods.BatchScanRegions,
        (request, call) => ({
          header: call.header,
          regions: nonEmpty(batchScan(state.regions, request), call).map(listed),
        }),
      ),
      [pdMethods.ScatterRegion.path]: unaryMethod(
        context,
        leaderOnly,
        pdMethods.ScatterRegion,
        (request, { header }) => {
          const ids = request.regionsId.length > 0 ? request.regionsId : [request.regionId];
          if (request.regionsId.length === 0 && state.regions.byId(request.regionId) === undefined) {
            throw new HeaderError(pdpb.ErrorType.REGION_NOT_FOUND, `region ${request.regionId} not found`);
          }
          const failed = scatter(context, ids);
          const finishedPercentage = BigInt(100 - Math.floor((100 * failed.length) / ids.length));
          return { header, finishedPercentage, failedRegionsId: state.release.reportsFailedScatters ? failed : [] };
        },
      ),
      [pdMethods.GetOperator.path]: unaryMethod(context, leaderOnly, pdMethods.GetOperator, (request, { header }) => {
        const last = operators.get(request.regionId);
        if (last === undefined) {
          throw new HeaderError(pdpb.ErrorType.REGION_NOT_FOUND, 'Not Found');
        }
        return {
          header,
          regionId: last.regionId,
          desc: Buffer.from(last.description),
          status: pdpb.OperatorStatus.SUCCESS,
          kind: Buffer.from(last.kind),
        };
      }),
      [pdMethods.SplitRegions.path]: unaryMethod(
        context,
        leaderOnly,
        pdMethods.SplitRegions,
        async (request, { header, call }) => {
          const { regionIds, finishedPercentage } = await split(request.splitKeys, call.deadline);
          return { header, finishedPercentage: BigInt(finishedPercentage), regionsId: [...regionIds] };
        },
      ),
      [pdMethods.SplitAndScatterRegions.path]: unaryMethod(
        context,
        leaderOnly,
        pdMethods.SplitAndScatterRegions,
        async (request, { header, call }) => {
          const { regionIds, finishedPercentage } = await split(request.splitKeys, call.deadline);
          const failed = scatter(context, regionIds);
          const scattered = 100 - Math.floor((100 * failed.length) / regionIds.length);
          return {
            header,
            splitFinishedPercentage: BigInt(finishedPercentage),
            scatterFinishedPercentage: BigInt(scattered),
            regionsId: [...regionIds],
          };
        },
      ),
    },
    stream: { [pdMethods.QueryRegion.path]: queryRegion(context) },
  };
}
