// A generated exam can draw each competency of the published CKA curriculum (github.com/cncf/curriculum). A skill of
// ours can be narrower than its competency, so each subject that a competency names is listed with what covers it.
import { expect, it } from 'vitest';
import { readIncidentCatalog, readSkills } from '#app/content/labs.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { outlineGeneratedTask } from '#practice/families/index.ts';
import { outlineIncident } from '#practice/labs/incidents/generate.ts';

/** By competency and subject: a goal as `FAMILY/GOAL`, or the skill of an incident as `incident/SKILL`. */
const published: Record<string, Record<string, string>> = {
  'Troubleshoot clusters and nodes': { clusters: 'incident/pod-failures', nodes: 'incident/kubelet' },
  'Troubleshoot cluster components': {
    'API server': 'incident/apiserver',
    etcd: 'incident/etcd',
    scheduler: 'incident/scheduler-controllers',
  },
  'Monitor cluster and application resource usage': { usage: 'gen-queries/usage' },
  'Manage and evaluate container output streams': { logs: 'gen-queries/logs' },
  'Troubleshoot services and networking': {
    services: 'incident/service-failures',
    networking: 'incident/node-networking',
  },
  'Manage role based access control (RBAC)': { roles: 'gen-rbac/grant' },
  'Prepare underlying infrastructure for installing a Kubernetes cluster': { hosts: 'gen-cluster/prepare-host' },
  'Create and manage Kubernetes clusters using kubeadm': {
    create: 'gen-cluster/init',
    manage: 'gen-cluster/join-worker',
  },
  'Manage the lifecycle of Kubernetes clusters': {
    upgrade: 'gen-cluster/upgrade',
    maintenance: 'gen-cluster/drain',
    restore: 'gen-cluster/etcd-restore',
  },
  'Implement and configure a highly-available control plane': { nodes: 'gen-cluster/control-plane-nodes' },
  'Use Helm and Kustomize to install cluster components': {
    Helm: 'gen-packaging/install',
    Kustomize: 'gen-packaging/create-overlay',
  },
  'Understand extension interfaces (CNI, CSI, CRI, etc.)': {
    CNI: 'gen-cluster/install-cni',
    CSI: 'gen-cluster/install-csi',
    CRI: 'gen-cluster/prepare-host',
  },
  'Understand CRDs, install and configure operators': {
    CRDs: 'gen-packaging/definition',
    operators: 'gen-packaging/operator',
  },
  'Understand connectivity between Pods': { addresses: 'gen-services/addresses' },
  'Define and enforce Network Policies': {
    ingress: 'gen-network-policy/restrict-ingress',
    egress: 'gen-network-policy/restrict-egress',
  },
  'Use ClusterIP, NodePort, LoadBalancer service types and endpoints': {
    ClusterIP: 'gen-services/expose-clusterip',
    NodePort: 'gen-services/expose-nodeport',
    LoadBalancer: 'gen-services/expose-loadbalancer',
    endpoints: 'gen-services/external',
    ranges: 'gen-services/service-cidr',
  },
  'Use the Gateway API to manage Ingress traffic': {
    Gateways: 'gen-routing/gateway',
    routes: 'gen-routing/create-httproute',
  },
  'Know how to use Ingress controllers and Ingress resources': { Ingresses: 'gen-routing/create-ingress' },
  'Understand and use CoreDNS': { configuration: 'gen-services/coredns' },
  'Understand application deployments and how to perform rolling update and rollbacks': {
    deployments: 'gen-workloads/create-deployment',
    updates: 'gen-workloads/update',
    rollbacks: 'gen-workloads/rollback',
  },
  'Use ConfigMaps and Secrets to configure applications': {
    ConfigMaps: 'gen-workloads/configmap',
    files: 'gen-workloads/config-file',
    Secrets: 'gen-workloads/secret',
  },
  'Configure workload autoscaling': {
    horizontal: 'gen-workloads/autoscale',
    vertical: 'gen-workloads/vertical-autoscale',
  },
  'Understand the primitives used to create robust, self-healing, application deployments': {
    probes: 'gen-workloads/probes',
    controllers: 'gen-workloads/create-statefulset',
  },
  'Configure Pod admission and scheduling (limits, node affinity, etc.)': {
    admission: 'gen-scheduling/pod-security',
    limits: 'gen-scheduling/namespace-limits',
    'node affinity': 'gen-scheduling/require-node',
  },
  'Implement storage classes and dynamic volume provisioning': { classes: 'gen-storage/class' },
  'Configure volume types, access modes and reclaim policies': {
    'volume types': 'gen-storage/mount',
    'access modes': 'gen-storage/static',
    'reclaim policies': 'gen-storage/reclaim',
  },
  'Manage persistent volumes and persistent volume claims': {
    volumes: 'gen-storage/static',
    claims: 'gen-storage/select',
  },
};

const competencies = new Map(readSkills().map(({ id, competency }) => [id, competency]));

/** Pairs of a source and a competency that it tests, among the tasks of exam level and the incidents that exams use. */
function listDrawn(): Set<string> {
  const seeds = Array.from({ length: 300 }, (_, seed) => seed);
  const tasks = listTaskFamilies().flatMap(({ id: family }) =>
    seeds.flatMap((seed) => {
      const { goal, skills = [] } = outlineGeneratedTask({ family, level: 2, seed });
      return skills.map((skill) => `${family}/${goal}: ${competencies.get(skill)}`);
    }),
  );
  const catalog = readIncidentCatalog();
  const incidents = seeds
    .flatMap((seed) => outlineIncident(catalog, { level: 1, seed })?.skills ?? [])
    .map((skill) => `incident/${skill}: ${competencies.get(skill)}`);
  return new Set([...tasks, ...incidents]);
}

it('has the competencies of the published curriculum', () => {
  expect([...new Set(competencies.values())].sort()).toEqual(Object.keys(published).sort());
});

it('draws a goal or an incident for each subject of each competency', () => {
  const drawn = listDrawn();
  const missing = Object.entries(published).flatMap(([competency, subjects]) =>
    Object.entries(subjects).flatMap(([subject, source]) =>
      drawn.has(`${source}: ${competency}`) ? [] : `${subject} (${source})`,
    ),
  );
  expect(missing).toEqual([]);
});
