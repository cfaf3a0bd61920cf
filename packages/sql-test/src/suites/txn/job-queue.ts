import { goldenTest } from '../../golden/golden-test.js';

const text = `# Two workers and a queue of jobs.
query
CREATE TABLE jobs (id INT PRIMARY KEY, name VARCHAR(10), worker VARCHAR(10))
----
changed: 0

query
INSERT INTO jobs (id, name) VALUES (1, 'mail'), (2, 'bill'), (3, NULL)
----
changed: 3

query
INSERT INTO jobs (id, name) VALUES (1, 'again')
----
error 1062 23000

query session=A
BEGIN
----
changed: 0

query session=A
UPDATE jobs SET worker = 'A' WHERE id = 1 AND worker IS NULL
----
changed: 1

# B wants the same job, and finds it taken when its turn comes.
start session=B
UPDATE jobs SET worker = 'B' WHERE id = 1 AND worker IS NULL
----
waits

query session=A
COMMIT
----
changed: 0

answer session=B
----
changed: 0

query session=B
UPDATE jobs SET worker = 'B' WHERE id = 2 AND worker IS NULL
----
changed: 1

query session=A sorted=true
SELECT id, name, worker FROM jobs
----
id	name	worker
1	mail	A
2	bill	B
3	NULL	NULL
`;

export const jobQueue = [
  goldenTest({
    id: 'T39',
    suite: 'txn',
    title: 'two workers take jobs from a queue, matching a golden transcript',
    tags: ['golden'],
    text,
  }),
];
