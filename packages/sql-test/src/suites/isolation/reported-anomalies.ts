import { anomalies } from '@tikv-client/sql-schedule';
import { scheduleTests } from './schedule-tests.js';

/** What users reported of two sessions, held against the server. */
export const reportedAnomalies = Object.entries(anomalies).flatMap(([id, text]) =>
  scheduleTests(id, text, { suite: 'anomalies' }),
);
