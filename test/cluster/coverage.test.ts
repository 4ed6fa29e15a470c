// Tests the queries for what is simulated, and the notice that each client prints for what is not.
import { expect, it } from 'vitest';
import {
  getChartCoverage,
  getImageCoverage,
  getPackageCoverage,
  getProgramCoverage,
  getUrlCoverage,
} from '#cluster/coverage.ts';
import { settledClusterState } from '../initialClusters.ts';
import { TerminalDriver } from '../terminalUser.ts';

it.each([
  [getUrlCoverage, 'https://charts.jetstack.io', 'https://get.k3s.io', 'https://files.example.com/a.yaml'],
  [getChartCoverage, 'bitnami/nginx', 'bitnami/kafka', 'bitnami/ngnix'],
  [getPackageCoverage, 'kubeadm', 'podman', 'kubeadmin'],
  [getProgramCoverage, 'kubeadm', 'git', 'kubeadmin'],
  [getImageCoverage, 'nginx:1.27', 'docker.io/ollama/ollama:latest', 'ngnix'],
])('%o distinguishes simulated, real and unknown names', (query, ...names) => {
  expect(names.map(query)).toEqual(['simulated', 'not-simulated', 'unknown']);
});

const driver = new TerminalDriver(settledClusterState('standard', '2026-11-21T01:00:00Z'));

it('adds a notice to the error for a file on a real site', async () => {
  const url = 'https://raw.githubusercontent.com/flannel-io/flannel/master/README.md';
  expect(
    await driver.session([
      `kubectl apply -f ${url}`,
      `curl -fsSLO ${url}`,
      `wget -qO got ${url}; echo $? $(wc -c < got)`,
      '(curl -sfL https://get.k3s.io | sh -) 2>&1 | cut -c-111',
      'curl -fsSLO https://dl.k8s.io/release/stable.txt',
      'helm repo add cilium https://helm.cilium.io',
      'kubectl run w --image=busybox --restart=Never -- wget -q https://istio.io/downloadIstio; sleep 20; kubectl logs w | cut -c-70',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl apply -f https://raw.githubusercontent.com/flannel-io/flannel/master/README.md
    error: unable to read URL "https://raw.githubusercontent.com/flannel-io/flannel/master/README.md", server reported 404 Not Found, status code=404
    cka-lab: this URL is not simulated. This is a limit of the lab. For flannel-io/flannel v0.28.9, the lab serves kube-flannel.yml, Documentation/kube-flannel.yml, Documentation/kustomization/kube-flannel/.
    candidate@base:~$ curl -fsSLO https://raw.githubusercontent.com/flannel-io/flannel/master/README.md
    curl: (22) The requested URL returned error: 404
    cka-lab: this URL is not simulated. This is a limit of the lab. For flannel-io/flannel v0.28.9, the lab serves kube-flannel.yml, Documentation/kube-flannel.yml, Documentation/kustomization/kube-flannel/.
    candidate@base:~$ wget -qO got https://raw.githubusercontent.com/flannel-io/flannel/master/README.md; echo $? $(wc -c < got)
    cka-lab: this URL is not simulated. This is a limit of the lab. For flannel-io/flannel v0.28.9, the lab serves kube-flannel.yml, Documentation/kube-flannel.yml, Documentation/kustomization/kube-flannel/.
    8 0
    candidate@base:~$ (curl -sfL https://get.k3s.io | sh -) 2>&1 | cut -c-111
    cka-lab: this URL is not simulated. This is a limit of the lab. The lab is offline, but serves k8s.io/examples 
    candidate@base:~$ curl -fsSLO https://dl.k8s.io/release/stable.txt
    curl: (6) Could not resolve host: dl.k8s.io
    cka-lab: dl.k8s.io is not simulated. This is a limit of the lab. Install kubeadm, kubelet and kubectl with apt-get.
    candidate@base:~$ helm repo add cilium https://helm.cilium.io
    Error: looks like "https://helm.cilium.io" is not a valid chart repository or cannot be reached: failed to fetch https://helm.cilium.io/index.yaml : 404 Not Found
    cka-lab: this URL is not simulated. This is a limit of the lab. Run "helm search hub" to list the simulated charts.
    candidate@base:~$ kubectl run w --image=busybox --restart=Never -- wget -q https://istio.io/downloadIstio; sleep 20; kubectl logs w | cut -c-70
    pod/w created
    wget: server returned error: HTTP/1.1 404 Not Found
    cka-lab: this URL is not simulated. This is a limit of the lab. The la
    "
  `);
});

it('adds a notice for a real program, package, chart or image', async () => {
  expect(
    await driver.session([
      'sudo kind create cluster',
      'kubectl krew install ns',
      'sudo apt-get install -y podman > /dev/null',
      'helm install k kafka --repo https://charts.bitnami.com/bitnami',
      'kubectl run o --image=ollama/ollama; sleep 5; kubectl events --for pod/o -o jsonpath="{.items[?(@.reason==\'NotSimulated\')].message}"; echo',
      'ssh node01 sudo crictl pull ollama/ollama 2>&1 | tail -1',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ sudo kind create cluster
    sudo: kind: command not found
    cka-lab: kind is not simulated. This is a limit of the lab. Use the cluster that is already running, or kubeadm.
    candidate@base:~$ kubectl krew install ns
    error: unknown command "krew" for "kubectl"
    cka-lab: the kubectl plugin krew is not simulated. This is a limit of the lab. Run "kubectl --help" to list the built-in commands.
    candidate@base:~$ sudo apt-get install -y podman > /dev/null
    E: Unable to locate package podman
    cka-lab: the package podman is not simulated. This is a limit of the lab. Run "apt-cache search ." to list the simulated packages.
    candidate@base:~$ helm install k kafka --repo https://charts.bitnami.com/bitnami
    Error: INSTALLATION FAILED: chart "kafka" not found in https://charts.bitnami.com/bitnami repository
    cka-lab: the chart kafka is not simulated. This is a limit of the lab. Run "helm search hub" to list the simulated charts.
    candidate@base:~$ kubectl run o --image=ollama/ollama; sleep 5; kubectl events --for pod/o -o jsonpath="{.items[?(@.reason=='NotSimulated')].message}"; echo
    pod/o created
    cka-lab: the image ollama/ollama is not simulated. This is a limit of the lab. Use a common image such as nginx, httpd, redis or busybox.
    candidate@base:~$ ssh node01 sudo crictl pull ollama/ollama 2>&1 | tail -1
    cka-lab: the image ollama/ollama is not simulated. This is a limit of the lab. Use a common image such as nginx, httpd, redis or busybox.
    "
  `);
});

it('adds no notice where a real system fails too', async () => {
  expect(
    await driver.session([
      'kubeclt get pods',
      'sudo apt-get install -y podmann > /dev/null',
      'helm install k ngnix --repo https://charts.bitnami.com/bitnami',
      'curl -fsS https://example.com/a.yaml',
      'kubectl apply -f https://example.com/a.yaml',
      'curl -s -o /dev/null -w "%{http_code}\\n" https://github.com',
      'kubectl run g --image=busybox --restart=Never -- sh -c git; sleep 20; kubectl logs g',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubeclt get pods
    -bash: kubeclt: command not found
    candidate@base:~$ sudo apt-get install -y podmann > /dev/null
    E: Unable to locate package podmann
    candidate@base:~$ helm install k ngnix --repo https://charts.bitnami.com/bitnami
    Error: INSTALLATION FAILED: chart "ngnix" not found in https://charts.bitnami.com/bitnami repository
    candidate@base:~$ curl -fsS https://example.com/a.yaml
    curl: (22) The requested URL returned error: 404
    candidate@base:~$ kubectl apply -f https://example.com/a.yaml
    error: unable to read URL "https://example.com/a.yaml", server reported 404 Not Found, status code=404
    candidate@base:~$ curl -s -o /dev/null -w "%{http_code}\\n" https://github.com
    200
    candidate@base:~$ kubectl run g --image=busybox --restart=Never -- sh -c git; sleep 20; kubectl logs g
    pod/g created
    sh: git: not found
    "
  `);
});

it('installs a chart from a web server in the cluster', async () => {
  await driver.session([
    'kubectl run shelf --image=nginx --port=80 --expose; sleep 30; ssh controlplane',
    'at=http://$(kubectl get service shelf -o jsonpath={.spec.clusterIP})',
    'helm create jar; helm package jar; helm repo index . --url $at',
    'for f in index.yaml jar-0.1.0.tgz; do kubectl cp $f shelf:/usr/share/nginx/html/$f; done',
  ]);
  expect(
    await driver.session(['helm repo add shelf $at', 'helm install jar shelf/jar | grep STATUS']),
  ).toMatchInlineSnapshot(`
    "candidate@controlplane:~$ helm repo add shelf $at
    "shelf" has been added to your repositories
    candidate@controlplane:~$ helm install jar shelf/jar | grep STATUS
    STATUS: deployed
    "
  `);
});
