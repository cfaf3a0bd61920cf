import { defineWorkflow } from '@tikv-client/workflow';
import type { WorkflowDefinition } from '@tikv-client/workflow';
import { connectionHandlers, releaseConnection } from './connection-states.js';
import type { ConnectionContext, ConnectionState } from './connection-states.js';

/**
 * The standard workflow: does a server answer, may we in, is the schema there, which version is it? `runWorkflow(standardWorkflow, {
 * target })` tells, with the state that failed.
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
