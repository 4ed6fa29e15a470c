// Tests installing each Pod network add-on on a cluster that has none.
import { expect, it } from 'vitest';
import { findCorruptPrograms } from '../../../cluster/profiles/programs.ts';
import { settledClusterState } from '../../../initialClusters.ts';
import { TerminalDriver } from '../../../terminalUser.ts';
import { minor, version } from '../../../versions.ts';

const raw = 'https://raw.githubusercontent.com';
const calico = `${raw}/projectcalico/calico/v3.31.2/manifests`;
const flannel = 'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml';

function createSession() {
  const driver = new TerminalDriver(settledClusterState('nocni', '2026-12-02T10:00:00Z'));
  return async (...lines: string[]): Promise<string> =>
    (await driver.session(lines)).replaceAll(/^\w+@\w+:~\$ .*\n/gm, '');
}

/** Creates two Pods on two nodes, and writes a NetworkPolicy manifest that denies all traffic to the server. */
const traffic = [
  `kubectl run server --image=nginx:1.29 --port=80 --expose --overrides='{"spec":{"nodeName":"node01"}}'`,
  `kubectl run client --image=busybox:${minor} --overrides='{"spec":{"nodeName":"controlplane"}}' -- sleep 1d`,
  `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {matchLabels: {run: server}}, policyTypes: [Ingress]}}' > deny.yaml`,
  'sleep 30',
];
/** Prints each Pod's node and subnet. */
const listPodSubnets = `kubectl get pods -o jsonpath='{range .items[*]}{.spec.nodeName} {.status.podIP}{"\\n"}{end}' | cut -d. -f 1-3`;
const requestServer =
  'kubectl exec client -- wget -qO- -T 2 server 2>&1 | grep -E -o "Welcome to nginx!</h1>|timed out"';

it('starts with NotReady nodes and Pending CoreDNS Pods', { tags: ['nightly'] }, async () => {
  const type = createSession();
  expect(
    await type(
      'kubectl get nodes --no-headers',
      'kubectl get pods -A --no-headers | grep -c Pending',
      "kubectl get events -n kube-system | grep -m1 FailedScheduling | grep -o '0/2.*taint(s)'",
      'kubectl get node node01 -o jsonpath=\'{.status.conditions[?(@.type=="Ready")].message}{"\\n"}\'',
    ),
  ).toBe(`controlplane   NotReady   control-plane   25m   v${version}
node01         NotReady   <none>          25m   v${version}
2
0/2 nodes are available: 2 node(s) had untolerated taint(s)
container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized
`);
});

it('flannel rejects nodes outside its network; with the right one, Pods communicate and NetworkPolicies are not enforced', {
  tags: ['nightly'],
}, async () => {
  const type = createSession();
  expect(
    await type(
      `kubectl apply -f ${flannel} | tail -1; sleep 60`,
      'kubectl logs -n kube-flannel -l app=flannel --tail 1 -c kube-flannel | cut -d " " -f 9- | sort',
      `curl -sLO ${flannel}; sed -i s,10.244.0.0/16,10.120.0.0/16, kube-flannel.yml; kubectl apply -f kube-flannel.yml | grep -v unchanged`,
      'kubectl rollout restart -n kube-flannel ds/kube-flannel-ds; sleep 60; kubectl get nodes --no-headers',
    ),
  ).toBe(`daemonset.apps/kube-flannel-ds created
1 main.go:384] Error registering network: failed to acquire lease: subnet "10.244.0.0/16" specified in the flannel net config doesn't contain "10.120.0.0/24" PodCIDR of the "controlplane" node
1 main.go:384] Error registering network: failed to acquire lease: subnet "10.244.0.0/16" specified in the flannel net config doesn't contain "10.120.1.0/24" PodCIDR of the "node01" node
configmap/kube-flannel-cfg configured
daemonset.apps/kube-flannel-ds restarted
controlplane   Ready   control-plane   27m   v${version}
node01         Ready   <none>          27m   v${version}
`);
  await type(...traffic);
  expect(await type(requestServer, 'kubectl apply -f deny.yaml', requestServer)).toMatchInlineSnapshot(`
    "Welcome to nginx!</h1>
    networkpolicy.networking.k8s.io/deny created
    Welcome to nginx!</h1>
    "
  `);
});

it('calico-node creates a pool from the Pod network and enforces NetworkPolicies; its files remain after removal', {
  tags: ['nightly'],
}, async () => {
  const type = createSession();
  await type(`kubectl apply -f ${calico}/calico.yaml; sleep 60`, ...traffic);
  expect(
    await type(
      'kubectl get nodes --no-headers',
      'kubectl get ippools -o jsonpath=\'{.items[*].spec.cidr}{"\\n"}\'',
      listPodSubnets,
      'ssh controlplane ip route | grep -m1 -o "dev cali"; kubectl exec client -- ip route',
      requestServer,
      'kubectl apply -f deny.yaml',
      requestServer,
    ),
  ).toBe(`controlplane   Ready   control-plane   26m   v${version}
node01         Ready   <none>          26m   v${version}
10.120.0.0/16
controlplane 10.120.35
node01 10.120.160
dev cali
default via 169.254.1.1 dev eth0 
169.254.1.1 dev eth0 scope link 
Welcome to nginx!</h1>
networkpolicy.networking.k8s.io/deny created
timed out
`);
  await type(`kubectl delete -f ${calico}/calico.yaml; kubectl run late --image=nginx:1.29; sleep 20`);
  expect(
    await type(
      'ssh node01 ls /etc/cni/net.d',
      'kubectl get events --field-selector reason=FailedCreatePodSandBox -o jsonpath=\'{.items[0].message}{"\\n"}\' | sed \'s/"[0-9a-f]*"/.../\'',
    ),
  ).toMatchInlineSnapshot(`
    "10-calico.conflist
    calico-kubeconfig
    Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox ...: plugin type="calico" failed (add): error getting ClusterInformation: connection is unauthorized: Unauthorized
    "
  `);
});

it("the Calico operator accepts only pools within the cluster's Pod network", { tags: ['nightly'] }, async () => {
  const type = createSession();
  expect(
    await type(
      `kubectl create -f ${calico}/operator-crds.yaml -f ${calico}/tigera-operator.yaml | tail -1`,
      `curl -sO ${calico}/custom-resources.yaml; kubectl create -f custom-resources.yaml; sleep 30`,
      `kubectl get tigerastatus calico -o jsonpath='{.status.conditions[2].message}{"\\n"}'`,
      'sed -i s,192.168.0.0/16,10.120.0.0/16, custom-resources.yaml; kubectl replace --force -f custom-resources.yaml | tail -1; sleep 90',
      "kubectl get tigerastatus | awk '{print $1, $2, $3, $4}'; kubectl get nodes --no-headers",
    ),
  ).toBe(`deployment.apps/tigera-operator created
installation.operator.tigera.io/default created
apiserver.operator.tigera.io/default created
goldmane.operator.tigera.io/default created
whisker.operator.tigera.io/default created
Could not resolve CalicoNetwork IPPool and kubeadm configuration: IPPool 192.168.0.0/16 is not within the platform's configured pod network CIDR(s) [10.120.0.0/16]
whisker.operator.tigera.io/default replaced
NAME AVAILABLE PROGRESSING DEGRADED
apiserver True False False
calico True False False
goldmane True False False
whisker True False False
controlplane   Ready   control-plane   27m   v${version}
node01         Ready   <none>          27m   v${version}
`);
});

it('the final Weave Net release provides connectivity and enforces NetworkPolicies', async () => {
  const type = createSession();
  await type(
    'kubectl apply -f https://github.com/weaveworks/weave/releases/download/v2.8.1/weave-daemonset-k8s.yaml; sleep 60',
    ...traffic,
  );
  expect(await type(listPodSubnets, requestServer, 'kubectl apply -f deny.yaml', requestServer)).toMatchInlineSnapshot(`
    "controlplane 10.33.2
    node01 10.34.2
    Welcome to nginx!</h1>
    networkpolicy.networking.k8s.io/deny created
    timed out
    "
  `);
});

it('Calico fails without its permissions, and recovers with them', { tags: ['nightly'] }, async () => {
  const type = createSession();
  const listPods = "kubectl -n kube-system get pods --no-headers | awk '/^calico/ {print $2}'";
  const restart = "kubectl -n kube-system delete pods -l 'k8s-app in (calico-node,calico-kube-controllers)'; sleep 60";
  await type(`kubectl apply -f ${calico}/calico.yaml; sleep 60`);
  await type('kubectl delete clusterrolebinding calico-cni-plugin; kubectl run web --image=nginx; sleep 5');
  expect(await type('kubectl describe pod web | grep -om1 "plugin type.*"')).toBe(
    'plugin type="calico" failed (add): error getting ClusterInformation: connection is unauthorized: clusterinformations.crd.projectcalico.org "default" is forbidden: User "system:serviceaccount:kube-system:calico-cni-plugin" cannot get resource "clusterinformations" in API group "crd.projectcalico.org" at the cluster scope\n',
  );
  await type(`kubectl apply -f ${calico}/calico.yaml`);
  await type('kubectl delete clusterrolebinding calico-kube-controllers', restart);
  expect(await type('kubectl -n kube-system logs deploy/calico-kube-controllers | grep -o "Failed.*"')).toBe(
    'Failed to initialize Calico datastore error=connection is unauthorized: clusterinformations.crd.projectcalico.org "default" is forbidden: User "system:serviceaccount:kube-system:calico-kube-controllers" cannot get resource "clusterinformations" in API group "crd.projectcalico.org" at the cluster scope\n',
  );
  await type('kubectl delete clusterrolebinding calico-node', restart);
  expect(await type(listPods)).toBe('0/1\n0/1\n0/1\n');
  expect(await type('kubectl -n kube-system logs ds/calico-node -c install-cni 2>&1 | grep -o "Unable.*"')).toBe(
    'Unable to create token for CNI kubeconfig error=serviceaccounts "calico-cni-plugin" is forbidden: User "system:serviceaccount:kube-system:calico-node" cannot create resource "serviceaccounts/token" in API group "" in the namespace "kube-system"\n',
  );
  await type(`kubectl apply -f ${calico}/calico.yaml`, restart);
  expect(await type(listPods)).toBe('1/1\n1/1\n1/1\n');
});

it("NGINX Gateway Fabric's chart sets the node ports and the traffic policy", { tags: ['nightly'] }, async () => {
  const type = createSession();
  const gateway =
    '{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: web}, spec: {gatewayClassName: nginx, listeners: [{name: http, port: 80, protocol: HTTP}]}}';
  const values = `--set nginx.service.type=NodePort --set nginx.service.externalTrafficPolicy=Cluster --set-json 'nginx.service.nodePorts=[{"port":31437,"listenerPort":80}]'`;
  await type(
    `kubectl apply -f ${calico}/calico.yaml; sleep 60`,
    'kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.6.1/standard-install.yaml',
  );
  expect(
    await type(
      `helm install ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric --create-namespace -n nginx-gateway ${values}`,
    ),
  ).not.toContain('cka-lab:');
  await type(`echo '${gateway}' | kubectl apply -f -; sleep 120`);
  expect(
    await type("for node in controlplane node01; do curl -so /dev/null -w '%{http_code}\\n' $node:31437; done"),
  ).toBe('404\n404\n');
});

it.each([
  ['flannel', flannel],
  ['calico', `${calico}/calico.yaml`],
  ['weave-net', 'https://github.com/weaveworks/weave/releases/download/v2.8.1/weave-daemonset-k8s.yaml'],
])('installs the plugin %s as an intact program', async (plugin, manifest) => {
  const type = createSession();
  await type(`kubectl apply -f ${manifest}; sleep 60`, 'ssh node01', 'sudo -i');
  const screen = await type(`find /opt/cni/bin -name ${plugin}`, findCorruptPrograms('/opt/cni/bin'));
  expect(screen.replaceAll(/^root@.*\n/gm, '')).toBe(`/opt/cni/bin/${plugin}\n`);
});
