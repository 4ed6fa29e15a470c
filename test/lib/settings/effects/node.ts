// The effects of the simulated settings of the kubelet, kube-proxy and containerd.
import type { Json } from '#lib/json.ts';
import { nestValue } from '../configure.ts';
import { type EffectRow, type EffectRows, pki, podEvents, runPod } from './row.ts';

type Probe = Omit<EffectRow, 'value'>;

/** The rows for a setting that is both a flag and a field. */
const flagAndField = (
  [flag, flagValue]: [string, Json],
  [field, fieldValue]: [string, Json],
  probe: Probe,
): Record<string, EffectRow> => ({
  [flag]: { value: flagValue, ...probe },
  [field]: { value: nestValue(field, fieldValue), ...probe },
});

const journal = 'ssh node01 journalctl -u kubelet --since=-1m';
const node = 'kubectl get node node01 -o yaml';
const podLog = `${runPod()}; kubectl logs p$N`;
const resolver = `${runPod()}; kubectl exec p$N -- cat /etc/resolv.conf`;
const register = 'kubectl delete node node01; ssh node01 systemctl restart kubelet; sleep 20';
const nodeLogs = (query: string): string => `kubectl get --raw '/api/v1/nodes/node01/proxy/logs/${query}'`;
const fillDisk = `ssh node01 fallocate -l 240G /big; sleep 30; ssh node01 rm /big; sleep 60; ${node}`;

const unsafeSysctl = { nodeName: 'node01', securityContext: { sysctls: [{ name: 'kernel.msgmax', value: '9000' }] } };
const staticPod = `kubectl run web --image=nginx --dry-run=client -o yaml | ssh node01 'mkdir /srv/pods; cat > /srv/pods/web.yaml'`;
const servingPair = `ssh node01 "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=custom -keyout /srv/k -out /srv/c"`;

export const kubeletEffects: Record<string, EffectRow> = {
  ...flagAndField(['--address', '127.0.0.1'], ['address', '127.0.0.1'], { probe: podLog, shows: 'refused' }),
  ...flagAndField(['--allowed-unsafe-sysctls', 'kernel.msg*'], ['allowedUnsafeSysctls', ['kernel.msg*']], {
    probe: `${runPod(unsafeSysctl)}; kubectl get pod p$N`,
    shows: 'Running',
  }),
  ...flagAndField(['--authorization-mode', 'AlwaysAllow'], ['authorization.mode', 'AlwaysAllow'], {
    setup: 'kubectl delete clusterrolebinding kubeadm:apiserver-kubelet-client',
    probe: `${runPod()}; kubectl exec p$N -- echo allowed`,
    shows: /^allowed/m,
  }),
  '--bootstrap-kubeconfig': {
    value: '/srv/bootstrap.conf',
    setup: 'ssh node01 "rm /etc/kubernetes/kubelet.conf; systemctl restart kubelet"',
    probe: journal,
    shows: '/srv/bootstrap.conf: no such file',
  },
  ...flagAndField(['--client-ca-file', '/srv/ca.crt'], ['authentication.x509.clientCAFile', '/srv/ca.crt'], {
    setup: `scp ${pki}/etcd/ca.crt node01:/srv/ca.crt`,
    probe: podLog,
    shows: 'provide credentials',
  }),
  ...flagAndField(['--cluster-dns', '10.96.0.53'], ['clusterDNS', ['10.96.0.53']], {
    probe: resolver,
    shows: 'nameserver 10.96.0.53',
  }),
  ...flagAndField(['--cluster-domain', 'lab.test'], ['clusterDomain', 'lab.test'], {
    probe: resolver,
    shows: 'svc.lab.test',
  }),
  ...flagAndField(['--v', '1'], ['logging.verbosity', 1], {
    probe: `${runPod({ nodeName: 'node01', containers: [{ name: 'web', image: 'nginx', readinessProbe: { tcpSocket: { port: 81 } } }] })}; ${journal}`,
    shows: '"Probe failed"',
  }),
  '--config': { value: '/missing.yaml', probe: journal, shows: 'failed to load kubelet config file' },
  ...flagAndField(['--container-runtime-endpoint', 'unix:///none'], ['containerRuntimeEndpoint', 'unix:///none'], {
    probe: journal,
    shows: 'dial unix /none',
  }),
  enableSystemLogHandler: { value: { enableSystemLogHandler: false }, probe: nodeLogs(''), shows: 'Error from server' },
  enableSystemLogQuery: {
    value: { enableSystemLogQuery: true },
    probe: nodeLogs('?query=kubelet'),
    shows: 'Started kubelet',
  },
  ...flagAndField(['--eviction-hard', 'memory.available<99.9%'], ['evictionHard', { 'memory.available': '99.9%' }], {
    probe: node,
    shows: 'KubeletHasInsufficientMemory',
  }),
  ...flagAndField(['--eviction-pressure-transition-period', '10s'], ['evictionPressureTransitionPeriod', '10s'], {
    probe: fillDisk,
    shows: 'KubeletHasNoDiskPressure',
  }),
  ...flagAndField(['--fail-swap-on', false], ['failSwapOn', false], {
    setup:
      'ssh node01 "fallocate -l 1G /swap; chmod 600 /swap; mkswap /swap; swapon /swap; systemctl restart kubelet"; sleep 60',
    probe: 'kubectl get node node01',
    shows: ' Ready',
  }),
  '--hostname-override': { value: 'worker1', probe: `${journal}; kubectl get nodes`, shows: 'worker1' },
  ...flagAndField(['--kube-reserved', 'cpu=300m'], ['kubeReserved', { cpu: '300m' }], { probe: node, shows: '1700m' }),
  '--kubeconfig': { value: '/missing.conf', probe: journal, shows: 'unable to load bootstrap kubeconfig' },
  ...flagAndField(['--max-pods', 17], ['maxPods', 17], { probe: node, shows: 'pods: "17"' }),
  '--node-labels': { value: 'disk=ssd', probe: `${register}; ${node}`, shows: 'disk: ssd' },
  ...flagAndField(['--pod-manifest-path', '/srv/pods'], ['staticPodPath', '/srv/pods'], {
    setup: staticPod,
    probe: 'kubectl get pods',
    shows: 'web-node01',
  }),
  ...flagAndField(['--register-node', false], ['registerNode', false], {
    probe: `${register}; ${node}`,
    shows: 'NotFound',
  }),
  ...flagAndField(
    ['--register-with-taints', 'gpu=yes:NoSchedule'],
    ['registerWithTaints', [{ key: 'gpu', effect: 'NoSchedule' }]],
    { probe: `${register}; ${node}`, shows: 'key: gpu' },
  ),
  ...flagAndField(['--resolv-conf', '/srv/resolv.conf'], ['resolvConf', '/srv/resolv.conf'], {
    setup: 'ssh node01 "echo nameserver 192.0.2.53 > /srv/resolv.conf"',
    probe: `${runPod({ nodeName: 'node01', dnsPolicy: 'Default' })}; kubectl exec p$N -- cat /etc/resolv.conf`,
    shows: '192.0.2.53',
  }),
  ...flagAndField(['--rotate-server-certificates', true], ['serverTLSBootstrap', true], {
    probe: 'kubectl get csr',
    shows: 'kubelet-serving',
  }),
  ...flagAndField(['--system-reserved', 'cpu=300m'], ['systemReserved', { cpu: '300m' }], {
    probe: node,
    shows: '1700m',
  }),
  ...flagAndField(['--tls-cert-file', '/srv/c'], ['tlsCertFile', '/srv/c'], {
    setup: servingPair,
    probe: 'openssl s_client -connect node01:10250 < /dev/null',
    shows: /CN ?= ?custom/,
  }),
};

export const kubeProxyEffects: EffectRows<'kube-proxy'> = {
  '--config': {
    value: '/missing.conf',
    probe: 'kubectl -n kube-system get pods -l k8s-app=kube-proxy',
    shows: /CrashLoopBackOff|Error/,
  },
  'clientConnection.kubeconfig': {
    value: { clientConnection: { kubeconfig: '/var/lib/kube-proxy/other.conf' } },
    setup: `kubectl -n kube-system get cm kube-proxy -o json | jq '.data["other.conf"] = (.data["kubeconfig.conf"] | sub(":6443"; ":6444"))' | kubectl replace -f -`,
    probe: 'kubectl -n kube-system logs ds/kube-proxy',
    shows: ':6444: connect: connection refused',
  },
  clusterCIDR: { value: { clusterCIDR: '10.50.0.0/16' }, probe: 'iptables-save -t nat', shows: '! -s 10.50.0.0/16' },
  mode: { value: { mode: 'nftables' }, probe: 'iptables-save -t nat | grep -c KUBE-SVC', shows: /^0/ },
};

const runtimePlugin = 'plugins."io.containerd.cri.v1.runtime".containerd.runtimes';
const missingSandbox = { probe: `${runPod()}; ${podEvents}`, shows: 'pause:none' };

export const containerdEffects: EffectRows<'containerd'> = {
  $HTTPS_PROXY: { value: 'http://127.0.0.1:3128', probe: `${runPod()}; ${podEvents}`, shows: 'proxyconnect' },
  $NO_PROXY: {
    value: '.docker.io',
    flags: { $HTTPS_PROXY: 'http://127.0.0.1:3128' },
    probe: `${runPod()}; kubectl get pod p$N`,
    shows: 'Running',
  },
  disabled_plugins: { value: 'disabled_plugins = ["cri"]', probe: 'ssh node01 crictl ps', shows: 'unknown service' },
  'plugins.cri.containerd.runtimes.options.SystemdCgroup': {
    value: `version = 3\n[${runtimePlugin}.runc.options]\nSystemdCgroup = false`,
    probe: 'ssh node01 crictl info',
    shows: '"SystemdCgroup": false',
  },
  'plugins.cri.containerd.runtimes.runtime_type': {
    value: `version = 3\n[${runtimePlugin}.other]\nruntime_type = "io.containerd.runc.v2"`,
    setup:
      'echo "{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: other}, handler: other}" | kubectl create -f -',
    probe: `${runPod({ nodeName: 'node01', runtimeClassName: 'other' })}; kubectl get pod p$N`,
    shows: 'Running',
  },
  'plugins.cri.pinned_images.sandbox': {
    value: 'version = 3\n[plugins."io.containerd.cri.v1.images".pinned_images]\nsandbox = "registry.k8s.io/pause:none"',
    ...missingSandbox,
  },
  'plugins.cri.sandbox_image': {
    value: 'version = 2\n[plugins."io.containerd.grpc.v1.cri"]\nsandbox_image = "registry.k8s.io/pause:none"',
    ...missingSandbox,
  },
  version: {
    value: 'version = 2\ndisabled_plugins = ["cri"]',
    probe: 'ssh node01 journalctl -u containerd',
    shows: 'invalid disabled plugin URI',
  },
};
