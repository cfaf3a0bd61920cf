import assert from 'node:assert/strict';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { runCases } from '../../runner/run-cases.js';
import type { Cases } from '../../runner/run-cases.js';
import { EtcdServers } from '../etcd-servers.js';
import { installKubeApi, KubeApi, kubernetesVersion } from '../kubernetes/kube-api.js';
import { ourProgram } from '../our-program.js';
import { readManifest, readStatefulSet, serverNames } from './deploy-files.js';
import type { KubeObject, ServerName } from './deploy-files.js';
import { Scratch } from './scratch.js';

const namespace = 'restricted';

/** Creates the manifests' objects in a real kube-apiserver. There is no kubelet, so no pod runs. */
export async function runManifests(): Promise<PeerResult> {
  const program = installKubeApi();
  const servers = await EtcdServers.start(ourProgram(), 1);
  const scratch = new Scratch();
  let api: KubeApi | undefined;
  try {
    api = await KubeApi.start(program, servers.endpoints, scratch.folder);
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    const { status } = await api.call('POST', '/api/v1/namespaces', { metadata: { name: namespace, labels } });
    assert.equal(status, 201);
    const verdicts: Verdict[] = [];
    for (const server of serverNames) verdicts.push(...(await runCases(server, manifestCases(api, server))));
    return summary({ name: 'deploy-kubernetes', about: '' }, kubernetesVersion, verdicts);
  } finally {
    await api?.stop();
    await servers.stop();
    await scratch.close();
  }
}

function manifestCases(api: KubeApi, server: ServerName): Cases {
  const create = async (object: KubeObject): Promise<void> => {
    const { apiVersion, kind } = object;
    const group = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
    const path = `${group}/namespaces/${namespace}/${kind.toLowerCase()}s?fieldValidation=Strict`;
    const { status, body } = await api.call('POST', path, object);
    assert.equal(status, 201, JSON.stringify(body));
  };
  const objects = readManifest(server);
  const set = readStatefulSet(server);
  const { template, volumeClaimTemplates = [] } = set.spec;
  const claims = volumeClaimTemplates.map(({ metadata: { name } }) => ({
    name,
    persistentVolumeClaim: { claimName: name },
  }));
  const pod = (name: string, changes: object = {}): KubeObject => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...template.metadata, name },
    spec: { ...template.spec, volumes: [...template.spec.volumes, ...claims], ...changes },
  });
  return {
    ...Object.fromEntries(objects.map((one) => [`${one.kind} ${one.metadata.name} is accepted`, () => create(one)])),
    'its pod meets the restricted Pod Security Standard': () => create(pod(`${server}-0`)),
    'the Services and the disruption budget select its pod': async () => {
      for (const { spec } of objects as KubeObject<{ readonly selector: { readonly matchLabels?: object } }>[])
        assert.deepEqual(spec.selector.matchLabels ?? spec.selector, template.metadata.labels);
      assert.ok(objects.some(({ kind, metadata }) => kind === 'Service' && metadata.name === set.spec.serviceName));
    },
    'a misspelt field and a pod that may run as root are rejected': async () => {
      await assert.rejects(create(pod('misspelt', { enableServiceLink: false })), /unknown field/);
      await assert.rejects(create(pod('root', { securityContext: {} })), /violates PodSecurity/);
    },
  };
}
