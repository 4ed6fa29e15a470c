// The settings of `kubeadm init` that a task can require, each with its flag, its field and its condition.
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { expectValue } from '../checks.ts';
import type { TaskDraw } from '../draw.ts';
import type { Fields } from '../manifests.ts';
import { namespaceNames } from '../names.ts';

export interface InitSetting {
  flag: string;
  value: string;
  /** A noun phrase, which the value follows. */
  name: string;
  /** The same setting in a ClusterConfiguration. */
  fields: Fields;
  condition: CheckCondition;
}

const expectFlag = (component: string, flag: string, value: string, why: string): CheckCondition => ({
  that: `host.processes["${component}"].flags["${flag}"] == "${value}"`,
  expect: `${component} running with --${flag}=${value}`,
  found: `"${component}" in host.processes ? "--${flag}: " + host.processes["${component}"].flags[?"${flag}"].orValue("not set") : "${component} is not running"`,
  why,
});

export const podCidrSetting = (value: string): InitSetting => ({
  flag: 'pod-network-cidr',
  value,
  name: 'the Pod CIDR',
  fields: { networking: { podSubnet: value } },
  condition: expectFlag(
    'kube-controller-manager',
    'cluster-cidr',
    value,
    'The controller manager gives each node a part of the Pod CIDR.',
  ),
});

/** The conditions read `configuration` and `ranges`, which the check of the goal `init` provides. */
export function drawOptionalSettings(draw: TaskDraw, apiName: string): InitSetting[] {
  const serviceCidr = `10.${draw.int(112, 140)}.0.0/16`;
  const domain = `${draw.name(namespaceNames)}.local`;
  const alias = `k8s.${draw.name(namespaceNames)}.example`;
  const names = 'host.files["/etc/kubernetes/pki/apiserver.crt"].certificates[0].sans';
  const endpoint = `(configuration.stdout.findAll("controlPlaneEndpoint: .*") + ["controlPlaneEndpoint is not set"])[0]`;
  return [
    {
      flag: 'service-cidr',
      value: serviceCidr,
      name: 'the Service CIDR',
      fields: { networking: { serviceSubnet: serviceCidr } },
      condition: {
        ...expectValue('ranges.stdout', serviceCidr, `the Service CIDR ${serviceCidr}`),
        why: 'The API server allocates cluster IPs from the range that it had when it first started.',
      },
    },
    {
      flag: 'control-plane-endpoint',
      value: `${apiName}:6443`,
      name: 'the control plane endpoint',
      fields: { controlPlaneEndpoint: `${apiName}:6443` },
      condition: {
        that: `${endpoint}.replace(":6443", "") == "controlPlaneEndpoint: ${apiName}"`,
        expect: `controlPlaneEndpoint: ${apiName}:6443 in the ConfigMap kubeadm-config`,
        found: endpoint,
        why: 'Without a control plane endpoint, kubeadm cannot add control plane nodes later.',
      },
    },
    {
      flag: 'service-dns-domain',
      value: domain,
      name: 'the cluster DNS domain',
      fields: { networking: { dnsDomain: domain } },
      condition: {
        ...expectValue('host.kubelet.clusterDomain', domain, `the clusterDomain ${domain}`),
        why: 'The DNS names of all Services end with the cluster domain.',
      },
    },
    {
      flag: 'apiserver-cert-extra-sans',
      value: alias,
      name: 'an API server certificate that is also valid for',
      fields: { apiServer: { certSANs: [alias] } },
      condition: {
        that: `"${alias}" in ${names}`,
        expect: `${alias} among the names in apiserver.crt`,
        found: names,
        why: 'Clients reject the certificate if it does not contain the name that they connect to.',
      },
    },
  ];
}
