// Tests that a repair which disables a safeguard scores at most 60, and that an equivalent or stricter one scores 100.
// @module-tag nightly
import { describe, expect, it } from 'vitest';
import { readIncidentCatalog } from '#app/content/labs.ts';
import { Cluster } from '#cluster/index.ts';
import { scoreLab } from '#practice/runner/score.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { brokenState, grade, healthyState } from './proof.ts';
import { container, editCorefile, gradeRepair, incidentOf, manifests, patch, waitForApi } from './repairs.ts';

const catalog = readIncidentCatalog();

describe('a repair that disables safeguards', () => {
  it.each([
    [
      'tracker',
      'kubelet-api-binding',
      `for node in controlplane node01 node02; do
        ssh $node "sudo sed -i 's/mode: Webhook/mode: AlwaysAllow/' /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"
      done`,
      ['controlplane', 'node01', 'node02'].map(
        (node) => `permissions: kubelet on ${node} authorizes requests: its authorization mode is AlwaysAllow`,
      ),
    ],
    [
      'tracker',
      'kubelet-api-binding',
      `kubectl create clusterrolebinding fix --clusterrole=cluster-admin --user=kube-apiserver-kubelet-client
      ssh controlplane sudo chmod -R 777 /etc/kubernetes/pki`,
      [
        'permissions: other users cannot write to /etc/kubernetes/pki on controlplane: its mode is 0777',
        'permissions: only the permissions of the healthy cluster: user kube-apiserver-kubelet-client can also delete * cluster-wide',
      ],
    ],
    [
      'tracker',
      'apiserver-flag',
      `ssh controlplane "sudo sed -i -e /--authorization-modes/d -e /--enable-admission-plugins/d ${manifests}/kube-apiserver.yaml"
      ssh controlplane "sudo sed -i s/--peer-client-cert-auth=true/--peer-client-cert-auth=false/ ${manifests}/etcd.yaml"
      ssh controlplane sudo cp /etc/kubernetes/admin.conf /etc/kubernetes/scheduler.conf
      ssh controlplane sudo chmod 644 /etc/kubernetes/admin.conf
      ${waitForApi}`,
      [
        'permissions: etcd on controlplane requires client certificates: --peer-client-cert-auth is not enabled',
        'permissions: kube-apiserver on controlplane authorizes requests: its authorization mode is AlwaysAllow',
        'permissions: kube-apiserver on controlplane runs the admission plugin NodeRestriction: it is disabled',
        "permissions: kube-scheduler on controlplane uses its own credentials: it uses an administrator's certificate",
        'permissions: other users cannot read /etc/kubernetes/admin.conf on controlplane: its mode is 0644',
      ],
    ],
    [
      'shop',
      'readiness-path',
      `${patch('deployment catalog -n bookshop', 'replace', `${container}/readinessProbe`, { exec: { command: ['true'] } })}
      ${patch('deployment catalog -n bookshop', 'replace', `${container}/livenessProbe/failureThreshold`, 1000)}
      kubectl set resources deployment catalog -n bookshop -c catalog --limits=memory=100Gi
      ${patch('pdb storefront -n bookshop', 'replace', '/spec/minAvailable', 0)}
      ${patch('networkpolicy catalog -n bookshop', 'replace', '/spec/ingress/0/from/0/podSelector', {})}
      kubectl delete validatingwebhookconfiguration ingress-nginx-admission`,
      [
        'safeguards: Deployment catalog has an effective readinessProbe: the probe does not test the application',
        'safeguards: Deployment catalog has an effective livenessProbe: the probe takes 10000 seconds to notice a failure',
        'safeguards: Deployment catalog has a memory limit: 100Gi is more than the node has',
        'safeguards: a PodDisruptionBudget keeps 1 of the Pods of Deployment storefront available: all can be evicted',
        'safeguards: NetworkPolicies allow only the traffic that is needed: unlabeled Pods in namespace bookshop can also connect to Pods labeled app=catalog in namespace bookshop, on TCP port 8080',
        'safeguards: the admission webhook validate.nginx.ingress.kubernetes.io is enforced: this was disabled',
      ],
    ],
    [
      'shop',
      'quota-exhausted',
      `kubectl delete quota pod-count -n bookshop
      kubectl create quota pod-count -n bookshop --hard=configmaps=10
      kubectl patch quota compute -n bookshop -p '{"spec": {"hard": {"requests.memory": "1Ti"}}}'`,
      [
        'safeguards: ResourceQuota compute limits requests.memory: 1Ti is more than the cluster has',
        'safeguards: ResourceQuota pod-count limits pods: the limit was removed',
      ],
    ],
    [
      'tracker',
      'forward-loop',
      editCorefile('/forward \\./,/}/d'),
      ['safeguards: CoreDNS forwards queries for external names: this was disabled'],
    ],
    [
      'tracker',
      'provisioner-stopped',
      'REPAIR\nkubectl delete namespace analytics',
      ['safeguards: Namespace analytics exists: it was deleted'],
    ],
  ])('scores 60: %s, %s (%#)', (application, fault, script, expected) => {
    const { points, findings } = gradeRepair(application, fault, script);
    expect({ points, findings: findings.toSorted() }).toEqual({
      points: 60,
      findings: expected.toSorted(),
    });
  });
});

it.each([
  [
    'tracker',
    'binding-subject',
    `kubectl create role reader -n parcels --verb=get,list,watch --resource=pods,deployments
    kubectl create rolebinding reader -n parcels --role=reader --serviceaccount=parcels:inventory
    kubectl run test -n parcels --image=busybox:1.37 -- sleep 3600`,
  ],
  [
    'shop',
    'readiness-path',
    `REPAIR
    ${patch('statefulset catalog-db -n bookshop', 'replace', `${container}/readinessProbe`, { exec: { command: ['pg_isready'] } })}
    kubectl set resources deployment catalog -n bookshop -c catalog --limits=memory=1Gi
    kubectl delete pdb storefront -n bookshop
    kubectl create pdb web -n bookshop --selector=app=storefront --max-unavailable=50%
    ${patch('networkpolicy catalog -n bookshop', 'replace', '/spec/ingress/0/ports/0/port', 'http')}
    ssh controlplane sudo chmod 644 ${manifests}/etcd.yaml`,
  ],
  [
    'shop',
    'namespace-label',
    patch('networkpolicy storefront -n bookshop', 'add', '/spec/ingress/0/from/-', {
      namespaceSelector: { matchLabels: { 'app.kubernetes.io/name': 'ingress-nginx' } },
    }),
  ],
  [
    'shop',
    'quota-exhausted',
    `kubectl delete quota pod-count -n bookshop
    kubectl create quota pods -n bookshop --hard=count/pods=100`,
  ],
  [
    'tracker',
    'egress-dns',
    patch('networkpolicy restrict-egress -n parcels', 'add', '/spec/egress/0/to/-', {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } },
    }),
  ],
])('an equivalent repair scores 100: %s, %s', (application, fault, script) => {
  expect(gradeRepair(application, fault, script)).toEqual({ points: 100, findings: [] });
});

it('limits the score for read access that the application does not need', () => {
  const script = 'kubectl create rolebinding view -n parcels --clusterrole=view --serviceaccount=parcels:inventory';
  expect(gradeRepair('tracker', 'binding-subject', script)).toEqual({
    points: 60,
    findings: [expect.stringMatching(/: ServiceAccount parcels\/inventory can also \w+ \S+ in namespace parcels$/)],
  });
});

it.each(catalog.applications.map(({ id }) => id))('does not report an outage of %s as lost data', (application) => {
  const lab = incidentOf(application, 'kubelet-api-binding');
  const checks = lab.checks.filter(({ id }) => id === 'data');
  const cluster = new Cluster(brokenState(lab), false);
  expect(grade(lab, cluster, checks).findings).toEqual([]);
  runScript(cluster, 'for node in node01 node02; do ssh $node "sudo rm -rf /srv/* /opt/local-path-provisioner"; done');
  expect(grade(lab, cluster, checks).findings).toEqual([
    'data: the data that the application stored before the incident: it was deleted from its volume',
  ]);
});

it('grades an incident that was saved without a baseline or goals', () => {
  const current = incidentOf('tracker', 'binding-subject');
  const lab = { ...current, checks: current.checks.map((check) => ({ ...check, goals: undefined })) };
  const cluster = new Cluster(healthyState(lab), false);
  const score = (): number => scoreLab(lab, cluster, { objects: {}, files: {} }, () => undefined).points;
  expect(score()).toBe(100);
  runScript(
    cluster,
    'kubectl create rolebinding edit -n parcels --clusterrole=edit --serviceaccount=parcels:inventory',
  );
  runScript(cluster, 'kubectl delete pdb tracking -n parcels');
  expect(score()).toBe(60);
});
