// Tests the installation of projects in the ways that their guides describe.
import { expect, it } from 'vitest';
import { settledClusterState } from '../../initialClusters.ts';
import { TerminalDriver } from '../../terminalUser.ts';
import { helmBuild, helmShortVersion } from '../../versions.ts';

const driver = new TerminalDriver(settledClusterState('standard', '2026-11-21T01:00:00Z'));

it('builds a directory of a repository with kustomize', async () => {
  const fabric = 'https://github.com/nginx/nginx-gateway-fabric/config/crd/gateway-api/standard?ref=v2.3.0';
  expect(
    await driver.session([
      `kubectl kustomize "${fabric}" | grep -m1 bundle-version`,
      "mkdir k; printf 'namePrefix: a-\\nresources:\\n- github.com/rancher/local-path-provisioner//deploy?ref=v0.0.32' > k/kustomization.yaml",
      'kubectl create -k k --dry-run=client -o name | grep deployment',
      'kubectl apply -k github.com/istio/istio/manifests?ref=1.24.0 2>&1 | cat',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl kustomize "https://github.com/nginx/nginx-gateway-fabric/config/crd/gateway-api/standard?ref=v2.3.0" | grep -m1 bundle-version
        gateway.networking.k8s.io/bundle-version: v1.4.1
    candidate@base:~$ mkdir k; printf 'namePrefix: a-\\nresources:\\n- github.com/rancher/local-path-provisioner//deploy?ref=v0.0.32' > k/kustomization.yaml
    candidate@base:~$ kubectl create -k k --dry-run=client -o name | grep deployment
    deployment.apps/a-local-path-provisioner
    candidate@base:~$ kubectl apply -k github.com/istio/istio/manifests?ref=1.24.0 2>&1 | cat
    error: failed to run '/usr/bin/git fetch --depth=1 https://github.com/istio/istio 1.24.0': fatal: unable to access 'https://github.com/istio/istio/': Could not resolve host: github.com
    : exit status 128
    cka-lab: this URL is not simulated. This is a limit of the lab. Download the file on your computer, and copy it with "cka-lab scp".
    "
  `);
});

it("runs Helm's installer", async () => {
  expect(
    await driver.session([
      'curl -fsSL https://raw.githubusercontent.com/helm/helm/main/scripts/get-helm-3 | bash',
      'which helm; helm version --short',
      'curl -fsSL https://raw.githubusercontent.com/helm/helm/main/scripts/get-helm-4 | bash',
    ]),
  ).toBe(`candidate@base:~$ curl -fsSL https://raw.githubusercontent.com/helm/helm/main/scripts/get-helm-3 | bash
Downloading https://get.helm.sh/helm-v3.20.0-linux-amd64.tar.gz
cka-lab: Helm v3.20.0 is not simulated. This is a limit of the lab. The archive contains ${helmBuild.Version}.
Verifying checksum... Done.
Preparing to install helm into /usr/local/bin
helm installed into /usr/local/bin/helm
candidate@base:~$ which helm; helm version --short
/usr/local/bin/helm
${helmShortVersion}
candidate@base:~$ curl -fsSL https://raw.githubusercontent.com/helm/helm/main/scripts/get-helm-4 | bash
Helm ${helmBuild.Version} is already latest
`);
});

it("follows Helm's introductory pages", async () => {
  expect(
    await driver.session([
      'helm search hub podinfo',
      'helm install my-podinfo oci://ghcr.io/stefanprodan/charts/podinfo --version 6.10.1 --set ui.message=hi --wait | grep STATUS',
      'kubectl exec deploy/my-podinfo -- curl -s my-podinfo:9898 | grep -e version -e message',
      'helm repo add brigade https://brigadecore.github.io/charts; helm search repo kash',
      'helm repo add bitnami https://charts.bitnami.com/bitnami',
      'helm install happy-panda bitnami/wordpress | grep STATUS; helm install db bitnami/mysql | grep STATUS; sleep 60',
      'kubectl exec deploy/my-podinfo -- curl -sL happy-panda-wordpress | grep title',
      'kubectl get statefulsets --no-headers',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ helm search hub podinfo
    URL                                               	CHART VERSION	APP VERSION	DESCRIPTION                      
    https://artifacthub.io/packages/helm/podinfo/po...	6.11.2       	6.11.2     	Podinfo Helm chart for Kubernetes
    candidate@base:~$ helm install my-podinfo oci://ghcr.io/stefanprodan/charts/podinfo --version 6.10.1 --set ui.message=hi --wait | grep STATUS
    STATUS: deployed
    candidate@base:~$ kubectl exec deploy/my-podinfo -- curl -s my-podinfo:9898 | grep -e version -e message
      "version": "6.10.1",
      "message": "hi",
    candidate@base:~$ helm repo add brigade https://brigadecore.github.io/charts; helm search repo kash
    "brigade" has been added to your repositories
    NAME          	CHART VERSION	APP VERSION	DESCRIPTION            
    brigade/kashti	0.4.0        	v0.4.0     	A dashboard for Brigade
    candidate@base:~$ helm repo add bitnami https://charts.bitnami.com/bitnami
    "bitnami" has been added to your repositories
    candidate@base:~$ helm install happy-panda bitnami/wordpress | grep STATUS; helm install db bitnami/mysql | grep STATUS; sleep 60
    STATUS: deployed
    STATUS: deployed
    candidate@base:~$ kubectl exec deploy/my-podinfo -- curl -sL happy-panda-wordpress | grep title
    	<title>WordPress &rsaquo; Installation</title>
    candidate@base:~$ kubectl get statefulsets --no-headers
    db-mysql              1/1   60s
    happy-panda-mariadb   1/1   60s
    "
  `);
});

it('applies the values that a stand-in supports, and names the others', async () => {
  const chart = 'nginx --repo https://charts.bitnami.com/bitnami --version 21.1.23';
  expect(
    await driver.session([
      `helm install hut ${chart} --set serverBlock='server { listen 8080; return 200 "hut"; }',metrics.enabled=true | grep STATUS`,
      'sleep 30; kubectl exec deploy/hut-nginx -- curl -s hut-nginx; echo',
      `helm template hut ${chart} --set ingress.enabled=true,autoscaling.enabled=true,podLabels.a=b | grep ^kind | xargs`,
      'helm template a argo-cd --repo https://argoproj.github.io/argo-helm --version 9.1.4 --set crds.install=false | grep -c -e CustomResourceDefinition',
      'helm template a argo-cd --repo https://argoproj.github.io/argo-helm --version 99.1.4',
      'helm template a argo-cd --repo https://argoproj.github.io/argo-helm --version 4.10.9',
      "helm template ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric --set nginx.service.type=NodePort | grep -e NodePort -e 'name: ngf'",
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ helm install hut nginx --repo https://charts.bitnami.com/bitnami --version 21.1.23 --set serverBlock='server { listen 8080; return 200 "hut"; }',metrics.enabled=true | grep STATUS
    cka-lab: setting "metrics.enabled" is not simulated. This is a limit of the lab. "helm show values" lists the values that the lab's nginx chart supports.
    STATUS: deployed
    candidate@base:~$ sleep 30; kubectl exec deploy/hut-nginx -- curl -s hut-nginx; echo
    hut
    candidate@base:~$ helm template hut nginx --repo https://charts.bitnami.com/bitnami --version 21.1.23 --set ingress.enabled=true,autoscaling.enabled=true,podLabels.a=b | grep ^kind | xargs
    kind: ServiceAccount kind: Service kind: Deployment kind: HorizontalPodAutoscaler kind: Ingress
    candidate@base:~$ helm template a argo-cd --repo https://argoproj.github.io/argo-helm --version 9.1.4 --set crds.install=false | grep -c -e CustomResourceDefinition
    0
    candidate@base:~$ helm template a argo-cd --repo https://argoproj.github.io/argo-helm --version 99.1.4
    Error: chart "argo-cd" version "99.1.4" not found in https://argoproj.github.io/argo-helm repository
    candidate@base:~$ helm template a argo-cd --repo https://argoproj.github.io/argo-helm --version 4.10.9
    Error: chart "argo-cd" version "4.10.9" not found in https://argoproj.github.io/argo-helm repository
    cka-lab: version 4.10.9 of the chart argo-cd is not simulated. This is a limit of the lab. Use a version from 5.0.0 to 10.1.1.
    candidate@base:~$ helm template ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric --set nginx.service.type=NodePort | grep -e NodePort -e 'name: ngf'
      name: ngf-nginx-gateway-fabric
          type: NodePort
    "
  `);
});

it('installs Argo CD, which reports that it does not sync', async () => {
  const application = '{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {}}';
  expect(
    await driver.session([
      'kubectl create ns argocd; kubectl apply -n argocd -f https://raw.githubusercontent.com/argoproj/argo-cd/stable/manifests/install.yaml > /dev/null',
      'kubectl wait -n argocd --for=condition=Ready pod --all --timeout=2m | wc -l',
      `printf -- '---\\n${application}' | kubectl apply -n argocd -f -; sleep 5`,
      'kubectl get -n argocd applications; kubectl get -n argocd secrets -o name',
      'kubectl events -n argocd --for application/a -o jsonpath={.items[*].message}; echo',
    ]),
  ).toMatchInlineSnapshot(`
    "candidate@base:~$ kubectl create ns argocd; kubectl apply -n argocd -f https://raw.githubusercontent.com/argoproj/argo-cd/stable/manifests/install.yaml > /dev/null
    namespace/argocd created
    cka-lab: syncing with Argo CD is not simulated. This is a limit of the lab. Its Pods run, but Applications are not deployed. Use kubectl or helm.
    candidate@base:~$ kubectl wait -n argocd --for=condition=Ready pod --all --timeout=2m | wc -l
    7
    candidate@base:~$ printf -- '---\\n{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {}}' | kubectl apply -n argocd -f -; sleep 5
    application.argoproj.io/a created
    candidate@base:~$ kubectl get -n argocd applications; kubectl get -n argocd secrets -o name
    NAME   SYNC STATUS   HEALTH STATUS
    a      Unknown       Unknown
    secret/argocd-initial-admin-secret
    secret/argocd-secret
    candidate@base:~$ kubectl events -n argocd --for application/a -o jsonpath={.items[*].message}; echo
    cka-lab: syncing with Argo CD is not simulated. This is a limit of the lab. Its Pods run, but Applications are not deployed. Use kubectl or helm.
    "
  `);
});

it('upgrades Gateway API v1.5, whose policy forbids only much older releases', async () => {
  const install = (tag: string): string =>
    `kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/${tag}/standard-install.yaml >/dev/null 2>&1; echo $?; sleep 10`;
  const deletion = 'kubectl delete crd tlsroutes.gateway.networking.k8s.io --timeout=10s >/dev/null; echo $?';
  const lines = [install('v1.5.0'), install('v1.5.1'), deletion, install('v1.3.0')];
  expect((await driver.session(lines)).match(/^\d+$/gm)).toEqual(['0', '0', '0', '1']);
});
