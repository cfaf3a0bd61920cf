const { openSessions } = require('@tikv-client/sql-session');
const { openServer } = require('../server.cjs');

const tables = [
  'CREATE TABLE doctor (name VARCHAR(10) PRIMARY KEY, on_call INT)',
  "INSERT INTO doctor VALUES ('Ann', 1), ('Bob', 1)",
];

test('two doctors see that two are on call, and both leave', async () => {
  const server = await openServer('write_skew', ...tables);
  const { Ann, Bob } = await openSessions(server, ['Ann', 'Bob'], { database: 'write_skew' });
  for (const doctor of [Ann, Bob]) {
    await doctor.query('BEGIN');
    expect((await doctor.query('SELECT SUM(on_call) AS here FROM doctor')).rows).toEqual([{ here: '2' }]);
  }
  for (const doctor of [Ann, Bob]) await doctor.query(`UPDATE doctor SET on_call = 0 WHERE name = '${doctor.name}'`);
  for (const doctor of [Ann, Bob]) await doctor.query('COMMIT');
  expect((await Ann.query('SELECT SUM(on_call) AS here FROM doctor')).rows).toEqual([{ here: '0' }]);
  await server.close();
});
