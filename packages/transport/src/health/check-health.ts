import { method } from '@tikv-client/wire';
import type { Channel, RpcOptions } from '@tikv-client/http2';
import { callMethod } from '../client/call-method.js';
import { HealthCheckRequest, HealthCheckResponse } from '../gen/health.js';
import { healthPaths } from './health-service.js';
import type { ServingStatus } from './health-statuses.js';

const check = method('unary', healthPaths.check, HealthCheckRequest, HealthCheckResponse);

/**
 * Queries the health of a service with `grpc.health.v1`. The empty name means the whole server.
 * @throws `StatusError` with NOT_FOUND for an unknown service, or UNIMPLEMENTED if the server has no health service.
 * @throws `signal.reason` if the call is aborted.
 */
export async function checkHealth(channel: Channel, service: string, options: RpcOptions): Promise<ServingStatus> {
  return (await callMethod(channel, check, { service }, options)).status;
}
