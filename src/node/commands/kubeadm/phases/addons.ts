// Builds the objects of the two default add-ons, CoreDNS and kube-proxy.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { Release } from '#releases/index.ts';
import { getIndexedIp } from './certificates.ts';
import { kubeProxyConfiguration } from './componentConfigs.ts';
import type { ClusterConfiguration } from './configuration.ts';
import facts from './facts/addons.json' with { type: 'json' };
import { dnsImage, kubernetesImageOf } from './images.ts';
import { signUnlessUserSupplied } from './objects.ts';

const copyObjects = (objects: unknown): KubeObject[] => deepCopy(objects as KubeObject[]);

/** Builds the CoreDNS objects. `kubeadm` is the kubeadm version, which determines the default image. */
export function buildCoreDnsObjects(cluster: ClusterConfiguration, kubeadm: string): KubeObject[] {
  const { dnsDomain, serviceSubnet } = cluster.networking;
  return copyObjects(facts.coredns).map((object) => {
    if (object.kind === 'Deployment') object.spec.template.spec.containers[0].image = dnsImage(cluster, kubeadm);
    if (object.kind === 'Service') object.spec.clusterIP = getIndexedIp(serviceSubnet, 10);
    if (object.kind === 'ConfigMap') object.data.Corefile = object.data.Corefile.replaceAll('cluster.local', dnsDomain);
    return object;
  });
}

/** The kubeconfig of kube-proxy, which uses the CA certificate and token of its Pod's ServiceAccount. */
const kubeconfigFor = (server: string): string => `apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
    server: ${server}
  name: default
contexts:
- context:
    cluster: default
    namespace: default
    user: default
  name: default
current-context: default
users:
- name: default
  user:
    tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token`;

export function buildKubeProxyObjects(
  cluster: ClusterConfiguration,
  kubeadm: Release,
  server: string,
  config: Json = kubeProxyConfiguration(cluster, kubeadm),
): KubeObject[] {
  return copyObjects(facts.kubeProxy).map((object) => {
    if (object.kind === 'DaemonSet')
      object.spec.template.spec.containers[0].image = kubernetesImageOf('kube-proxy', cluster);
    if (object.kind !== 'ConfigMap') return object;
    const text = toYaml(config);
    const map = { ...object, data: { 'kubeconfig.conf': kubeconfigFor(server), 'config.conf': text.trimEnd() } };
    return signUnlessUserSupplied(map, text !== toYaml(kubeProxyConfiguration(cluster, kubeadm)));
  });
}
