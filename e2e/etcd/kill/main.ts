// Repeatedly kills members of an etcd cluster of real processes under load, and then checks all responses:
// node --import tsx e2e/etcd/kill/main.ts KILLS COMMAND…
import { SeededRandom, systemClock } from '@tikv-client/runtime';
import { createGrpcTransport } from '@tikv-client/transport';
import { EtcdWorkload } from '../../simulation/etcd/etcd-workload.js';
import type { ClientPlace } from '../../simulation/etcd/etcd-workload.js';
import { MemberProcesses } from './member-processes.js';

const [kills = '25', ...command] = process.argv.slice(2);
const writers = 32;
const random = new SeededRandom(Date.now() % 2 ** 32);
// These settings make restarted members receive snapshots too.
const members = await MemberProcesses.start(command, 3, { 'snapshot-count': '500', 'snapshot-catchup-entries': '50' });
let operations = 0;
let result = '';
const place = (name: string): ClientPlace => ({ name, transport: createGrpcTransport(), clock: systemClock });
const workload = new EtcdWorkload({
  endpoints: members.endpoints,
  clock: systemClock,
  random,
  holdForMs: 3_000 * Number(kills),
  onOperation: () => (operations += 1),
});
try {
  let isDisturbed = true;
  const write = async (name: string): Promise<void> => {
    for (let round = 0; isDisturbed; round += 1) await workload.session(place(`${name}.${round}`), 20, 60);
  };
  const disturb = async (): Promise<void> => {
    for (let kill = 0; kill < Number(kills); kill += 1) {
      await systemClock.sleep(random.below(1_500));
      // Every second kill hits the leader.
      const place = kill % 2 === 0 ? ((await members.leader()) ?? 0) : random.below(3);
      await members.kill(place);
      await systemClock.sleep(random.below(1_500));
      await members.startAgain(place);
    }
    isDisturbed = false;
  };
  const watches = [workload.watch(place('w1')), workload.watch(place('w2'))];
  const holders = Array.from({ length: 4 }, (_, at) => workload.hold(place(`h${at}`)));
  await Promise.all([disturb(), ...holders, ...Array.from({ length: writers }, (_, at) => write(`s${at}`))]);
  const changes = await workload.judge(place('judge'), members.endpoints, watches);
  result = JSON.stringify({ ok: true, kills: Number(kills), operations, changes, history: workload.history });
} catch (error) {
  result = JSON.stringify({ ok: false, kills: Number(kills), operations, error: String(error) });
} finally {
  await members.stop();
}
// Exit only after the write, because the output may exceed the pipe's buffer.
process.stdout.write(result, () => process.exit());
