// OpenTelemetry metrics and spans of a TiKV connection and its clients.
export type { TraceCategory } from './spans.js';
export { createTelemetry } from './telemetry.js';
export type { Telemetry, TelemetryOptions } from './telemetry.js';
export { ConfigError } from '@tikv-client/errors';
