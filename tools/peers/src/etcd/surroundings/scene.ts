import { eventually } from '../../runner/eventually.js';
import { manifestDeployment } from '../deploy/deploy-files.js';
import type { Environment, ServerName } from '../deploy/deploy-files.js';
import type { LocalCluster, Program } from '../deploy/local-cluster.js';
import { Scratch } from '../deploy/scratch.js';
import { Supervisor } from './supervisor.js';
import { Writers } from './writers.js';

/** The pods of one manifest as local processes, with a supervisor and with clients that write. Each case has its own. */
export class Scene {
  readonly server: ServerName;
  readonly #settings: Environment;
  readonly #scratch = new Scratch();
  #cluster: LocalCluster | undefined;
  #supervisor: Supervisor | undefined;
  #writers: Writers | undefined;

  /** `settings` override those of the manifest. */
  constructor(server: ServerName, settings: Environment) {
    this.server = server;
    this.#settings = settings;
  }

  /** A temporary folder. */
  get folder(): string {
    return this.#scratch.folder;
  }

  /** Available after `prepare`. */
  get cluster(): LocalCluster {
    return this.#cluster!;
  }

  /** Available after `start`. */
  get supervisor(): Supervisor {
    return this.#supervisor!;
  }

  /** Available after `start`. */
  get writers(): Writers {
    return this.#writers!;
  }

  /** Creates the volumes, and for `etcd-tikv` starts an embedded TiKV cluster. */
  async prepare(program?: Program): Promise<LocalCluster> {
    const pd = this.server === 'etcd-tikv' ? await this.#scratch.startTikv() : '';
    this.#cluster = await this.#scratch.prepare(manifestDeployment(this.server, pd), program);
    return this.#cluster;
  }

  /** Starts the servers and the clients, and waits until every member has acknowledged a write. */
  async start(overrides: (member: number) => Environment = () => ({})): Promise<void> {
    this.#supervisor = new Supervisor(this.cluster, (member) => ({ ...this.#settings, ...overrides(member) }));
    for (const member of this.cluster.members) this.#supervisor.start(member);
    this.#writers = new Writers(this.cluster);
    await this.#writers.untilAcknowledged();
  }

  /** Returns the member that is the leader or the sequencer. */
  async leader(): Promise<number> {
    let found = 0;
    await eventually('a member leads', async () => {
      found = (found + 1) % this.cluster.members.length;
      const response = await this.cluster.post(found, '/v3/maintenance/status', {});
      const { header, leader } = JSON.parse(response) as { header: { member_id: string }; leader?: string };
      return header.member_id === leader;
    });
    return found;
  }

  /** Checks that writes resume on every member, that none was lost, and that no server crashed. */
  async assertRecovers(): Promise<void> {
    await this.writers.untilAcknowledged();
    this.writers.stop();
    await this.writers.assertNothingLost();
    this.supervisor.assertExitCodes();
  }

  /** The end of each member's log, for the report of a failure. */
  lastLines(): string {
    const tails = this.#cluster?.members.map(
      (member) => `member ${member}: …${this.cluster.log(member).slice(-1_000)}`,
    );
    return tails?.join('') ?? '';
  }

  /** Stops the clients and the servers. */
  async stop(): Promise<void> {
    this.#writers?.stop();
    this.#supervisor?.close();
    await this.#cluster?.stop('SIGKILL');
  }

  /** Stops TiKV and removes the folder. */
  close(): Promise<void> {
    return this.#scratch.close();
  }
}
