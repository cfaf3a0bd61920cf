import type { SharedDeps } from '@tikv-client/connection';
import { sharedDepNames } from '@tikv-client/connection/internal';
import type { TelemetryOptions } from '@tikv-client/telemetry';

/**
 * Dependencies of a client, passed as the second argument of `createTikvClient`. Two clients share only what is passed
 * here.
 */
export interface TikvClientDeps extends SharedDeps, TelemetryOptions {}

export const depNames = { ...sharedDepNames, tracer: true, traceCategories: true, meter: true } as const;
