// Tests that kubectl, curl and wget can all fetch published manifests from their well-known URLs.
import { beforeAll, expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { currentRelease } from '#releases/index.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const now = Date.parse('2026-12-02T10:00:00Z');
let driver: TerminalDriver;

beforeAll(() => {
  driver = new TerminalDriver(Cluster.create({ profile: 'kubeadm', release: currentRelease, now }));
});

it('applies the manifest that the documentation names', async () => {
  expect(
    await driver.type(
      'kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml',
    ),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
    namespace/kube-flannel created
    clusterrole.rbac.authorization.k8s.io/flannel created
    clusterrolebinding.rbac.authorization.k8s.io/flannel created
    serviceaccount/flannel created
    configmap/kube-flannel-cfg created
    daemonset.apps/kube-flannel-ds created
    "
  `);
  expect(
    await driver.type(
      'kubectl apply -f https://raw.githubusercontent.com/flannel-io/flannel/master/Documentation/kube-flannel.yml | grep -v unchanged',
    ),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl apply -f https://raw.githubusercontent.com/flannel-io/flannel/master/Documentation/kube-flannel.yml | grep -v unchanged
    "
  `);
});

it('downloads, edits and then applies a manifest', async () => {
  expect(
    await driver.session([
      'curl -sSLO https://raw.githubusercontent.com/projectcalico/calico/v3.31.2/manifests/custom-resources.yaml',
      'sed -i s,192.168.0.0/16,10.244.0.0/16, custom-resources.yaml; head -12 custom-resources.yaml',
      'wget -q https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
      'kubectl apply -f components.yaml | tail -2',
      'curl -s https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml | wc -c',
      "curl -sL https://docs.projectcalico.org/manifests/calico.yaml | grep -A1 '# - name'",
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ curl -sSLO https://raw.githubusercontent.com/projectcalico/calico/v3.31.2/manifests/custom-resources.yaml
    candidate@base:~$ sed -i s,192.168.0.0/16,10.244.0.0/16, custom-resources.yaml; head -12 custom-resources.yaml
    apiVersion: operator.tigera.io/v1
    kind: Installation
    metadata:
      name: default
    spec:
      calicoNetwork:
        ipPools:
        - blockSize: 26
          cidr: 10.244.0.0/16
          encapsulation: VXLANCrossSubnet
          name: default-ipv4-ippool
          natOutgoing: Enabled
    candidate@base:~$ wget -q https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
    candidate@base:~$ kubectl apply -f components.yaml | tail -2
    deployment.apps/metrics-server created
    apiservice.apiregistration.k8s.io/v1beta1.metrics.k8s.io created
    candidate@base:~$ curl -s https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml | wc -c
    0
    candidate@base:~$ curl -sL https://docs.projectcalico.org/manifests/calico.yaml | grep -A1 '# - name'
            # - name: CALICO_IPV4POOL_CIDR
            #   value: "192.168.0.0/16"
    "
  `);
});

it('wget follows and reports redirects', async () => {
  expect(
    await driver.type(
      'wget https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml -O - 2>&1 >/dev/null | head -14',
    ),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ wget https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml -O - 2>&1 >/dev/null | head -14
    --2026-12-02 10:00:00--  https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml
    Resolving github.com (github.com)... 203.0.113.60
    Connecting to github.com (github.com)|203.0.113.60|:443... connected.
    HTTP request sent, awaiting response... 302 Found
    Location: https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.6.1/standard-install.yaml [following]
    --2026-12-02 10:00:00--  https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.6.1/standard-install.yaml
    Resolving github.com (github.com)... 203.0.113.60
    Connecting to github.com (github.com)|203.0.113.60|:443... connected.
    HTTP request sent, awaiting response... 302 Found
    Location: https://release-assets.githubusercontent.com/kubernetes-sigs/gateway-api/download/v1.6.1/standard-install.yaml [following]
    --2026-12-02 10:00:00--  https://release-assets.githubusercontent.com/kubernetes-sigs/gateway-api/download/v1.6.1/standard-install.yaml
    Resolving release-assets.githubusercontent.com (release-assets.githubusercontent.com)... 203.0.113.19
    Connecting to release-assets.githubusercontent.com (release-assets.githubusercontent.com)|203.0.113.19|:443... connected.
    HTTP request sent, awaiting response... 200 OK
    "
  `);
});

it('the Calico operator requires create, because the annotation that apply adds would be too long', async () => {
  const operator = 'https://raw.githubusercontent.com/projectcalico/calico/v3.28.2/manifests/tigera-operator.yaml';
  expect(
    await driver.session([`kubectl create -f ${operator} | tail -6`, `kubectl apply -f ${operator} 2>&1 | tail -1`]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl create -f https://raw.githubusercontent.com/projectcalico/calico/v3.28.2/manifests/tigera-operator.yaml | tail -6
    customresourcedefinition.apiextensions.k8s.io/tigerastatuses.operator.tigera.io created
    customresourcedefinition.apiextensions.k8s.io/whiskers.operator.tigera.io created
    serviceaccount/tigera-operator created
    clusterrole.rbac.authorization.k8s.io/tigera-operator created
    clusterrolebinding.rbac.authorization.k8s.io/tigera-operator created
    deployment.apps/tigera-operator created
    candidate@base:~$ kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.28.2/manifests/tigera-operator.yaml 2>&1 | tail -1
    The CustomResourceDefinition "installations.operator.tigera.io" is invalid: metadata.annotations: Too long: may not be more than 262144 bytes
    "
  `);
});

it('fails for a release that is not simulated and for a defunct host', async () => {
  expect(
    await driver.session([
      'kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.99.0/manifests/calico.yaml',
      'kubectl apply -f "https://cloud.weave.works/k8s/net?k8s-version=1.36"',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.99.0/manifests/calico.yaml
    error: unable to read URL "https://raw.githubusercontent.com/projectcalico/calico/v3.99.0/manifests/calico.yaml", server reported 404 Not Found, status code=404
    cka-lab: this URL is not simulated. This is a limit of the lab. For projectcalico/calico v3.32.1, the lab serves manifests/calico.yaml, manifests/operator-crds.yaml, manifests/tigera-operator.yaml, manifests/custom-resources.yaml.
    candidate@base:~$ kubectl apply -f "https://cloud.weave.works/k8s/net?k8s-version=1.36"
    Unable to connect to the server: dial tcp: lookup cloud.weave.works on 127.0.0.53:53: no such host
    "
  `);
});

it.each([
  'https://github.com/flannel-io/flannel/releases/download/v0.26.1/kube-flannel.yml',
  'https://raw.githubusercontent.com/projectcalico/calico/v3.26.1/manifests/calico.yaml',
  'https://raw.githubusercontent.com/projectcalico/calico/refs/heads/master/manifests/operator-crds.yaml',
  'https://github.com/weaveworks/weave/releases/download/v2.8.1/weave-daemonset-k8s.yaml',
  'https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.30/deploy/local-path-storage.yaml',
  'https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.3.0/experimental-install.yaml',
])('the API server accepts every object at %s', async (address) => {
  const line = `kubectl apply --server-side --force-conflicts -f ${address} 2>&1 | grep -v serverside-applied`;
  const notice = address.includes('experimental')
    ? 'cka-lab: the experimental channel of Gateway API is not simulated. This is a limit of the lab. The file has only the kinds and fields of the standard channel.\n'
    : '';
  expect(await driver.type(line)).toBe(`candidate@base:~$ ${line}\n${notice}`);
});
