// Tests the kubeadm commands that inspect a cluster or make small changes to it.
import { expect, it } from 'vitest';
import { previousMinor, version } from '../../../versions.ts';
import { openRootShell } from './rootShell.ts';

it('a bootstrap token is valid for joining until it is deleted', async () => {
  const lines = [
    "kubeadm token create zz1111.2222333344445555 --ttl 2h --description 'for the new rack'",
    "kubeadm token list | awk '{print $1, $2, $4}'",
    'kubeadm token create zz1111.2222333344445555',
    'kubeadm token create short',
    "kubectl -n kube-public get configmap cluster-info -o jsonpath='{.data}' | grep -o jws-kubeconfig-......",
    'kubeadm token delete zz1111',
    'kubeadm token delete zz1111',
    "kubectl -n kube-public get configmap cluster-info -o jsonpath='{.data}' | grep -o jws-kubeconfig-......",
  ];
  expect(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# kubeadm token create zz1111.2222333344445555 --ttl 2h --description 'for the new rack'
zz1111.2222333344445555
root@controlplane:~# kubeadm token list | awk '{print $1, $2, $4}'
TOKEN TTL USAGES
abcdef.0123456789abcdef <forever> authentication,signing
zz1111.2222333344445555 2h authentication,signing
root@controlplane:~# kubeadm token create zz1111.2222333344445555
error: a token with id "zz1111" already exists
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# kubeadm token create short
error: the bootstrap token "short" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# kubectl -n kube-public get configmap cluster-info -o jsonpath='{.data}' | grep -o jws-kubeconfig-......
jws-kubeconfig-abcdef
jws-kubeconfig-zz1111
root@controlplane:~# kubeadm token delete zz1111
bootstrap token "zz1111" deleted
root@controlplane:~# kubeadm token delete zz1111
error: failed to delete bootstrap token "zz1111": secrets "bootstrap-token-zz1111" not found
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# kubectl -n kube-public get configmap cluster-info -o jsonpath='{.data}' | grep -o jws-kubeconfig-......
jws-kubeconfig-abcdef
`);
});

it("the join command pins the cluster's CA", async () => {
  const lines = [
    'kubeadm token create --print-join-command | grep -o sha256:.* | cut -d: -f2',
    'openssl x509 -pubkey -noout -in /etc/kubernetes/pki/ca.crt | openssl rsa -pubin -outform der 2>/dev/null | sha256sum',
  ];
  expect(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# kubeadm token create --print-join-command | grep -o sha256:.* | cut -d: -f2
21ecf92a738de437388e3185094d207eca28f49fbb4db7a5d74a342e184eaacc 
root@controlplane:~# openssl x509 -pubkey -noout -in /etc/kubernetes/pki/ca.crt | openssl rsa -pubin -outform der 2>/dev/null | sha256sum
21ecf92a738de437388e3185094d207eca28f49fbb4db7a5d74a342e184eaacc  -
`);
});

it('validates configuration files field by field', async () => {
  const lines = [
    'kubeadm config print init-defaults > init.yaml; kubeadm config validate --config init.yaml',
    "sed -i 's/serviceSubnet: .*/serviceSubnet: 10.96.0.0\\/30/; s/bindPort: .*/bindPort: 99999/' init.yaml; kubeadm config validate --config init.yaml",
    "echo 'pods: 3' >> init.yaml; kubeadm config validate --config init.yaml",
    'kubeadm config images list --kubernetes-version 1.34.1',
    'kubeadm vers',
    'kubeadm certs renew apiserver x',
    `kubeadm config images list --kubernetes_version ${version} | tail -n 1 | grep -o etcd`,
  ];
  expect(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# kubeadm config print init-defaults > init.yaml; kubeadm config validate --config init.yaml
ok
root@controlplane:~# sed -i 's/serviceSubnet: .*/serviceSubnet: 10.96.0.0\\/30/; s/bindPort: .*/bindPort: 99999/' init.yaml; kubeadm config validate --config init.yaml
error: [networking.serviceSubnet: Invalid value: "10.96.0.0/30": subnet with 4 address(es) is too small, the minimum is 10, localAPIEndpoint.bindPort: Invalid value: 99999: port number is not valid]
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# echo 'pods: 3' >> init.yaml; kubeadm config validate --config init.yaml
error: error unmarshaling configuration schema.GroupVersionKind{Group:"kubeadm.k8s.io", Version:"v1beta4", Kind:"ClusterConfiguration"}: strict decoding error: unknown field "pods"
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# kubeadm config images list --kubernetes-version 1.34.1
error: could not convert cfg to an internal cfg: this version of kubeadm only supports deploying clusters with the control plane version >= ${previousMinor}.0. Current version: v1.34.1
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# kubeadm vers
error: unknown command "vers" for "kubeadm"

Did you mean this?
	certs
	version

To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# kubeadm certs renew apiserver x
error: unknown command "x" for "kubeadm certs renew apiserver"
To see the stack trace of this error execute with --v=5 or higher
root@controlplane:~# kubeadm config images list --kubernetes_version ${version} | tail -n 1 | grep -o etcd
etcd
`);
});

it('renews certificates whose CA is available', async () => {
  const lines = [
    'cp /etc/kubernetes/pki/apiserver.crt old.crt; kubeadm certs renew apiserver',
    'cmp -s old.crt /etc/kubernetes/pki/apiserver.crt || openssl verify -CAfile /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/apiserver.crt',
    'kubeadm certs check-expiration | tail -n 4',
    'rm /etc/kubernetes/pki/etcd/peer.crt /etc/kubernetes/pki/front-proxy-ca.key; kubeadm certs renew all | grep -e MISSING -e Detected',
  ];
  expect(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# cp /etc/kubernetes/pki/apiserver.crt old.crt; kubeadm certs renew apiserver
[renew] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
[renew] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.

certificate for serving the Kubernetes API renewed
root@controlplane:~# cmp -s old.crt /etc/kubernetes/pki/apiserver.crt || openssl verify -CAfile /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/apiserver.crt
/etc/kubernetes/pki/apiserver.crt: OK
root@controlplane:~# kubeadm certs check-expiration | tail -n 4
CERTIFICATE AUTHORITY   EXPIRES                  RESIDUAL TIME   EXTERNALLY MANAGED
ca                      Feb 28, 2036 08:45 UTC   9y              no      
etcd-ca                 Feb 28, 2036 08:45 UTC   9y              no      
front-proxy-ca          Feb 28, 2036 08:45 UTC   9y              no      
root@controlplane:~# rm /etc/kubernetes/pki/etcd/peer.crt /etc/kubernetes/pki/front-proxy-ca.key; kubeadm certs renew all | grep -e MISSING -e Detected
MISSING! certificate for etcd nodes to communicate with each other
Detected external front-proxy-ca, certificate for the front proxy client can't be renewed
`);
});

it('generates a kubeconfig for another user', async () => {
  const lines = [
    "kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' > cc.yaml",
    'kubeadm kubeconfig user --client-name gerda --org builders --config cc.yaml > gerda.conf',
    'kubectl --kubeconfig gerda.conf get pods',
    'kubeadm kubeconfig user --config cc.yaml',
  ];
  expect(
    await (await openRootShell('controlplane')).session(lines),
  ).toBe(`root@controlplane:~# kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' > cc.yaml
root@controlplane:~# kubeadm kubeconfig user --client-name gerda --org builders --config cc.yaml > gerda.conf
root@controlplane:~# kubectl --kubeconfig gerda.conf get pods
Error from server (Forbidden): pods is forbidden: User "gerda" cannot list resource "pods" in API group "" in the namespace "default"
root@controlplane:~# kubeadm kubeconfig user --config cc.yaml
error: required flag(s) "client-name" not set
To see the stack trace of this error execute with --v=5 or higher
`);
});
