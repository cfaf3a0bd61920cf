// Prints the WAL of the data directory in its argument as JSON. etcd's robustness tests run it for each member.
import { createSystemDisk } from '@tikv-client/runtime';
import { readPersistedLog } from './persisted-log.js';

process.stdout.write(JSON.stringify(await readPersistedLog(createSystemDisk(process.argv[2]!))));
