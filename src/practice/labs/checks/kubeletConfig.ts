// The effective configuration of a kubelet: its configuration file, in which the flags of its process replace fields.

import { tryOr } from '#lib/errors.ts';
import { getOwn, isObject, type Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { type HostState, parseArgvFlags, readFile } from '#linux/host/index.ts';
import { getInputLog } from './inputs.ts';

const parseBoolean = (value: string): boolean => /^(1|t|true)$/i.test(value);
const parseList = (value: string): string[] => value.split(',').filter(Boolean);
const parseMap = (value: string): Json => Object.fromEntries(parseList(value).map((pair) => pair.split(/[=<]/)));

const fieldsByFlag: Readonly<Record<string, [path: string, parse: (value: string) => Json]>> = {
  address: ['address', String],
  'allowed-unsafe-sysctls': ['allowedUnsafeSysctls', parseList],
  'anonymous-auth': ['authentication.anonymous.enabled', parseBoolean],
  'authentication-token-webhook': ['authentication.webhook.enabled', parseBoolean],
  'authorization-mode': ['authorization.mode', String],
  'cgroup-driver': ['cgroupDriver', String],
  'client-ca-file': ['authentication.x509.clientCAFile', String],
  'cluster-dns': ['clusterDNS', parseList],
  'cluster-domain': ['clusterDomain', String],
  'container-runtime-endpoint': ['containerRuntimeEndpoint', String],
  'eviction-hard': ['evictionHard', parseMap],
  'eviction-soft': ['evictionSoft', parseMap],
  'fail-swap-on': ['failSwapOn', parseBoolean],
  'kube-reserved': ['kubeReserved', parseMap],
  'max-pods': ['maxPods', Number],
  'pod-manifest-path': ['staticPodPath', String],
  'read-only-port': ['readOnlyPort', Number],
  'register-node': ['registerNode', parseBoolean],
  'resolv-conf': ['resolvConf', String],
  'rotate-certificates': ['rotateCertificates', parseBoolean],
  'rotate-server-certificates': ['serverTLSBootstrap', parseBoolean],
  'system-reserved': ['systemReserved', parseMap],
  'tls-cert-file': ['tlsCertFile', String],
};

function withField(parent: Json, [key, ...rest]: readonly string[], value: Json): Json {
  if (key === undefined) return value;
  const fields = isObject(parent) ? parent : {};
  return { ...fields, [key]: withField(fields[key], rest, value) };
}

/** A kubelet that is not running has only its file. Default values are not filled in. */
export function readEffectiveKubeletConfig(host: HostState): Json {
  const flags = parseArgvFlags(host.processes.kubelet ?? []);
  const path = flags.get('config') ?? '/var/lib/kubelet/config.yaml';
  getInputLog()?.add('files', { host: host.name, path });

  const parsed = tryOr(() => parseYaml(readFile(host, path) ?? ''), undefined);
  let config: Json = isObject(parsed) ? parsed : {};
  for (const [flag, value] of flags) {
    const [field, parse] = getOwn(fieldsByFlag, flag) ?? [];
    if (field && parse) config = withField(config, field.split('.'), parse(value));
  }
  return config;
}
