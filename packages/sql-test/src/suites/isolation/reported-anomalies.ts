import { anomalies } from '@tikv-client/sql-schedule';
import { scheduleTests } from './schedule-tests.js';

/** Tests for the two-session anomalies that users have reported. */
export const reportedAnomalies = Object.entries(anomalies).flatMap(([id, text]) =>
  scheduleTests(id, text, { suite: 'anomalies' }),
);
