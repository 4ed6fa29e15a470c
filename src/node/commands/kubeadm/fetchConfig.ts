// Reads kubeadm's configuration from the cluster's kubeadm-config ConfigMap. Mirrors
// cmd/kubeadm/app/util/config/cluster.go.

import { CobraError } from '#clients/cobra/index.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { notRegistered, readTypeMeta, unmarshalConfig } from '#kubernetes/componentconfig/decode.ts';
import { parseWith, tryLoad } from '#kubernetes/componentconfig/errors.ts';
import { hasValidCertificates } from '#kubernetes/componentconfig/pem.ts';
import type { Json } from '#lib/json.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { parseYaml, parseYamlDocuments } from '#lib/yaml/yaml.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { parseCurrentContext } from './client.ts';
import { kubeadmScheme, parseConfigDocuments } from './documents.ts';
import {
  getKubeadmRelease,
  kubeletDir,
  kubernetesDir,
  logKlogWarning,
  pathExists,
  printLines,
  tryReadHostFile,
} from './host.ts';
import { findNonRecommendedSettings, withDefaultProxyMode } from './phases/componentConfigs.ts';
import {
  apiVersion,
  clusterConfiguration,
  type InitConfiguration,
  initConfiguration,
  type KubeadmApiEndpoint,
  type NodeRegistration,
} from './phases/configuration.ts';
import { staticPodManifestDirectory } from './phases/manifests.ts';
import { wrapErrors } from './wrapErrors.ts';

const system = 'kube-system';

/** The node name that this host's kubelet uses. */
function nodeName(call: CommandCall): string {
  const text = tryReadHostFile(call, `${kubernetesDir}/kubelet.conf`) ?? '';
  const { certificate = '' } = tryLoad(() => parseCurrentContext(call, text)).value ?? {};
  return hasValidCertificates(certificate)
    ? parseCertificate(certificate).subject.CN.replace(/^system:node:/, '')
    : machineOf(call).hostname;
}

/** The file is a fragment of a KubeletConfiguration, without `apiVersion` and `kind`. */
function readInstanceConfig(call: CommandCall): Json {
  const document = parseWith(parseYaml, tryReadHostFile(call, `${kubeletDir}/instance-config.yaml`) ?? '');
  readTypeMeta(document);
  return unmarshalConfig(document, 'KubeletConfiguration').value;
}

function fetchNodeRegistration(
  call: CommandCall,
  client: Client,
): Pick<NodeRegistration, 'name' | 'criSocket' | 'taints'> {
  const name = nodeName(call);
  const node = wrapErrors('failed to get node registration: failed to get corresponding node', () =>
    client.get('nodes', name),
  );
  const context = `failed to get node registration: could not read kubelet instance configuration on node ${JSON.stringify(name)}`;
  const instance = wrapErrors(context, () => readInstanceConfig(call));
  const criSocket =
    node.metadata.annotations?.['kubeadm.alpha.kubernetes.io/cri-socket'] ??
    instance?.containerRuntimeEndpoint ??
    initConfiguration().nodeRegistration.criSocket;
  return { name, criSocket, taints: node.spec.taints ?? null };
}

const annotation = 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint';

function fetchApiEndpoint(client: Client, name: string): KubeadmApiEndpoint {
  const failed = (reason: string): CobraError =>
    new CobraError(
      `failed to getAPIEndpoint: could not retrieve API endpoints for node "${name}" using pod annotations: ${reason}`,
    );
  const pods = client.list('pods', {
    namespace: system,
    fieldSelector: `spec.nodeName=${name}`,
    labelSelector: 'component=kube-apiserver,tier=control-plane',
  });
  const text = pods[0]?.metadata.annotations?.[annotation];
  const [, advertiseAddress = '', port = ''] = /^\[?(.*?)\]?:(\d+)$/.exec(text ?? '') ?? [];
  if (pods.length !== 1 || !advertiseAddress) throw failed('context deadline exceeded');
  return { advertiseAddress, bindPort: Number(port) };
}

function componentConfig(call: CommandCall, client: Client, name: string, key: string, kind: string): Json {
  return wrapErrors('failed to get component configs', () => {
    const text = client.get('configmaps', name, system).data?.[key];
    if (text === undefined)
      throw new CobraError(`unexpected error when reading ${name} ConfigMap: ${key} key value pair missing`);
    // The document is uploaded again as it is, with its null fields.
    return (
      parseConfigDocuments(call, text, { source: 'configset.go:177' })[kind] &&
      parseYamlDocuments(text).find((document) => document.kind === kind)
    );
  });
}

export const isControlPlane = (call: CommandCall): boolean =>
  pathExists(call, `${staticPodManifestDirectory}/kube-apiserver.yaml`);

export interface FetchInitOptions {
  registration: boolean;
  endpoint: boolean;
}

const ipvsWarning =
  'The "KubeProxyConfiguration" field "mode" is set to "ipvs" which has been deprecated since version v1.35. For newer Linux kernel versions, we recommend using the "nftables" mode, which has been GA since v1.33. For older Linux kernel versions, you can use the "iptables" mode which is still the default one.';

/** Warns about kubelet and kube-proxy settings that differ from kubeadm's recommended values. */
export function warnAboutNonRecommendedValues(
  call: CommandCall,
  { cluster, localAPIEndpoint, kubelet, kubeProxy }: InitConfiguration,
): void {
  const release = getKubeadmRelease(call);
  for (const { kind, field, recommended, provided } of findNonRecommendedSettings(
    cluster,
    release,
    localAPIEndpoint.advertiseAddress,
    {
      kubelet,
      kubeProxy,
    },
  )) {
    logKlogWarning(
      call,
      'utils.go:69',
      `The recommended value for "${field}" in "${kind}" is: ${recommended}; the provided value is: ${provided}`,
    );
  }
  if (release.features.kubeadmSetsProxyMode && kubeProxy?.mode === 'ipvs')
    logKlogWarning(call, 'kubeproxy.go:137', ipvsWarning);
}

/** Parses and validates the ClusterConfiguration, which may have been edited by hand. */
function parseClusterConfiguration(call: CommandCall, text: string): Json {
  const expected = { apiVersion, kind: 'ClusterConfiguration' };
  const source = 'cluster.go:105';
  const { value: document, error } = tryLoad(() => parseWith(parseYaml, text));
  if (error !== undefined)
    logKlogWarning(
      call,
      source,
      `error unmarshaling configuration schema.GroupVersionKind{Group:"kubeadm.k8s.io", Version:"v1beta4", Kind:"ClusterConfiguration"}: ${error}`,
    );
  return wrapErrors('failed to decode cluster configuration data', () => {
    if (error !== undefined) throw new CobraError(error);
    const given = readTypeMeta(document);
    const meta = { apiVersion: given.apiVersion || expected.apiVersion, kind: given.kind || expected.kind };
    const { deprecatedApi } = getKubeadmRelease(call).tools.kubeadm;
    if (meta.kind !== expected.kind || ![apiVersion, `kubeadm.k8s.io/${deprecatedApi}`].includes(meta.apiVersion))
      throw notRegistered(meta, kubeadmScheme);
    return parseConfigDocuments(call, JSON.stringify({ ...document, ...meta }), { source, allowsDeprecated: true })
      .ClusterConfiguration;
  });
}

/** Reads the configuration from the cluster without printing progress messages. */
export function fetchInitConfigurationQuietly(
  call: CommandCall,
  client: Client,
  { registration, endpoint }: FetchInitOptions,
): InitConfiguration {
  const map = wrapErrors('failed to get config map', () => client.get('configmaps', 'kubeadm-config', system));
  const text = map.data?.ClusterConfiguration;
  if (text === undefined)
    throw new CobraError(
      'unexpected error when reading kubeadm-config ConfigMap: ClusterConfiguration key value pair missing',
    );

  const cluster = parseClusterConfiguration(call, text);
  const components = {
    kubeProxy: withDefaultProxyMode(
      componentConfig(call, client, 'kube-proxy', 'config.conf', 'KubeProxyConfiguration'),
      getKubeadmRelease(call),
    ),
    kubelet: componentConfig(call, client, 'kubelet-config', 'kubelet', 'KubeletConfiguration'),
  };
  const own = registration ? fetchNodeRegistration(call, client) : {};
  const config = initConfiguration(
    { nodeRegistration: own, ...(endpoint ? { localAPIEndpoint: fetchApiEndpoint(client, nodeName(call)) } : {}) },
    clusterConfiguration(cluster),
  );
  warnAboutNonRecommendedValues(call, { ...config, ...components });
  return { ...config, ...components };
}

/** Reads the configuration from the cluster and prints progress messages, prefixed with `logPrefix`. */
export function fetchInitConfiguration(
  call: CommandCall,
  client: Client,
  logPrefix: string,
  wanted: FetchInitOptions,
): InitConfiguration {
  printLines(
    call,
    `[${logPrefix}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "${system}"...`,
    `[${logPrefix}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.`,
  );
  return fetchInitConfigurationQuietly(call, client, wanted);
}
