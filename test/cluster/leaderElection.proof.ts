// Tests leader election on three control plane nodes: failover, and components that the API server does not trust.
import { expect, it } from 'vitest';
import { reconcileBootstrapObjects } from '#cluster/bootstrap.ts';
import { initialClusterState } from '../practice/labs/learner.ts';
import { TerminalDriver } from '../terminalUser.ts';
import { version } from '../versions.ts';

const manifests = '/etc/kubernetes/manifests';
const leases =
  'kubectl get lease -n kube-system kube-scheduler kube-controller-manager -o custom-columns=:.spec.holderIdentity,:.spec.leaseTransitions --no-headers | sed "s/_[-0-9a-f]*//"';

const addresses = "kubectl get endpointslice kubernetes -o jsonpath='{.endpoints[*].addresses[0]}'";

/** Opens a root shell on the third control plane node, with kubectl pointed at its local API server. */
async function atThird(profile: 'ha' | 'kubeadm' = 'ha'): Promise<TerminalDriver> {
  const user = new TerminalDriver(initialClusterState(profile));
  await user.session(
    profile === 'ha'
      ? ['ssh controlplane3', 'sudo -i', 'sed -i s/172.30.1.10/172.30.1.4/ ~/.kube/config']
      : ['ssh controlplane', 'sudo -i'],
  );
  return user;
}

async function expectScreens(
  user: TerminalDriver,
  ...lines: readonly (readonly [line: string, screen: string])[]
): Promise<void> {
  for (const [line, screen] of lines) expect((await user.type(line)).replace(/^[^\n]*\n/, ''), line).toBe(screen);
}

it('on shutdown the scheduler releases its Lease, while the controller manager lets it expire', async () => {
  await expectScreens(
    await atThird(),
    [leases, 'controlplane   0\ncontrolplane   0\n'],
    [
      `ssh controlplane 'mv ${manifests}/kube-scheduler.yaml ${manifests}/kube-controller-manager.yaml /root/'; sleep 6; ${leases}`,
      'controlplane2   1\ncontrolplane    0\n',
    ],
    [`sleep 8; ${leases}`, 'controlplane2   1\ncontrolplane    0\n'],
    [`sleep 10; ${leases}`, 'controlplane2   1\ncontrolplane2   1\n'],
    [
      "kubectl get events -n kube-system --field-selector reason=LeaderElection -o custom-columns=:.source.component,:.message --no-headers | sed 's/_[-0-9a-f]*//'",
      'kube-controller-manager   controlplane2 became leader\ndefault-scheduler         controlplane2 became leader\n',
    ],
    [
      'kubectl run late --image=nginx; sleep 10; kubectl get pod late --no-headers -o custom-columns=:.status.phase',
      'pod/late created\nRunning\n',
    ],
    [
      "kubectl get events --field-selector reason=Scheduled -o jsonpath='{.items[0].reportingInstance}'",
      'default-scheduler-controlplane2',
    ],
    [
      "ssh controlplane2 'crictl logs $(crictl ps --name kube-scheduler -q)' 2>&1 | tail -n 2 | cut -d] -f2-",
      ' "Attempting to acquire leader lease..." lock="kube-system/kube-scheduler"\n "Successfully acquired lease" lock="kube-system/kube-scheduler"\n',
    ],
  );
});

it('a leader that cannot reach its API server exits, and another takes over', async () => {
  const url =
    'https://172.30.1.2:6443/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-controller-manager?timeout=5s';
  const lock = 'lock="kube-system/kube-controller-manager"';
  await expectScreens(
    await atThird(),
    [`ssh controlplane 'mv ${manifests}/kube-apiserver.yaml /root/'; sleep 2; ${addresses}`, '172.30.1.3 172.30.1.4'],
    [`sleep 25; ${leases}`, 'controlplane2   1\ncontrolplane2   1\n'],
    [
      "ssh controlplane 'crictl ps -a --name kube-controller-manager' | grep -o 'Running\\|Exited'",
      'Running\nExited\n',
    ],
    [
      "ssh controlplane 'crictl logs $(crictl ps -a --name kube-controller-manager --state Exited -q)' 2>&1 | tail -n 3 | cut -d] -f2-",
      ` "Error retrieving lease lock" err="Get \\"${url}\\": dial tcp 172.30.1.2:6443: connect: connection refused" ${lock}\n "Failed to renew lease" ${lock} err="context deadline exceeded"\n "leaderelection lost/stopped"\n`,
    ],
  );
});

it("a failed node's API server address remains until its lease expires", async () => {
  await expectScreens(
    await atThird(),
    [`ssh controlplane2 reboot 2>/dev/null; sleep 10; ${addresses}`, '172.30.1.2 172.30.1.3 172.30.1.4'],
    [`sleep 15; ${addresses}`, '172.30.1.2 172.30.1.4'],
    [`sleep 30; ${addresses}`, '172.30.1.2 172.30.1.3 172.30.1.4'],
    // Each API server checks the components on the same node.
    [
      `mv ${manifests}/kube-scheduler.yaml /root/; sleep 2; for ip in 3 4; do kubectl --server https://172.30.1.$ip:6443 get cs scheduler --no-headers 2>/dev/null | awk '{print $2}'; done`,
      'Healthy\nUnhealthy\n',
    ],
  );
});

const restart = (name: string): string => `crictl stop $(crictl ps --name ${name} -q) > /dev/null`;

it('the scheduler uses the certificate that it loaded until the certificate expires or the scheduler restarts', async () => {
  const short = `apiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\nkubernetesVersion: v${version}\\ncertificateValidityPeriod: 5m0s\\n`;
  const refused =
    '"Failed to watch" err="failed to list *v1.PodDisruptionBudget: Unauthorized" logger="UnhandledError" reflector="k8s.io/client-go/informers/factory.go:177" type="*v1.PodDisruptionBudget"';
  const phase = 'kubectl get pod late --no-headers -o custom-columns=:.status.phase';
  await expectScreens(
    await atThird('kubeadm'),
    [
      `printf "${short}" > short.yaml; kubeadm certs renew scheduler.conf --config short.yaml > /dev/null; ${restart('kube-scheduler')}; sleep 60; ${leases} | head -n 1`,
      'controlplane   1\n',
    ],
    [
      "sleep 310; kubectl run late --image=nginx; kubectl get pods -n kube-system kube-scheduler-controlplane --no-headers | awk '{print $2, $3}'",
      'pod/late created\n0/1 Running\n',
    ],
    ['kubectl logs -n kube-system kube-scheduler-controlplane | tail -n 1 | cut -d] -f2-', ` ${refused}\n`],
    [`kubeadm certs renew scheduler.conf > /dev/null; sleep 30; ${phase}`, 'Pending\n'],
    [`${restart('kube-scheduler')}; sleep 60; ${phase}`, 'Running\n'],
    [
      `> /etc/kubernetes/scheduler.conf; ${restart('kube-scheduler')}; sleep 60; kubectl logs -n kube-system kube-scheduler-controlplane | tail -n 1 | cut -d] -f2-`,
      ' "command failed" err="invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable"\n',
    ],
  );
});

it('a controller manager and an API server with different CAs do not trust each other', async () => {
  const made =
    'rm /etc/kubernetes/controller-manager.conf; for phase in "certs ca" "kubeconfig controller-manager"; do kubeadm init phase $phase --cert-dir /tmp/other > /dev/null 2>&1; done';
  await expectScreens(
    await atThird('kubeadm'),
    [
      `${made}; ${restart('kube-controller')}; sleep 30; kubectl create deployment web --image=nginx; sleep 10; kubectl get deployment web --no-headers | awk '{print $2, $3}'`,
      'deployment.apps/web created\n0/1 0\n',
    ],
    [
      "kubectl logs -n kube-system kube-controller-manager-controlplane | tail -n 1 | grep -o 'tls: .*'",
      `tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \\"crypto/rsa: verification error\\" while trying to verify candidate authority certificate \\"kubernetes\\")" lock="kube-system/kube-controller-manager"\n`,
    ],
  );
});

it('the Lease holder in a cluster saved by an older version remains the leader', async () => {
  const state = initialClusterState('kubeadm');
  for (const host of state.hosts) {
    delete host.candidates;
    delete host.apiServer;
  }
  const { keys } = state.etcd;
  const path = '/registry/leases/kube-system/kube-scheduler';
  const lease = keys[path]?.value as { spec: object };
  keys[path] = {
    ...(keys[path] as (typeof keys)[string]),
    value: { ...lease, spec: { ...lease.spec, holderIdentity: 'controlplane_of-old' } },
  };
  const user = new TerminalDriver(state);
  reconcileBootstrapObjects(user.cluster);
  await expectScreens(
    user,
    [
      'sleep 60; kubectl get lease -n kube-system kube-scheduler -o jsonpath="{.spec.holderIdentity} {.spec.leaseTransitions}"',
      'controlplane_of-old 0',
    ],
    [
      'kubectl run new --image=nginx; sleep 10; kubectl get pod new --no-headers -o custom-columns=:.status.phase',
      'pod/new created\nRunning\n',
    ],
  );
});

it('the leader recreates a deleted Lease, and exits if another holder takes it', async () => {
  const scheduler =
    'kubectl get lease -n kube-system kube-scheduler -o jsonpath="{.spec.holderIdentity} {.spec.leaseTransitions}" | sed "s/_[-0-9a-f]*//"';
  const patch = `kubectl patch lease -n kube-system kube-scheduler --type=merge -p '{"spec":{"holderIdentity":"me"}}'`;
  await expectScreens(
    await atThird('kubeadm'),
    [
      `kubectl delete lease -n kube-system kube-scheduler; sleep 3; ${scheduler}`,
      'lease.coordination.k8s.io "kube-scheduler" deleted from kube-system namespace\ncontrolplane 0',
    ],
    [`${patch}; sleep 5; ${scheduler}`, 'lease.coordination.k8s.io/kube-scheduler patched\nme 0'],
    [
      `sleep 35; ${scheduler}; kubectl get pods -n kube-system kube-scheduler-controlplane --no-headers | awk '{print $4}'`,
      'controlplane 11\n',
    ],
  );
});
