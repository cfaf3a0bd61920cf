import { defineWorkflow } from '@tikv-client/workflow';
import type { WorkflowDefinition } from '@tikv-client/workflow';
import { connectionHandlers, releaseConnection } from './connection-states.js';
import type { ConnectionContext, ConnectionState } from './connection-states.js';

/**
 * A workflow that checks that a server is reachable, accepts the login and has the schema, and reads its version. The
 * result of `runWorkflow(standardWorkflow, { target })` names the state that failed.
 */
export const standardWorkflow: WorkflowDefinition<ConnectionState, ConnectionContext> = defineWorkflow({
  initial: 'initial',
  states: connectionHandlers('completed'),
  transitions: {
    initial: ['parsing_config'],
    parsing_config: ['connecting'],
    connecting: ['testing_connection'],
    testing_connection: ['verifying_database'],
    verifying_database: ['getting_version'],
    getting_version: ['completed'],
  },
  release: releaseConnection,
});
