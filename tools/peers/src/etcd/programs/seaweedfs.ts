import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '@tikv-client/simulator';
import type { PeerResult } from '../../runner/peer-result.js';
import { installFromConda } from '../../runner/toolchains.js';
import { launchDaemon } from '../../runner/launch.js';
import { eventually } from '../../runner/eventually.js';
import { runProgram } from './run-program.js';
import type { ProgramSurroundings, RunningProgram } from './run-program.js';

const version = '4.18';
/** Larger files are stored outside etcd, which holds only their locations. */
const shortFile = 4_096;

/** Runs the file server SeaweedFS, which stores its directories in etcd. */
export function runSeaweedFs(): Promise<PeerResult> {
  const program = installFromConda(`seaweedfs-${version}`, `seaweedfs=${version}`, 'weed');
  return runProgram(version, (surroundings) => startSeaweedFs(program, surroundings));
}

async function startSeaweedFs(program: string, { endpoints, folder }: ProgramSurroundings): Promise<RunningProgram> {
  writeFileSync(
    join(folder, 'filer.toml'),
    `[etcd]\nenabled = true\nservers = "${endpoints.join()}"\ntimeout = "3s"\n`,
  );
  const names = ['master.port', 'master.port.grpc', 'volume.port', 'volume.port.grpc', 'filer.port', 'filer.port.grpc'];
  const ports = await freePorts(names.length);
  const seaweed = launchDaemon('seaweedfs', folder, [
    program,
    'server',
    `-dir=${folder}`,
    '-ip=127.0.0.1',
    '-ip.bind=127.0.0.1',
    '-master.volumeSizeLimitMB=64',
    '-volume.max=8',
    '-filer',
    `-filer.saveToFilerLimit=${shortFile}`,
    `-filer.localSocket=${join(folder, 'filer.sock')}`,
    ...names.map((name, place) => `-${name}=${ports[place]}`),
  ]);
  const url = `http://127.0.0.1:${ports[names.indexOf('filer.port')]}`;

  /**
   * Uses a new connection for each request. SeaweedFS does not clear a request's deadline, which would abort a later
   * request on that connection.
   */
  const request = (path: string, init: RequestInit = {}): Promise<Response> =>
    fetch(`${url}/${path}`, { ...init, headers: { accept: 'application/json', connection: 'close' } });
  const sizes = { short: 100, long: 3 * shortFile };
  const write = async (tree: string): Promise<void> => {
    for (const [name, size] of Object.entries(sizes)) {
      await eventually(`${tree}/${name} is written`, async () => {
        const body = tree.padEnd(size, '.');
        return (await request(`${tree}/${name}`, { method: 'PUT', body })).ok;
      });
    }
  };
  const hasFiles = async (tree: string): Promise<void> => {
    for (const [name, size] of Object.entries(sizes)) {
      await eventually(`${tree}/${name} is read`, async () => {
        const response = await request(`${tree}/${name}`);
        return (await response.text()) === tree.padEnd(size, '.');
      });
    }
    await eventually(
      `${tree}/ lists its files`,
      async () => (await listed(tree)).join() === `/${tree}/long,/${tree}/short`,
    );
  };
  const listed = async (tree: string): Promise<string[]> => {
    const response = await request(`${tree}/`);
    const { Entries: entries } = (await response.json()) as {
      readonly Entries: readonly { readonly FullPath: string }[];
    };
    return (entries ?? []).map((entry) => entry.FullPath);
  };
  const filesGoOn = async (made: string, moved: string): Promise<void> => {
    await hasFiles(moved);
    await write(made);
    await hasFiles(made);
    await eventually(`${moved}/ gets another name`, async () => {
      const response = await request(`was-${moved}?mv.from=/${moved}`, { method: 'POST' });
      await response.arrayBuffer();
      return response.ok;
    });
    await eventually(`${moved}/ is at its new place`, async () => (await listed(`was-${moved}`)).length === 2);
  };
  return {
    onEtcd: {
      'files are written and read': async () => {
        await write('first');
        await hasFiles('first');
      },
    },
    onOurs: { 'files are kept, written and moved': () => filesGoOn('second', 'first') },
    afterKill: { 'files are kept, written and moved': () => filesGoOn('third', 'second') },
    stop: () => seaweed.kill(),
  };
}
