import { TikvError } from '@tikv-client/errors';
import { messageOf } from '@tikv-client/runtime/internal';
import type { HttpHandler, HttpRequest, HttpResponse, Listener, PlannedFault, UndoFault } from '@tikv-client/transport';
import { tikvFault, tikvFaults } from '../faults/catalogue/catalogue.js';
import type { FaultableCluster } from '../faults/catalogue/tikv-fault.js';
import { diskUsages } from '../faults/disk-usage.js';
import { AdminBody, AdminBodyError } from './admin-body.js';
import type { AdminTarget } from './admin-target.js';

const adminPrefix = '/embedded/v1/';
/** Maximum number of faults that have been added and not yet removed. */
const maxFaults = 1000;

const faultNames = tikvFaults.map(({ name }) => name);

type Call = (target: AdminTarget, body: AdminBody) => unknown;

function reply(status: number, value: unknown): HttpResponse {
  const text = JSON.stringify(value, (_, item: unknown) => {
    if (typeof item === 'bigint') {
      return Number.isSafeInteger(Number(item)) ? Number(item) : String(item);
    }
    return item instanceof Uint8Array ? Buffer.from(item).toString('hex') : item;
  });
  return { status, headers: { 'Content-Type': 'application/json' }, body: `${text}\n` };
}

/** Builds a handler that reads and validates all fields before it acts, so that an invalid body changes nothing. */
function call(read: (body: AdminBody) => (target: AdminTarget) => unknown): Call {
  return (target, body) => {
    const run = read(body);
    body.done();
    return run(target);
  };
}

function onStore(run: (target: AdminTarget, id: bigint) => unknown): Call {
  return call((body) => {
    const id = body.id('store_id');
    return (target) => run(target, id);
  });
}

function onMember(run: (target: AdminTarget, index: number) => unknown): Call {
  return call((body) => {
    const index = body.number('index');
    return (target) => run(target, index);
  });
}

/** Reads the fault that the `fault` field names. Without that field, reads the RPC fault that `action` names. */
function readFault(body: AdminBody): PlannedFault<FaultableCluster> {
  const name = body.has('fault')
    ? body.oneOf('fault', faultNames)
    : (`rpc-${body.oneOf('action', ['drop', 'delay', 'duplicate', 'error'])}` as const);
  return tikvFault(name).read(body);
}

const splitCall = call((body) => {
  if (body.has('region_id')) {
    const at = { regionId: body.id('region_id'), keys: body.keys('keys') };
    return (target) => target.splitRegion(at);
  }
  const key = body.key('key');
  return (target) => target.splitRegion(key);
});

/** The POST handlers, by the last segment of their path. */
function posts(faults: Map<number, UndoFault>): Readonly<Record<string, Call>> {
  let lastFault = 0;
  return {
    split: splitCall,
    'transfer-leader': call((body) => {
      const regionId = body.id('region_id');
      const storeId = body.id('store_id');
      return (target) => target.transferLeader(regionId, storeId);
    }),
    'stop-store': onStore((target, id) => target.stopStore(id)),
    'start-store': onStore((target, id) => target.startStore(id)),
    'restart-store': onStore((target, id) => target.restartStore(id)),
    'partition-store': onStore((target, id) => target.partitionStore(id)),
    'heal-store': onStore((target, id) => target.healStore(id)),
    'move-store-address': onStore((target, id) => target.moveStoreAddress(id)),
    'slow-store': call((body) => {
      const id = body.id('store_id');
      const ms = body.number('ms');
      return (target) => target.slowStore(id, ms);
    }),
    'busy-store': call((body) => {
      const id = body.id('store_id');
      const busy = body.boolean('busy');
      return (target) => target.setStoreBusy(id, busy);
    }),
    'full-disk': call((body) => {
      const id = body.id('store_id');
      const usage = body.oneOf('usage', diskUsages);
      return (target) => target.setStoreDisk(id, usage);
    }),
    'pd-leaderless': call((body) => {
      const leaderless = body.boolean('leaderless');
      return (target) => target.setPdLeaderless(leaderless);
    }),
    'pd-transfer-leader': call((body) => {
      const name = body.optional('name', (field) => body.text(field));
      return (target) => (name === undefined ? target.transferPdLeader() : target.transferPdLeader(name));
    }),
    'pd-stop': onMember((target, index) => target.stopPd(index)),
    'pd-start': onMember((target, index) => target.startPd(index)),
    'pd-freeze-heartbeats': call((body) => {
      const frozen = body.boolean('frozen');
      return (target) => target.freezePdHeartbeats(frozen);
    }),
    'tso-step-back': call((body) => {
      const ms = body.number('ms');
      return (target) => target.stepBackTso(ms);
    }),
    'add-fault': call((body) => {
      const fault = readFault(body);
      if (faults.size >= maxFaults) {
        throw new AdminBodyError(`at most ${maxFaults} faults can be set at once`);
      }
      return async (target) => {
        const undo = await fault.perform(target);
        lastFault += 1;
        faults.set(lastFault, undo);
        return { fault_id: lastFault };
      };
    }),
    'remove-fault': call((body) => {
      const id = body.number('fault_id');
      return async () => {
        const undo = faults.get(id);
        faults.delete(id);
        await undo?.();
        return { removed: undo !== undefined };
      };
    }),
  };
}

const getCalls: Readonly<Record<string, (target: AdminTarget) => unknown>> = {
  regions: (target) => target.regions(),
  snapshot: (target) => target.debugSnapshot(),
};

/** Handles `/embedded/v1/…`. `target` returns undefined while the cluster is starting. */
export function createAdminApi(target: () => AdminTarget | undefined): HttpHandler {
  const calls = posts(new Map());
  return async (request) => {
    const name = new URL(request.url, 'http://localhost').pathname.slice(adminPrefix.length);
    const get = Object.hasOwn(getCalls, name) ? getCalls[name] : undefined;
    const post = Object.hasOwn(calls, name) ? calls[name] : undefined;
    if (get === undefined && post === undefined) {
      return reply(404, { error: `${name}: unknown operation` });
    }
    if (request.method !== (get === undefined ? 'POST' : 'GET')) {
      return reply(405, { error: `${name} wants ${get === undefined ? 'POST' : 'GET'}` });
    }
    const cluster = target();
    if (cluster === undefined) {
      return reply(503, { error: 'the cluster is starting' });
    }
    try {
      const result = await (get?.(cluster) ?? post?.(cluster, new AdminBody(request.body)));
      return reply(200, { result: result ?? null });
    } catch (thrown) {
      const error = thrown instanceof TikvError ? `${thrown.code}: ${thrown.message}` : messageOf(thrown);
      return reply(thrown instanceof AdminBodyError ? 400 : 409, { error });
    }
  };
}

/** Wraps a listener so that every port that serves HTTP also serves the admin API. */
export function withAdmin(listener: Listener, target: () => AdminTarget | undefined): Listener {
  const admin = createAdminApi(target);
  return {
    listen(handlers, options) {
      const { http } = handlers;
      const dispatch = (request: HttpRequest) =>
        request.url.startsWith(adminPrefix) ? admin(request) : (http?.(request) ?? { status: 404 });
      return listener.listen(http === undefined ? handlers : { ...handlers, http: dispatch }, options);
    },
  };
}
