const { readFileSync, writeFileSync } = require('node:fs');
const path = require('node:path');
const {
  formatRecording,
  openSqlServer,
  parseRecording,
  recordServer,
  replayServer,
} = require('@tikv-client/sql-session');

/**
 * Opens the server at SQL_URL and creates a fresh schema. Without SQL_URL, replays responses recorded from MariaDB.
 * RECORD=1 records them again.
 */
exports.openServer = async (schema, ...statements) => {
  const { SQL_URL: url, RECORD: record } = process.env;
  const file = path.join(__dirname, 'answers', `${schema}.jsonl`);
  if (url === undefined) return replayServer(parseRecording(readFileSync(file, 'utf8')));

  const real = await openSqlServer(url);
  const admin = await real.connect();
  for (const statement of [
    `DROP DATABASE IF EXISTS ${schema}`,
    `CREATE DATABASE ${schema}`,
    `USE ${schema}`,
    ...statements,
  ])
    await admin.query(statement);
  if (record !== '1') return real;
  const recorded = recordServer(real);
  const close = async () => {
    writeFileSync(file, formatRecording(recorded.recording()));
    await real.close();
  };
  return { ...recorded.server, close, [Symbol.asyncDispose]: close };
};
