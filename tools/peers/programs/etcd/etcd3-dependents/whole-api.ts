// Uses the documented API of `etcd3` 1.1, and states the type of each result. It is compiled, never run.
import * as etcd3 from 'etcd3';
import { Election, Etcd3, Isolation, LeaseState, Range, isRecoverableError } from 'etcd3';
import type {
  Campaign,
  ComparatorBuilder,
  DeleteBuilder,
  ElectionObserver,
  IDeleteRangeResponse,
  IKeyValue,
  ILeaseKeepAliveResponse,
  ILeaseOptions,
  IMember,
  IOperation,
  IOptions,
  IPermissionRequest,
  IPermissionResult,
  IPutResponse,
  IRangeResponse,
  IRequestOp,
  IResponseHeader,
  ISTMOptions,
  IStatusResponse,
  ITxnResponse,
  IWatchResponse,
  Lease,
  Lock,
  MultiRangeBuilder,
  Namespace,
  PutBuilder,
  Rangable,
  Role,
  SingleRangeBuilder,
  SoftwareTransaction,
  User,
  WatchBuilder,
  Watcher,
} from 'etcd3';
import type * as RPC from 'etcd3/lib/rpc.js';
import { onceEvent, toBuffer } from 'etcd3/lib/util.js';

/** Compiles only if `value` is assignable to the type argument. */
declare function is<Type>(value: Type): void;

const bytes = Buffer.from('key');
const callOptions = { deadline: new Date(Date.now() + 1000) };

export class Subclass extends Etcd3 {
  constructor(options: IOptions) {
    super({ ...options, dialTimeout: 1000 });
  }
}

export function clients(): Etcd3[] {
  return [
    new Etcd3(),
    new Etcd3({ hosts: 'etcd:2379', defaultCallOptions: callOptions, faultHandling: {} }),
    new Etcd3({
      hosts: ['https://etcd-0:2379', 'https://etcd-1:2379'],
      credentials: { rootCertificate: bytes, privateKey: bytes, certChain: bytes },
      auth: { username: 'user', password: 'secret', callOptions },
      grpcOptions: { 'grpc.max_receive_message_length': -1, 'grpc.ssl_target_name_override': 'etcd' },
      dialTimeout: 5000,
      defaultCallOptions: (context) => {
        is<[string, string]>([context.service, context.method]);
        return context.isStream ? {} : { deadline: Date.now() + 1000 };
      },
    }),
  ];
}

export async function reads(client: Namespace): Promise<void> {
  const one: SingleRangeBuilder = client.get(bytes).revision(3).serializable(true).options(callOptions);
  is<string | null>(await one);
  is<string | null>(await one.string('hex'));
  is<number | null>(await one.number());
  is<Buffer | null>(await one.buffer());
  is<unknown>(await one.json());
  is<boolean>(await one.exists());
  is<number>(await one.then((value) => value?.length ?? 0));

  const many: MultiRangeBuilder = client.getAll().prefix('a').inRange({ start: 'a', end: bytes }).all().limit(10);
  await many.sort('Create', 'Descend').minModRevision(1).maxModRevision('2');
  await many.minCreateRevision('1').maxCreateRevision(2);
  is<Record<string, string>>(await many);
  is<Record<string, string>>(await many.strings('utf8'));
  is<Record<string, number>>(await many.numbers());
  is<Record<string, Buffer>>(await many.buffers());
  is<Record<string, unknown>>(await many.json());
  is<string[]>(await many.keys());
  is<Buffer[]>(await many.keyBuffers());
  is<number>(await many.count());

  const { header, kvs, more, count }: IRangeResponse = await many.exec();
  is<[boolean, string]>([more, count]);
  is<string[]>([header.cluster_id, header.member_id, header.revision, header.raft_term]);
  for (const kv of kvs) {
    is<Buffer[]>([kv.key, kv.value]);
    is<string[]>([kv.create_revision, kv.mod_revision, kv.version, kv.lease]);
  }
}

export async function writes(client: Namespace): Promise<void> {
  const put: PutBuilder = client.put('a').value('b').value(1).value(bytes).options(callOptions);
  is<IPutResponse>(await put.lease('1').lease(1).lease(Promise.resolve('1')));
  is<IPutResponse>(await put.ignoreLease().exec());
  is<IPutResponse>(await put.touch());
  is<IKeyValue & { header: IResponseHeader }>(await put.getPrevious());

  const remove: DeleteBuilder = client.delete().key('a').prefix(bytes).range(Range.prefix('a')).inRange('a').all();
  is<string>((await remove.options(callOptions)).deleted);
  is<IDeleteRangeResponse>(await remove.exec());
  is<IKeyValue[]>(await remove.getPrevious());
}

export async function transactions(client: Namespace): Promise<void> {
  const operations: IOperation[] = [client.put('a').value('b'), client.get('a'), client.getAll(), client.delete()];
  const raw: IRequestOp = await client.put('a').value('b').op();
  const comparison: ComparatorBuilder = client.if('a', 'Value', '==', 'b').and(bytes, 'Mod', '>', 1);
  comparison.and('a', 'Create', '<', '2').and('a', 'Version', '!==', 0).and('a', 'Lease', '===', '1');
  const response: ITxnResponse = await comparison
    .then(...operations)
    .else(raw)
    .options(callOptions)
    .commit();
  is<boolean>(response.succeeded);
  is<IKeyValue[] | undefined>(response.responses[0]?.response_range.kvs);

  const options: Partial<ISTMOptions> = { retries: 3, prefetch: ['a'], isolation: Isolation.Serializable, callOptions };
  is<Isolation[]>([Isolation.SerializableSnapshot, Isolation.RepeatableReads, Isolation.ReadCommitted]);
  const moved = await client.stm(options).transact(async (tx: SoftwareTransaction) => {
    const amount = (await tx.get('from').number()) ?? 0;
    await tx.put('to').value(amount);
    await tx.delete().key('from');
    return amount;
  });
  is<number>(moved);
}

export async function leases(client: Namespace): Promise<void> {
  const options: ILeaseOptions = { autoKeepAlive: false, ...callOptions };
  const lease: Lease = client
    .lease(10, options)
    .on('lost', (error) => is<Error>(error))
    .on('keepaliveEstablished', () => {})
    .on('keepaliveFired', () => {})
    .on('keepaliveSucceeded', (response) => is<string[]>([response.ID, response.TTL]))
    .on('keepaliveFailed', () => {})
    .once('lost', () => {});
  is<string>(await lease.grant());
  is<IPutResponse>(await lease.put('a').value('b'));
  is<ILeaseKeepAliveResponse>(await lease.keepaliveOnce(callOptions));
  is<LeaseState[]>([lease.state, LeaseState.Pending, LeaseState.Alive, LeaseState.Revoked]);
  is<boolean>(lease.revoked());
  lease.release();
  await lease.revoke(callOptions);
}

export async function locks(client: Namespace): Promise<void> {
  const lock: Lock = await client.lock('a').ttl(30).options(callOptions).acquire();
  is<string | null>(await lock.leaseId());
  await lock.release();
  is<number>(await client.lock(bytes).do(() => 1));
  is<string>(await client.lock('a').do(() => client.lease(1).grant()));
}

export async function watches(client: Namespace): Promise<void> {
  const builder: WatchBuilder = client.watch().key('a').prefix(bytes).inRange({ prefix: 'a' });
  is<Watcher>(builder.ignore('put').only('put', 'delete').withPreviousKV().startRevision('1').watcher());
  const watcher = (await builder.create())
    .on('connecting', () => {})
    .on('connected', (response) => is<IWatchResponse>(response))
    .on('data', ({ events }) => events.forEach(({ type, kv }) => is<['Put' | 'Delete', IKeyValue]>([type, kv])))
    .on('put', (kv, previous) => is<[IKeyValue, IKeyValue | undefined]>([kv, previous]))
    .on('delete', (kv, previous) => is<[IKeyValue, IKeyValue | undefined]>([kv, previous]))
    .on('disconnected', (error) => is<Error>(error))
    .on('error', (error) => is<Error>(error))
    .on('end', () => {});
  is<string | null>(watcher.id);
  is<Buffer | undefined>(watcher.request.key);
  is<number | null>(watcher.lastRevision());
  await watcher.cancel();
}

export async function elections(client: Namespace): Promise<void> {
  const election: Election = client.election('a', 10);
  is<Election>(new Election(client, 'a', 10));
  is<string[]>([election.name, Election.prefix]);
  is<string | undefined>(await election.leader());
  is<Buffer | undefined>(await election.leader('buffer'));

  const campaign: Campaign = election.campaign('me');
  await campaign
    .on('elected', () => {})
    .on('error', (error) => is<Error>(error))
    .wait();
  await campaign.proclaim(bytes);
  is<string>(await campaign.getCampaignKey());
  await campaign.resign();

  const observer: ElectionObserver = (await election.observe())
    .on('change', (leader) => is<string | undefined>(leader))
    .on('disconnected', (error) => is<Error>(error))
    .on('error', (error) => is<Error>(error));
  is<[boolean, string | undefined]>([observer.hasLeader, observer.leader()]);
  is<Buffer | undefined>(observer.leader('buffer'));
  await observer.cancel();
}

export function rangesAndNamespaces(client: Etcd3): void {
  const namespace: Namespace = client.namespace('a/').namespace(bytes);
  const inputs: Rangable[] = ['a', bytes, { prefix: 'a' }, { start: 'a', end: 'b' }, new Range('a', bytes)];
  for (const range of [...inputs.map((input) => Range.from(input)), namespace.range('a')]) {
    is<Buffer[]>([range.start, range.end, namespace.prefix]);
    is<[boolean, number]>([range.includes('a'), range.compare(Range.prefix('a'))]);
  }
}

export async function usersAndRoles(client: Etcd3): Promise<void> {
  const permissions: IPermissionRequest[] = [
    { permission: 'Read', key: 'a' },
    { permission: 'Readwrite', range: Range.prefix('a') },
  ];
  const role: Role = await client.role('role').create(callOptions);
  const user: User = await client.user('user').create('secret', callOptions);
  is<string[]>([role.name, user.name]);
  is<Role[]>([await role.grant(permissions), await role.revoke({ permission: 'Write', key: bytes })]);
  is<IPermissionResult[]>(await role.permissions());
  is<Role[]>([await role.addUser(user), await role.removeUser('user'), await role.delete()]);
  is<User[]>([await user.addRole(role), await user.removeRole('role'), await user.setPassword('new')]);
  is<Role[]>([...(await user.roles()), ...(await client.getRoles())]);
  is<User[]>([await user.delete(), ...(await client.getUsers())]);
}

export async function services(client: Etcd3): Promise<void> {
  const { kv, leaseClient, cluster, maintenance, auth } = client;
  is<IRangeResponse>(await kv.range({ key: bytes, range_end: bytes, limit: 1, sort_order: 'Ascend' }, callOptions));
  is<IPutResponse>(await kv.put({ key: bytes, value: bytes, prev_kv: true }));
  is<IDeleteRangeResponse>(await kv.deleteRange({ key: bytes }));
  is<ITxnResponse>(await kv.txn({ compare: [], success: [{ request_put: { key: bytes } }], failure: [] }));
  is<IResponseHeader>((await kv.compact({ revision: '5', physical: true })).header);

  const { ID } = await leaseClient.leaseGrant({ TTL: 10 });
  is<Buffer[]>((await leaseClient.leaseTimeToLive({ ID, keys: true })).keys);
  is<{ ID: string }[]>((await leaseClient.leaseLeases()).leases);
  await leaseClient.leaseRevoke({ ID });

  is<IMember[]>((await cluster.memberList({})).members);
  is<IMember>((await cluster.memberAdd({ peerURLs: ['http://etcd-3:2380'], isLearner: true })).member);
  await cluster.memberUpdate({ ID, peerURLs: [] });
  await cluster.memberPromote({ ID });
  await cluster.memberRemove({ ID });

  const status: IStatusResponse = await maintenance.status();
  is<string[]>([status.version, status.dbSize, status.leader, status.raftIndex, status.raftTerm]);
  is<{ memberID: string }[]>((await maintenance.alarm({ action: 'Get' })).alarms);
  is<string>((await maintenance.hashKV({ revision: 1 })).compact_revision);
  await maintenance.defragment();
  await maintenance.moveLeader({ targetID: ID });
  (await maintenance.snapshot()).on('data', ({ blob }) => is<Buffer>(blob)).on('end', () => {});

  await auth.authEnable();
  is<boolean>((await auth.authStatus()).enabled);
  is<string[]>([...(await auth.userList()).users, ...(await auth.roleList()).roles]);
  await auth.userAdd({ name: 'user', password: 'secret' });
  await auth.userGrantRole({ user: 'user', role: 'role' });
  await auth.authDisable();
  client.close();
}

export function mocking(client: Etcd3): void {
  const mock = client.mock({
    calls: 0,
    exec<Response>(service: string, method: string): Promise<Response> {
      return Promise.reject(new Error(`${service}.${method}`));
    },
  });
  is<number>(mock.calls);
  client.unmock();
}

export function errors(error: Error): void {
  is<boolean>(isRecoverableError(error));
  is<(new (message: string) => etcd3.GRPCGenericError)[]>([
    etcd3.GRPCAbortedError,
    etcd3.GRPCAlreadyExistsError,
    etcd3.GRPCCancelledError,
    etcd3.GRPCDataLossError,
    etcd3.GRPCDeadlineExceededError,
    etcd3.GRPCFailedPreconditionError,
    etcd3.GRPCGenericError,
    etcd3.GRPCInternalError,
    etcd3.GRPCInvalidArgumentError,
    etcd3.GRPCNotFoundError,
    etcd3.GRPCNotImplementedError,
    etcd3.GRPCOutOfRangeError,
    etcd3.GRPCProtocolError,
    etcd3.GRPCResourceExhastedError,
    etcd3.GRPCUnauthenticatedError,
    etcd3.GRPCUnavailableError,
    etcd3.GRPCUnknownError,
  ]);
  is<(new (message: string) => Error)[]>([
    etcd3.ClientClosedError,
    etcd3.ClientRuntimeError,
    etcd3.EtcdAuthenticationFailedError,
    etcd3.EtcdError,
    etcd3.EtcdInvalidAuthTokenError,
    etcd3.EtcdLeaseInvalidError,
    etcd3.EtcdLockFailedError,
    etcd3.EtcdPermissionDeniedError,
    etcd3.EtcdRoleExistsError,
    etcd3.EtcdRoleNotFoundError,
    etcd3.EtcdRoleNotGrantedError,
    etcd3.EtcdUserExistsError,
    etcd3.EtcdUserNotFoundError,
    etcd3.EtcdWatchStreamEnded,
    etcd3.NotCampaigningError,
    etcd3.STMConflictError,
  ]);
}

export async function innerModules(client: Etcd3): Promise<RPC.IKeyValue> {
  await client.get(toBuffer('a')).catch((error) => error.code);
  return (await onceEvent(client.watch().key('a').watcher(), 'data')).events[0].kv;
}
