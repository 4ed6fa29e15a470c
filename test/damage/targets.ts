// Every file and ConfigMap that a component or tool reads, and how a user finds out whether the reader accepts it.

import { version } from '../versions.ts';
import type { DamageName, Format } from './damages.ts';
import * as samples from './samples.ts';

interface ConfigMapKey {
  namespace: string;
  name: string;
  key: string;
}

export interface Target {
  reader: string;
  /** A path on `host`, or a key of a ConfigMap. */
  source: string | ConfigMapKey;
  format: Format;
  /** Where the file is and where the commands run. The default is the control plane node. */
  host?: string;
  /** The contents of a file that a new cluster does not have, and the commands that put it to use. */
  sample?: string;
  setup?: string;
  /** Makes the reader load the file again. Until then, it is not affected by the damage. */
  restart?: string;
  /** Succeeds if the reader is working. */
  works: string;
  /** Prints the log in which the reader reports an error. The output of `works` counts as well. */
  log?: string;
  error: RegExp;
  /**
   * The damages that the reader must reject, and those that it must accept. The effect of the others depends on the
   * seed.
   */
  rejects: readonly DamageName[];
  accepts: readonly DamageName[];
  /** The API server is down while the reader is. */
  stopsApi?: boolean;
}

type Expectations = Pick<Target, 'format' | 'rejects' | 'accepts'>;

const strictYaml: Expectations = {
  format: 'yaml',
  rejects: ['tab', 'empty', 'wrong type', 'unknown field'],
  accepts: [],
};
const lenientYaml: Expectations = {
  format: 'yaml',
  rejects: ['tab', 'empty', 'wrong type'],
  accepts: ['unknown field'],
};
/** An empty file means that the defaults apply. */
const optionalYaml: Expectations = { format: 'yaml', rejects: ['tab', 'wrong type'], accepts: ['unknown field'] };
const json: Expectations = {
  format: 'json',
  rejects: ['empty', 'truncated', 'wrong type'],
  accepts: ['tab', 'unknown field'],
};
const pem: Expectations = { format: 'pem', rejects: ['empty', 'truncated', 'missing line'], accepts: [] };
const text: Expectations = { format: 'text', rejects: [], accepts: [] };

const pki = '/etc/kubernetes/pki';
const manifestOf = (component: string): string => `/etc/kubernetes/manifests/${component}.yaml`;
const isRunning = (container: string): string => `crictl ps -q --name '^${container}$' | grep -q .`;
const containerLog = (container: string): string => `cat /var/log/pods/*/${container}/*.log`;
const removeContainer = (container: string): string => `crictl rm -f $(crictl ps -aq --name '^${container}$')`;
const needsApi = (component: string): boolean => component === 'etcd' || component === 'kube-apiserver';

function controlPlaneFile(component: string, path: string, expectations: Expectations): Target {
  const error = component === 'etcd' ? /"level":"fatal"/ : /"command failed" err=/;
  return {
    reader: component,
    source: path,
    restart: removeContainer(component),
    works: isRunning(component),
    log: containerLog(component),
    error,
    stopsApi: needsApi(component),
    ...expectations,
  };
}

/** The file goes into the PKI directory, which is mounted into the API server. */
function apiServerConfig(flag: string, sample: string, expectations: Expectations, moreFlags = ''): Target {
  const path = `${pki}/${flag}`;
  const setup = `sed -i 's|^    - kube-apiserver$|&\\n    - --${flag}=${path}${moreFlags}|' ${manifestOf('kube-apiserver')}`;
  return { ...controlPlaneFile('kube-apiserver', path, expectations), sample, setup };
}

const pemFiles = (component: string, names: string): Target[] =>
  names.split(' ').map((name) => controlPlaneFile(component, `${pki}/${name}`, pem));

const controlPlane: Target[] = [
  apiServerConfig('encryption-provider-config', samples.encryptionConfig, strictYaml),
  apiServerConfig('audit-policy-file', samples.auditPolicy, lenientYaml, '\\n    - --audit-log-path=/tmp/audit.log'),
  apiServerConfig('admission-control-config-file', samples.admissionConfig, strictYaml),
  apiServerConfig('authentication-config', samples.authenticationConfig, strictYaml),
  apiServerConfig('token-auth-file', 'token1,jane,1001,"dev,ops"\n', {
    format: 'text',
    rejects: ['wrong type', 'unknown field'],
    accepts: ['empty'],
  }),
  ...pemFiles(
    'kube-apiserver',
    'apiserver.crt apiserver.key ca.crt sa.key sa.pub front-proxy-ca.crt front-proxy-client.crt front-proxy-client.key',
  ),
  ...pemFiles(
    'kube-apiserver',
    'apiserver-etcd-client.crt apiserver-etcd-client.key apiserver-kubelet-client.crt apiserver-kubelet-client.key',
  ),
  ...pemFiles('etcd', 'etcd/server.crt etcd/server.key etcd/peer.crt etcd/peer.key'),
  // Without a CA the API server starts, but it cannot complete a handshake with etcd.
  {
    ...controlPlaneFile('kube-apiserver', `${pki}/etcd/ca.crt`, pem),
    works: 'kubectl get --raw /readyz --request-timeout=5s',
    error: /authentication handshake failed/,
  },
  controlPlaneFile('kube-controller-manager', '/etc/kubernetes/controller-manager.conf', lenientYaml),
  ...pemFiles('kube-controller-manager', 'ca.crt ca.key sa.key front-proxy-ca.crt'),
  controlPlaneFile('kube-scheduler', '/etc/kubernetes/scheduler.conf', lenientYaml),
  {
    ...controlPlaneFile('kube-scheduler', '/etc/kubernetes/scheduler.yaml', strictYaml),
    sample: samples.schedulerConfig,
    setup: `sed -i '/[pP]ath: /s#/scheduler.conf##; s#FileOrCreate#Directory#; s#^    - kube-scheduler$#&\\n    - --config=/etc/kubernetes/scheduler.yaml#' ${manifestOf('kube-scheduler')}`,
  },
];

/** A truncated manifest can still be a valid Pod, whose container then fails. */
const staticPod = (container: string): Target => ({
  reader: 'kubelet',
  source: manifestOf(container),
  works: isRunning(container),
  log: `journalctl -u kubelet; ${containerLog(container)}`,
  error: /"Could not process manifest file"|"command failed"|"level":"fatal"|"Error syncing pod/,
  stopsApi: needsApi(container),
  ...lenientYaml,
});

const staticPods: Target[] = [
  ...['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map(staticPod),
  { ...staticPod('web'), host: 'node01', sample: samples.staticPod },
];

const unitFile = (unit: string, path: string, expectations: Expectations, error: RegExp): Target => ({
  reader: unit,
  source: path,
  host: 'node01',
  restart: `systemctl daemon-reload; systemctl restart ${unit}`,
  works: `systemctl is-active ${unit}`,
  log: `journalctl -u ${unit}; systemctl status ${unit}`,
  error,
  ...expectations,
});
const kubeletFile = (path: string, expectations: Expectations): Target =>
  unitFile('kubelet', path, expectations, /"command failed" err=/);
const systemdError = /"command failed" err=|Failed|bad-setting|masked/;

/** Succeeds if a new Pod on node01 gets a network. The kubelet's kubeconfig can read the Pods of its node. */
const newPodRuns = `cp /root/web.yaml /etc/kubernetes/manifests; sleep 20; ${isRunning('web')}; status=$?; rm /etc/kubernetes/manifests/web.yaml; exit $status`;
const podNetworkFile = (path: string, expectations: Expectations, error: RegExp): Target => ({
  reader: 'CNI',
  source: path,
  host: 'node01',
  setup: `cat > /root/web.yaml <<EOF\n${samples.staticPod}EOF`,
  works: newPodRuns,
  log: 'journalctl -u containerd -u kubelet',
  error,
  ...expectations,
});

const nodes: Target[] = [
  kubeletFile('/var/lib/kubelet/config.yaml', lenientYaml),
  kubeletFile('/etc/kubernetes/kubelet.conf', lenientYaml),
  kubeletFile(`${pki}/ca.crt`, pem),
  kubeletFile('/var/lib/kubelet/pki/kubelet-client-current.pem', { ...pem, rejects: ['empty'] }),
  kubeletFile('/var/lib/kubelet/kubeadm-flags.env', text),
  kubeletFile('/etc/default/kubelet', text),
  unitFile('kubelet', '/usr/lib/systemd/system/kubelet.service', text, systemdError),
  unitFile('kubelet', '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf', text, systemdError),
  unitFile(
    'containerd',
    '/etc/containerd/config.toml',
    { format: 'text', rejects: ['wrong type'], accepts: ['tab', 'empty', 'unknown field'] },
    /containerd: failed to/,
  ),
  podNetworkFile('/etc/cni/net.d/10-flannel.conflist', json, /cni config load failed/),
  podNetworkFile(
    '/run/flannel/subnet.env',
    { ...text, rejects: ['empty', 'wrong type'] },
    /plugin type=\\*"flannel\\*" failed/,
  ),
];

function addOn(
  container: string,
  source: ConfigMapKey,
  selector: string,
  expectations: Expectations,
  error: RegExp,
): Target {
  const pods = `-n ${source.namespace} -l ${selector}`;
  return {
    reader: container,
    source,
    restart: `kubectl delete pods ${pods} --wait=false`,
    works: `kubectl wait pods ${pods} --for=condition=Ready --timeout=1s`,
    log: `kubectl logs ${pods} -c ${container} --tail=-1`,
    error,
    ...expectations,
  };
}

const system = (name: string, key: string): ConfigMapKey => ({ namespace: 'kube-system', name, key });
const flannel = (key: string): ConfigMapKey => ({ namespace: 'kube-flannel', name: 'kube-flannel-cfg', key });

const addOns: Target[] = [
  addOn('kube-proxy', system('kube-proxy', 'config.conf'), 'k8s-app=kube-proxy', lenientYaml, /"command failed" err=/),
  addOn(
    'kube-proxy',
    system('kube-proxy', 'kubeconfig.conf'),
    'k8s-app=kube-proxy',
    lenientYaml,
    /"command failed" err=/,
  ),
  addOn(
    'coredns',
    system('coredns', 'Corefile'),
    'k8s-app=kube-dns',
    { format: 'text', rejects: ['wrong type'], accepts: ['tab'] },
    /./,
  ),
  addOn(
    'kube-flannel',
    flannel('net-conf.json'),
    'app=flannel',
    { ...json, rejects: ['empty', 'truncated'] },
    /Failed to create SubnetManager|Error fetching backend|Error registering network/,
  ),
  {
    ...addOn('kube-flannel', flannel('cni-conf.json'), 'app=flannel', json, /cni config load failed/),
    works: 'kubectl wait node controlplane --for=condition=Ready --timeout=1s',
    log: 'journalctl -u containerd',
  },
  addOn(
    'local-path-provisioner',
    { namespace: 'local-path-storage', name: 'local-path-config', key: 'config.json' },
    'app=local-path-provisioner',
    json,
    /level=fatal/,
  ),
];

const tool = (
  command: string,
  source: Target['source'],
  expectations: Expectations,
  more: Partial<Target> = {},
): Target => ({
  reader: command,
  source,
  works: command,
  error: /^error|^Error|level=fatal|^FATA|^E: /m,
  ...expectations,
  ...more,
});

const configFile = '/root/kubeadm.yaml';
const adminConf = '/etc/kubernetes/admin.conf';
const upgradePlan = `kubeadm upgrade plan v${version}`;
const etcdHealth = `etcdctl --cacert ${pki}/etcd/ca.crt --cert ${pki}/etcd/healthcheck-client.crt --key ${pki}/etcd/healthcheck-client.key endpoint health`;
const joinDryRun =
  '$(kubeadm token create --print-join-command) --dry-run --ignore-preflight-errors=all --node-name=new';

const tools: Target[] = [
  tool(
    `kubeadm config validate --config ${configFile}`,
    configFile,
    { ...strictYaml, rejects: ['tab', 'wrong type', 'unknown field'] },
    { sample: samples.clusterConfiguration },
  ),
  tool(`kubeadm init --dry-run --ignore-preflight-errors=all --config ${configFile}`, configFile, lenientYaml, {
    sample: samples.clusterConfiguration,
  }),
  tool(`kubeadm join phase preflight --ignore-preflight-errors=all --config ${configFile}`, configFile, lenientYaml, {
    sample: samples.joinConfiguration,
    setup: 'kubeadm token create abcdef.0123456789abcdef',
  }),
  tool(`kubeadm upgrade plan --config ${configFile}`, configFile, lenientYaml, {
    sample: samples.upgradeConfiguration,
  }),
  tool(`kubeadm upgrade apply --dry-run --config ${configFile}`, configFile, lenientYaml, {
    sample: samples.upgradeConfiguration,
  }),
  tool(
    'kubeadm init phase etcd local --dry-run --patches /srv',
    '/srv/etcd.yaml',
    { ...optionalYaml, rejects: ['tab'] },
    { sample: 'metadata:\n  labels:\n    team: platform\n' },
  ),
  tool(upgradePlan, system('kubeadm-config', 'ClusterConfiguration'), optionalYaml),
  tool('kubeadm upgrade node --dry-run', system('kubelet-config', 'kubelet'), optionalYaml),
  tool(upgradePlan, system('kube-proxy', 'config.conf'), optionalYaml),
  tool(upgradePlan, '/var/lib/kubelet/instance-config.yaml', { ...optionalYaml, rejects: ['wrong type'] }),
  tool(upgradePlan, adminConf, lenientYaml),
  tool(joinDryRun, { namespace: 'kube-public', name: 'cluster-info', key: 'kubeconfig' }, lenientYaml),
  tool('kubeadm certs check-expiration', '/etc/kubernetes/super-admin.conf', lenientYaml),
  tool('kubeadm certs check-expiration', `${pki}/front-proxy-ca.crt`, pem),
  tool('kubeadm certs renew front-proxy-client', `${pki}/front-proxy-ca.key`, pem),
  tool('kubeadm certs renew etcd-healthcheck-client', `${pki}/etcd/ca.key`, pem),
  tool(
    `kubectl --kubeconfig ${adminConf} get nodes`,
    adminConf,
    { ...lenientYaml, rejects: ['tab', 'empty'] },
    { error: /error: |refused|^Unable to connect|^Error in configuration/m },
  ),
  tool(etcdHealth, `${pki}/etcd/healthcheck-client.crt`, pem),
  tool(etcdHealth, `${pki}/etcd/healthcheck-client.key`, pem),
  tool('crictl ps', '/etc/crictl.yaml', { format: 'yaml', rejects: [], accepts: ['empty'] }),
  tool('apt-get update', '/etc/apt/sources.list.d/kubernetes.list', text),
  tool('getent hosts localhost; kubectl get nodes', '/etc/hosts', text),
];

export const targets: readonly Target[] = [...controlPlane, ...staticPods, ...nodes, ...addOns, ...tools];
