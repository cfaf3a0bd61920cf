// Starts all its gets at once, on a new etcd-client and with one signal. Arguments: COUNT ENDPOINT
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { Measurement } from '../measure/window.js';

const operations = Number(process.argv[2]);
const client = createEtcdClient({ endpoints: process.argv[3]!, timeoutMs: 120_000 });
const { signal } = new AbortController();
const [cpu, begin] = [process.cpuUsage(), performance.now()];
await Promise.all(Array.from({ length: operations }, (_, index) => client.get(`burst/${index}`, { signal })));
const { user, system } = process.cpuUsage(cpu);
const seconds = (performance.now() - begin) / 1000;
const measurement: Measurement = { operations, seconds, cpuMicros: user + system, serverCpuMicros: 0, p50: 0, p99: 0 };
process.stdout.write(`${JSON.stringify(measurement)}\n`);
client.close();
