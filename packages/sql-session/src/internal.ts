// Shared with sibling packages of this workspace. Not public API: it may change in any release.
export { importJobOf, listImportJobs, showImportJob } from './import-jobs/import-job.js';
export { watchHealth } from './resilience/watch-health.js';
export type { Health } from './resilience/watch-health.js';
export { changedTableOf, schemaStates } from './schema-change/schema-job.js';
export { SessionStep } from './session/step.js';
export { isCapability, versionAndStore } from './sql/capabilities.js';
export { checkServer, checkText } from './sql/check-arguments.js';
export { buildFacts, changedSettings, describeBuild } from './sql/describe-build.js';
export { errorClasses } from './sql/error-class.js';
export { joinHostPort, splitHostPort } from './sql/host-port.js';
export { interceptServer } from './sql/intercept-server.js';
export { loggedServer } from './sql/logged-server.js';
export { maskAddress, masked, maskSecrets } from './sql/secret-patterns.js';
export { Secrets } from './sql/secrets.js';
export { resolveServerAddress } from './sql/server-address.js';
export type { ServerAddress } from './sql/server-address.js';
export { isStatementTimeout, statementTimeout } from './sql/statement-timeout.js';
export { failure, ScriptedServer } from './testing/scripted-server.js';
