// Builds a kustomization with a reference for each row of the table, and compares it with the real Kustomize.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { nameReferences } from '#clients/kubectl/kustomize/nameReferences.ts';
import { Cluster } from '#cluster/index.ts';
import type { Json } from '#lib/json.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { settledClusterState } from '../../../initialClusters.ts';
import { findRealProgram } from '../../../realPrograms.ts';

const kustomize = findRealProgram(['kustomize'], /5\.8\./, 'version');

const groups = {
  apps: 'DaemonSet Deployment ReplicaSet StatefulSet',
  autoscaling: 'HorizontalPodAutoscaler',
  batch: 'CronJob Job',
  'admissionregistration.k8s.io':
    'MutatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding ValidatingWebhookConfiguration',
  'apiregistration.k8s.io': 'APIService',
  'networking.k8s.io': 'Ingress',
  'rbac.authorization.k8s.io': 'ClusterRole ClusterRoleBinding Role RoleBinding',
  'scheduling.k8s.io': 'PriorityClass',
  'storage.k8s.io': 'StorageClass',
};

function createObject(kind: string, name: string, fields: Json = {}) {
  const [group] = Object.entries(groups).find(([, kinds]) => kinds.split(' ').includes(kind)) ?? [];
  return { apiVersion: group ? `${group}/v1` : 'v1', kind, ...fields, metadata: { ...fields.metadata, name } };
}

const isList =
  /^(containers|initContainers|env|envFrom|volumes|sources|rules|paths|tls|webhooks|subjects|resourceNames|imagePullSecrets|volumeClaimTemplates)$/;

/** The name is in a string, except in the references that also have a kind or a namespace. */
function createReference(path: string, kind: string, name: string) {
  const keys = path.split(/(?<!\\)\//).map((key) => key.replace('\\', ''));
  if (keys[0] === 'roleRef') return { roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind, name } };
  const leaf = /(subjects|clientConfig\/service|configSource\/configMap)$/.test(path) ? { kind, name } : name;
  return keys.reduceRight<unknown>((value, key) => ({ [key]: isList.test(key) ? [value] : value }), leaf);
}

it.skipIf(!kustomize)('renames what the real Kustomize renames, in every row', () => {
  const nameOf = (kind: string) => `a-${kind.toLowerCase()}`;
  const targets = [...new Set(nameReferences.map(({ target }) => target.kind))];
  const objects = [
    ...targets.map((kind) => createObject(kind, nameOf(kind))),
    ...nameReferences.map(({ target, kind, path }, i) =>
      createObject(kind, `row-${i}`, createReference(path, target.kind, nameOf(target.kind))),
    ),
  ];
  const folder = mkdtempSync(join(tmpdir(), 'references-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'all.yaml'), objects.map((object) => stringify(object)).join('---\n'));
  writeFileSync(join(folder, 'kustomization.yaml'), 'resources: [all.yaml]\nnamePrefix: prod-\n');

  const real = spawnSync(kustomize!, ['build', folder], { encoding: 'utf8' });
  const copy = (name: string) => `cat > ${name} <<'EOF'\n${readFileSync(join(folder, name), 'utf8')}EOF\n`;
  const cluster = new Cluster(settledClusterState('plain', '2026-11-21T01:00:00Z'));
  const { stdout, stderr } = runScript(cluster, `${copy('all.yaml')}${copy('kustomization.yaml')}kubectl kustomize .`);

  expect({ stdout, stderr }).toEqual({ stdout: real.stdout, stderr: real.stderr });
  expect(real.stdout.match(/.* a-[a-z]+$/gm)).toBeNull();
});
