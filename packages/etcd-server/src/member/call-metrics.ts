import { kvMethods, watchMethods } from '@tikv-client/etcd-proto';
import { guardedLogger } from '@tikv-client/runtime';
import type { Clock, LogFields, Logger } from '@tikv-client/runtime';
import type { Handlers, StreamHandler, UnaryHandler } from '@tikv-client/transport';
import { StatusCode } from '@tikv-client/transport';
import { Counter, Gauge, Histogram } from 'prom-client';
import type { Registry } from 'prom-client';
import { EtcdServerError } from '../store/etcd-errors.js';
import { requestStats } from './request-stats.js';
import { BufferedCounter } from './buffered-counter.js';
import type { CounterCell } from './buffered-counter.js';
import { ClientVersions } from './client-versions.js';

/** Enables the measurement of call latency. */
export interface CallTimes {
  /** Logs a warning for a call that takes longer, in milliseconds. */
  readonly warnAfterMs: number;
  /** Exports a latency histogram for each method. */
  readonly isMetric: boolean;
}

export interface CallMetricsDeps {
  readonly registry: Registry;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Latency is not measured if this is omitted. */
  readonly times?: CallTimes | undefined;
}

/**
 * The methods that do not count as pending proposals, because they propose nothing or mostly wait for other callers.
 */
const reads =
  /\/(?:Range|Lock|Campaign|Status|Hash|HashKV|MemberList|MoveLeader|Defragment|LeaseTimeToLive|LeaseLeases|AuthStatus|Authenticate|UserGet|UserList|RoleGet|RoleList|Leader|Check|List)$/;
/** The reasons that count as a failed proposal or read. */
const failures: ReadonlySet<string> = new Set([
  'no-leader',
  'stopped',
  'timeout',
  'timeout-not-proposed',
  'timeout-leader-lost',
  'timeout-connection-lost',
]);

/** Metrics of gRPC calls, under the names that etcd and grpc-go use. */
export class CallMetrics {
  readonly #deps: CallMetricsDeps;
  readonly #started: BufferedCounter;
  readonly #handled: BufferedCounter;
  readonly #messagesReceived: BufferedCounter;
  readonly #messagesSent: BufferedCounter;
  readonly #versions: ClientVersions;
  readonly #failed: Counter;
  readonly #failedReads: Counter;
  readonly #seconds: Histogram | undefined;
  readonly #ranges: CounterCell;
  readonly #received: CounterCell;
  readonly #sent: CounterCell;
  #proposals = 0;
  #watchStreams = 0;

  constructor(deps: CallMetricsDeps) {
    const { registry, times } = deps;
    this.#deps = deps;
    const registers = [registry];
    const labels = ['grpc_method', 'grpc_service', 'grpc_type'];
    const counter = (name: string, help: string, labelNames: readonly string[] = []) =>
      new BufferedCounter({ name, help, labelNames, registry });
    this.#started = counter('grpc_server_started_total', 'RPCs started.', labels);
    this.#handled = counter('grpc_server_handled_total', 'RPCs completed, whether or not they succeeded.', [
      'grpc_code',
      ...labels,
    ]);
    this.#messagesReceived = counter(
      'grpc_server_msg_received_total',
      'Messages received, including stream messages.',
      labels,
    );
    this.#messagesSent = counter('grpc_server_msg_sent_total', 'Messages sent, including stream messages.', labels);
    this.#versions = new ClientVersions(registry);
    this.#ranges = counter('etcd_mvcc_range_total', 'Range requests that this member has served.').of();
    this.#received = counter('etcd_network_client_grpc_received_bytes_total', 'Bytes received from gRPC clients.').of();
    this.#sent = counter('etcd_network_client_grpc_sent_bytes_total', 'Bytes sent to gRPC clients.').of();
    this.#failed = new Counter({
      name: 'etcd_server_proposals_failed_total',
      help: 'Writes that timed out or had no leader.',
      registers,
    });
    this.#failedReads = new Counter({
      name: 'etcd_server_read_indexes_failed_total',
      help: 'Linearizable reads that were not confirmed in time.',
      registers,
    });
    const streams: Gauge = new Gauge({
      name: 'etcd_debugging_mvcc_watch_stream_total',
      help: 'Open watch streams.',
      registers,
      collect: () => streams.set(this.#watchStreams),
    });
    const pending: Gauge = new Gauge({
      name: 'etcd_server_proposals_pending',
      help: 'Writes in flight.',
      registers,
      collect: () => pending.set(this.#proposals),
    });
    if (times?.isMetric === true) {
      this.#seconds = new Histogram({
        name: 'grpc_server_handling_seconds',
        help: 'RPC latency in seconds.',
        labelNames: labels,
        registers,
      });
    }
  }

  /** Wraps handlers so that their calls are counted. */
  counted({ unary = {}, stream = {} }: Handlers): Pick<Handlers, 'unary' | 'stream'> {
    return {
      unary: mapValues(unary, (path, handler) => this.#unary(path, handler)),
      stream: mapValues(stream, (path, handler) => this.#stream(path, handler)),
    };
  }

  #unary(path: string, handler: UnaryHandler): UnaryHandler {
    const labels = labelsOf(path, 'unary');
    const started = this.#started.of(labels);
    const countHandled = this.#countHandled(labels);
    const requests = this.#messagesReceived.of(labels);
    const responses = this.#messagesSent.of(labels);
    const ranges = path === kvMethods.Range.path ? 1 : 0;
    const proposes = reads.test(path) ? 0 : 1;
    const { clock, times } = this.#deps;
    return (request, call) => {
      const startedAt = times === undefined ? 0 : clock.monotonic();
      const finish = (response?: Uint8Array): void => {
        this.#proposals -= proposes;
        if (times === undefined) return;
        const ms = clock.monotonic() - startedAt;
        this.#seconds?.observe(labels, ms / 1_000);
        if (ms > times.warnAfterMs) this.#warn(ms, call.peer, requestStats(path, request, response));
      };
      const onResponse = (response: Uint8Array): Uint8Array => {
        countHandled(StatusCode.OK);
        this.#sent.add(response.length);
        responses.add();
        this.#ranges.add(ranges);
        finish(response);
        return response;
      };
      const onError = (error: unknown): never => {
        const code = codeOf(error);
        countHandled(code);
        if (isTimeout(error, code)) (proposes === 1 ? this.#failed : this.#failedReads).inc();
        finish();
        throw error;
      };
      started.add();
      requests.add();
      this.#versions.add('unary', call.metadata);
      this.#received.add(request.length);
      this.#proposals += proposes;
      let response: Uint8Array | Promise<Uint8Array>;
      try {
        response = handler(request, call);
      } catch (error) {
        return onError(error);
      }
      return response instanceof Promise ? response.then(onResponse, onError) : onResponse(response);
    };
  }

  #warn(ms: number, remote: string, stats: LogFields): void {
    const { clock, logger } = this.#deps;
    const startTime = new Date(clock.now() - ms).toISOString();
    guardedLogger(logger).warn('request stats', {
      'start time': startTime,
      'time spent': `${ms.toFixed(3)}ms`,
      remote,
      ...stats,
    });
  }

  #stream(path: string, handler: StreamHandler): StreamHandler {
    const labels = labelsOf(
      path,
      /\/(?:etcdserverpb\.Watch\/Watch|.*\/LeaseKeepAlive)$/.test(path) ? 'bidi_stream' : 'server_stream',
    );
    const started = this.#started.of(labels);
    const countHandled = this.#countHandled(labels);
    const requests = this.#messagesReceived.of(labels);
    const responses = this.#messagesSent.of(labels);
    const watches = path === watchMethods.Watch.path ? 1 : 0;
    return (stream, call) => {
      started.add();
      this.#versions.add('stream', call.metadata);
      let code: number = StatusCode.CANCELLED;
      const handlers = handler(
        {
          send: (message) => {
            this.#sent.add(message.length);
            responses.add();
            return stream.send(message);
          },
          end: (status) => {
            code = status?.code ?? StatusCode.OK;
            stream.end(status);
          },
        },
        call,
      );
      // A handler that rejects its stream throws, and gets no `onClose`.
      this.#watchStreams += watches;
      return {
        onMessage: (message) => {
          this.#received.add(message.length);
          requests.add();
          return handlers.onMessage(message);
        },
        onHalfClose: () => handlers.onHalfClose?.(),
        onDrain: () => handlers.onDrain?.(),
        onClose: () => {
          this.#watchStreams -= watches;
          countHandled(code);
          handlers.onClose?.();
        },
      };
    };
  }

  /** Returns a function that counts a completed call by its status code. */
  #countHandled(labels: Record<string, string>): (code: number) => void {
    // Every code starts at 0, so that an alert on the failure rate sees the first failure.
    const cells = new Map(
      [...codeNames].map(([code, name]) => [code, this.#handled.of({ grpc_code: name, ...labels })]),
    );
    return (code) => (cells.get(code) ?? cells.get(StatusCode.UNKNOWN)!).add();
  }
}

const codeNames = new Map(Object.entries(StatusCode).map(([name, code]) => [code as number, goName(name)]));

/** The labels are in alphabetical order, as in etcd. */
function labelsOf(path: string, type: string): Record<string, string> {
  const [, service = '', method = ''] = path.split('/');
  return { grpc_method: method, grpc_service: service, grpc_type: type };
}

/**
 * Whether the client or the server stopped waiting for the call. Client cancellations count too: when there is no
 * leader, a client with a short deadline gives up before the server does.
 */
function isTimeout(error: unknown, code: number): boolean {
  if (code === StatusCode.CANCELLED || code === StatusCode.DEADLINE_EXCEEDED) return true;
  return error instanceof EtcdServerError && failures.has(error.reason);
}

function codeOf(error: unknown): number {
  const status = error instanceof Error && 'status' in error ? (error.status as { readonly code?: number }) : undefined;
  return status?.code ?? StatusCode.UNKNOWN;
}

/** Converts a status name to Go's spelling, such as `DEADLINE_EXCEEDED` to `DeadlineExceeded`. */
function goName(name: string): string {
  if (name === 'OK') return name;
  return name
    .toLowerCase()
    .replaceAll(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase())
    .replace('Cancelled', 'Canceled');
}

function mapValues<Value>(
  values: Readonly<Record<string, Value>>,
  change: (name: string, value: Value) => Value,
): Record<string, Value> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, change(name, value)]));
}
