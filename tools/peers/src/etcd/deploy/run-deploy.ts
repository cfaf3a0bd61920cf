import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { outputOf, runCases } from '../../runner/run-cases.js';
import { requireTool } from '../../runner/toolchains.js';
import { assertNeedsPd, clusterCases } from './cluster-cases.js';
import { manifestDeployment, readDeployFile, serverNames, unitDeployment } from './deploy-files.js';
import type { Deployment, ServerName } from './deploy-files.js';
import { checkRules, checkScrapes } from './monitoring-cases.js';
import { restoreCases } from './restore-cases.js';
import { Scratch } from './scratch.js';

/** The highest exposure that `systemd-analyze security` may report, in tenths. */
const maxExposure = 25;

/** Checks the units and the alerts, runs clusters with the settings of the units and manifests, restores one and scrapes them. */
export async function runDeploy(length: 'short' | 'long'): Promise<PeerResult> {
  const systemd = requireTool('systemd-analyze', ['--version']).split(' ', 2).join(' ');
  const prometheus = /version ([\d.]+)/.exec(requireTool('prometheus', ['--version']))?.[1];
  requireTool('promtool', ['--version']);
  const scratch = new Scratch();
  try {
    const verdicts = await checkRules();
    const needsPd = async (deployment: Deployment): Promise<void> => assertNeedsPd(await scratch.prepare(deployment));
    verdicts.push(
      ...(await runCases('etcd-tikv', {
        'the unit fails with an empty ETCD_PD': () => needsPd(unitDeployment('etcd-tikv', '')),
        'the unit fails without ETCD_PD': () => needsPd(unitDeployment('etcd-tikv', undefined)),
        'the pod fails with an empty ETCD_PD': () => needsPd(manifestDeployment('etcd-tikv', '')),
        // The package's tests of partial outages show that this probe passes then.
        'the pods stay ready while a region is down': async () =>
          assert.equal(manifestDeployment('etcd-tikv', '').probes?.readiness.path, '/readyz?exclude=linearizable_read'),
      })),
    );
    for (const server of serverNames) {
      verdicts.push(...(await checkUnit(server, scratch.folder)));
      const pods = await scratch.prepare(
        manifestDeployment(server, server === 'etcd-tikv' ? await scratch.startTikv() : ''),
      );
      verdicts.push(...(await runCases(`${server}.yaml`, clusterCases(pods, length))));
      await pods.stop('SIGKILL');
    }
    const units = {
      'etcd-raft': await scratch.prepare(unitDeployment('etcd-raft', undefined)),
      'etcd-tikv': await scratch.prepare(unitDeployment('etcd-tikv', await scratch.startTikv())),
    };
    for (const server of serverNames)
      verdicts.push(...(await runCases(`${server}.service`, clusterCases(units[server], length))));
    verdicts.push(...(await runCases('restore-etcd-raft.sh', restoreCases(units['etcd-raft']))));
    // These cases come last, because they leave an active alarm and a killed member.
    verdicts.push(...(await checkScrapes(units, join(scratch.folder, 'prometheus'))));
    return summary({ name: 'deploy', about: '' }, `${systemd}, Prometheus ${prometheus}`, verdicts);
  } finally {
    await scratch.close();
  }
}

function checkUnit(server: ServerName, folder: string): Promise<Verdict[]> {
  const unit = join(folder, `${server}.service`);
  // `verify` requires the program to exist.
  writeFileSync(unit, readDeployFile(`systemd/${server}.service`).replace(/(?<=^ExecStart=)\S+/m, process.execPath));
  return runCases(`${server}.service`, {
    'systemd-analyze verify has no complaint': async () => {
      // It only warns about an unknown setting, and may also warn about the machine's own units.
      const output = await outputOf('systemd-analyze', ['verify', unit]);
      assert.ok(!output.includes(server), output);
    },
    'systemd lets a waiting server keep running': async () =>
      assert.match(readDeployFile(`systemd/${server}.service`), /^TimeoutStartSec=infinity$/m),
    'systemd-analyze security finds it hardened': () =>
      outputOf('systemd-analyze', ['security', '--offline=true', `--threshold=${maxExposure}`, unit]),
  });
}
