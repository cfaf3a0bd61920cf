// The parts of a server command. They load the libraries for TLS, JWTs and YAML on demand.
export type { CommandProcess } from '../cli/command-process.js';
export { featureGates } from '../cli/feature-gates.js';
export { durationMs, isTrue } from '../cli/flag-values.js';
export { boolean, duration, integer, text, urls } from '../cli/flag.js';
// The declarations of the servers' flag tables refer to `FlagKind`.
export type { Flag, FlagKind, FlagTable } from '../cli/flag.js';
export { idleFlags, sharedFlags, sharedGroups } from '../cli/flags.js';
export { flagSections, helpSection, helpText, wrap } from '../cli/help-text.js';
export { checkUrls, networkOf, portsOf, requireClientUrls } from '../cli/network-config.js';
export type { NetworkConfig } from '../cli/network-config.js';
export { FlagError, parseFlagsOf, UsageError } from '../cli/parse-flags.js';
export type { GivenFlags } from '../cli/parse-flags.js';
export { preferExact, readFlagsOf, withWarning } from '../cli/read-flags.js';
export type { ParseReading } from '../cli/read-flags.js';
export { runProcess } from '../cli/run-process.js';
export { runSubcommand } from '../cli/run-subcommand.js';
export { announceReady, etcdMessageOf, runServerCommand } from '../cli/server-command.js';
export type { ServerLogger } from '../cli/server-log.js';
export { serverResources } from '../cli/server-resources.js';
export { checkElectionTimeout, featuresOf, maxRequestBytesOf, retentionOf, servicesOf } from '../cli/service-config.js';
export { settingsOf } from '../cli/settings-of.js';
export { bumpOf, onlyFile, parseSubcommand } from '../cli/subcommand-flags.js';
export {
  clientTlsFlags,
  discoveryTlsFlags,
  loggerWithFlagNames,
  peerTlsFlags,
  withFlagNames,
} from '../cli/tls-hints.js';
export type { Networking } from '../cli/tls/secure-networking.js';
export { urlProblem } from '../cli/url-problem.js';
export { hostOf, listOf } from '../cli/urls.js';
export { memoryReport } from '../cli/memory-report.js';
export { memoryLimitsOf } from '../cli/memory-limits.js';
