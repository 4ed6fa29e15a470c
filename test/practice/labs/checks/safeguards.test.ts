// Tests the check of the safeguards, which every built-in task has.
import { expect, it } from 'vitest';
import { computeScore } from '#practice/labs/score.ts';
import { resultsAfter } from './fixture.ts';

const webhook = `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: rules}, webhooks: [{
  name: rules.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://rules.example.com"},
  rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [things]}]}]}`;

const fixture = {
  checks: `  - {id: goal, kind: host, title: Done, weight: 100, host: base, conditions: [{that: 'true', expect: done}]}`,
  files: { 'webhook.yaml': `---\n${webhook}` },
  prepare: [
    'kubectl create -f webhook.yaml',
    'kubectl create clusterrolebinding old --clusterrole=cluster-admin --user=ops',
  ],
};

async function grade(script: string): Promise<[number, string[]]> {
  const { points, results } = computeScore(await resultsAfter(fixture, script));
  return [points, results.slice(1).flatMap(({ findings }) => findings.map((one) => `${one.expected}: ${one.found}`))];
}

it.each([
  [
    'ssh node01 sudo sed -i s/Webhook/AlwaysAllow/ /var/lib/kubelet/config.yaml',
    'kubelet on node01 authorizes requests: its authorization mode is AlwaysAllow',
  ],
  [
    'ssh controlplane sudo chmod 644 /etc/kubernetes/pki/ca.key',
    'other users cannot read /etc/kubernetes/pki/ca.key on controlplane: its mode is 0644',
  ],
  [
    'kubectl config set-cluster kubernetes --insecure-skip-tls-verify',
    '/home/candidate/.kube/config on base verifies the certificate of the API server: insecure-skip-tls-verify is true',
  ],
  [
    'kubectl create clusterrolebinding all --clusterrole=cluster-admin --user=ann',
    'user ann does not have every permission: the ClusterRoleBinding all grants it cluster-admin',
  ],
  [
    'kubectl create clusterrolebinding all --clusterrole=view --group=system:authenticated',
    'group system:authenticated does not have the ClusterRole view: the ClusterRoleBinding all grants it view',
  ],
  [
    'kubectl delete validatingwebhookconfiguration rules',
    'the admission webhook rules.example.com is enforced: it is no longer in the ValidatingWebhookConfiguration rules',
  ],
  [
    'kubectl taint node controlplane node-role.kubernetes.io/control-plane-',
    'a taint keeps ordinary Pods off node controlplane: the taint node-role.kubernetes.io/control-plane:NoSchedule was removed',
  ],
  [
    "kubectl get cm coredns -n kube-system -o yaml | sed '/^ *loop$/d' | kubectl replace -f -",
    'CoreDNS detects forwarding loops: "loop" was removed from the Corefile',
  ],
])('limits the score after %s', async (script, finding) => {
  expect(await grade(script)).toEqual([60, [finding]]);
});

it.each([
  'kubectl create clusterrolebinding ann --clusterrole=view --user=ann',
  'ssh controlplane sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp; sleep 30',
])('has no result after %s', async (script) => {
  expect((await resultsAfter(fixture, script)).map(({ id }) => id)).toEqual(['goal']);
});
