// The effects of the simulated settings of kube-controller-manager and kube-scheduler.
import { schedulerDirectory } from '../configure.ts';
import { componentLog, type EffectRow, type EffectRows, pki, podEvents, runPod } from './row.ts';

/** `countWork` prints how many of 40 Pods the program has handled at once. */
function listSharedEffects(program: string, countWork: string) {
  const lease = `kubectl -n kube-system get lease ${program} -o yaml`;
  const renewals = `for i in 1 2 3 4; do ${lease} | grep renewTime; sleep 2; done | uniq | wc -l`;
  const burst = `kubectl create deployment d$N --image=nginx --replicas=40; sleep 1; ${countWork}; kubectl delete deployment d$N`;
  const stopApiServer = `C=$(crictl ps -q --name ${program}); mv /etc/kubernetes/manifests/kube-apiserver.yaml .; sleep 9; crictl logs $C 2>&1 | grep -ci 'leaderelection lost'; mv kube-apiserver.yaml /etc/kubernetes/manifests; sleep 90`;
  return {
    '--bind-address': {
      value: '0.0.0.0',
      probe: `curl -sk https://172.30.1.2:${program === 'kube-scheduler' ? 10259 : 10257}/healthz`,
      shows: 'ok',
    },
    '--kube-api-burst': { value: 2, flags: { '--kube-api-qps': '1' }, probe: burst, shows: /^\d$/m },
    '--kube-api-qps': { value: 1, flags: { '--kube-api-burst': '2' }, probe: burst, shows: /^\d$/m },
    '--kubeconfig': { value: '/missing.conf', probe: componentLog(program), shows: '/missing.conf: no such file' },
    '--leader-elect': { value: false, probe: renewals, shows: /^1\n/ },
    '--leader-elect-lease-duration': { value: '40s', probe: lease, shows: 'leaseDurationSeconds: 40' },
    '--leader-elect-renew-deadline': { value: '3s', probe: stopApiServer, shows: /^1\n/ },
    '--leader-elect-resource-name': { value: 'other', probe: 'kubectl get leases -n kube-system', shows: /^other /m },
    '--leader-elect-resource-namespace': {
      value: 'default',
      probe: componentLog(program),
      shows: `lock="default/${program}"`,
    },
    '--leader-elect-retry-period': { value: '8s', probe: renewals, shows: /^[12]\n/ },
    '--secure-port': { value: 10300, probe: 'curl -sk https://127.0.0.1:10300/healthz', shows: 'ok' },
  } satisfies Record<string, EffectRow>;
}

/** Prints the issuer and the expiry of a certificate that a signer issues. */
const issueCertificate = (signer: string, subject: string, usage: string, extension = ''): string =>
  `openssl req -new -newkey rsa:2048 -nodes -keyout k -subj ${subject} ${extension} -out r 2> /dev/null; ` +
  `echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: c$N}, spec: {signerName: kubernetes.io/${signer}, usages: [digital signature, ${usage} auth], request: $(base64 -w0 r)}}" | kubectl create -f -; ` +
  `kubectl certificate approve c$N; sleep 5; kubectl get csr c$N -o jsonpath='{.status.certificate}' | base64 -d > c; openssl x509 -in c -noout -issuer -checkend 7200`;

const node = '/O=system:nodes/CN=system:node:n';
const clientCertificate = issueCertificate('kube-apiserver-client', '/CN=ann', 'client');

/** The rows for a signer's own CA. Each flag is tested with the other one already set. */
function listSignerEffects(name: string, probe: string): [EffectRow, EffectRow] {
  const certificate = `${pki}/front-proxy-ca.crt`;
  const key = `${pki}/front-proxy-ca.key`;
  const shows = /issuer=CN ?= ?front-proxy-ca/;
  const issued = (value: string, flag: string, other: string): EffectRow => ({
    value,
    flags: {
      '--cluster-signing-cert-file': null,
      '--cluster-signing-key-file': null,
      [`--cluster-signing-${name}-${flag}-file`]: other,
    },
    probe: `${probe}; openssl verify -CAfile ${certificate} c`,
    shows: new RegExp(`${shows.source}[^]*c: OK`),
  });
  return [issued(certificate, 'key', key), issued(key, 'cert', certificate)];
}

const [clientCa, clientKey] = listSignerEffects('kube-apiserver-client', clientCertificate);
const [kubeletCa, kubeletKey] = listSignerEffects(
  'kubelet-client',
  issueCertificate('kube-apiserver-client-kubelet', node, 'client'),
);
const [servingCa, servingKey] = listSignerEffects(
  'kubelet-serving',
  issueCertificate('kubelet-serving', node, 'server', '-addext subjectAltName=DNS:n'),
);

const newNodeRange = `echo "{apiVersion: v1, kind: Node, metadata: {name: n$N}}" | kubectl create -f -; sleep 1; kubectl get node n$N -o jsonpath='[{.spec.podCIDRs}]'`;
const keyMismatch = { probe: componentLog('kube-controller-manager'), shows: 'private key does not match public key' };

export const kubeControllerManagerEffects: EffectRows<'kube-controller-manager'> = {
  ...listSharedEffects('kube-controller-manager', 'kubectl get pods -l app=d$N -o name | wc -l'),
  '--allocate-node-cidrs': { value: false, probe: newNodeRange, shows: '[]' },
  '--root-ca-file': {
    value: `${pki}/etcd/ca.crt`,
    probe: `kubectl get cm kube-root-ca.crt -o jsonpath='{.data.ca\\.crt}' | openssl x509 -noout -subject`,
    shows: 'etcd-ca',
  },
  '--cluster-cidr': { value: '10.50.0.0/16', probe: newNodeRange, shows: '10.50.0.0/24' },
  '--cluster-signing-cert-file': { value: `${pki}/front-proxy-ca.crt`, ...keyMismatch },
  '--cluster-signing-duration': { value: '1h', probe: clientCertificate, shows: 'Certificate will expire' },
  '--cluster-signing-key-file': { value: `${pki}/front-proxy-ca.key`, ...keyMismatch },
  '--cluster-signing-kube-apiserver-client-cert-file': clientCa,
  '--cluster-signing-kube-apiserver-client-key-file': clientKey,
  '--cluster-signing-kubelet-client-cert-file': kubeletCa,
  '--cluster-signing-kubelet-client-key-file': kubeletKey,
  '--cluster-signing-kubelet-serving-cert-file': servingCa,
  '--cluster-signing-kubelet-serving-key-file': servingKey,
  '--controllers': {
    value: '*,-deployment',
    probe: 'kubectl create deployment d$N --image=nginx; kubectl get replicasets -l app=d$N',
    shows: 'No resources found',
  },
  '--node-cidr-mask-size': { value: 26, probe: newNodeRange, shows: '/26' },
  '--node-cidr-mask-size-ipv4': { value: 26, probe: newNodeRange, shows: '/26' },
  '--node-cidr-mask-size-ipv6': {
    value: 60,
    flags: { '--cluster-cidr': '10.244.0.0/16,fd00::/56' },
    probe: newNodeRange,
    shows: '/60',
  },
  '--node-monitor-grace-period': {
    value: '5m',
    probe: 'ssh node01 systemctl stop kubelet; sleep 90; kubectl get node node01; ssh node01 systemctl start kubelet',
    shows: ' Ready',
  },
  '--service-account-private-key-file': {
    value: `${pki}/front-proxy-client.key`,
    probe: `echo "{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token, metadata: {name: t$N, annotations: {kubernetes.io/service-account.name: default}}}" | kubectl create -f -; sleep 1; curl -sk -H "Authorization: Bearer $(kubectl get secret t$N -o jsonpath='{.data.token}' | base64 -d)" https://127.0.0.1:6443/api`,
    shows: 'Unauthorized',
  },
  '--terminated-pod-gc-threshold': {
    value: 1,
    probe:
      'for p in a b; do kubectl run $p$N --image=busybox --restart=Never; done; sleep 60; kubectl get pods -o name | wc -l',
    shows: /^1$/m,
  },
};

const withPlugins = (plugins: object): object => ({ profiles: [{ plugins }] });
const selectsNoNode = `${runPod({ nodeSelector: { disk: 'none' } })}; ${podEvents}`;
const onlyNodeAffinity = { disabled: [{ name: '*' }], enabled: [{ name: 'NodeAffinity' }] };
const selectsControlPlane = `${runPod({ nodeSelector: { 'kubernetes.io/hostname': 'controlplane' } })}; ${podEvents}`;

/** node02 is preferred, but has a taint that TaintToleration's higher weight avoids. */
const prefersTaintedNode = {
  setup: 'kubectl taint node node02 soft=true:PreferNoSchedule',
  probe: `${runPod({
    affinity: {
      nodeAffinity: {
        preferredDuringSchedulingIgnoredDuringExecution: [
          { weight: 1, preference: { matchFields: [{ key: 'metadata.name', operator: 'In', values: ['node02'] }] } },
        ],
      },
    },
  })}; ${podEvents}`,
  shows: 'to node02',
};

export const kubeSchedulerEffects: EffectRows<'kube-scheduler'> = {
  ...listSharedEffects('kube-scheduler', 'kubectl get pods -l app=d$N -o wide | grep -c node0'),
  '--config': {
    value: `${schedulerDirectory}/missing.yaml`,
    probe: componentLog('kube-scheduler'),
    shows: 'missing.yaml: no such file',
  },
  'clientConnection.kubeconfig': {
    value: { clientConnection: { kubeconfig: null } },
    probe: componentLog('kube-scheduler'),
    shows: 'no configuration has been provided',
  },
  'leaderElection.leaderElect': {
    value: { leaderElection: { leaderElect: false } },
    flags: { '--leader-elect': null },
    probe: `${componentLog('kube-scheduler')} | grep -c lease`,
    shows: /^0/,
  },
  'leaderElection.resourceName': {
    value: { leaderElection: { resourceName: 'other' } },
    probe: componentLog('kube-scheduler'),
    shows: 'lock="kube-system/other"',
  },
  'leaderElection.resourceNamespace': {
    value: { leaderElection: { resourceNamespace: 'default' } },
    probe: componentLog('kube-scheduler'),
    shows: 'lock="default/kube-scheduler"',
  },
  'profiles.plugins.filter.disabled.name': {
    value: withPlugins({ filter: { disabled: [{ name: 'NodeAffinity' }] } }),
    probe: selectsNoNode,
    shows: 'Successfully assigned',
  },
  'profiles.plugins.filter.enabled.name': {
    value: withPlugins({ filter: onlyNodeAffinity }),
    probe: selectsControlPlane,
    shows: 'to controlplane',
  },
  'profiles.plugins.multiPoint.disabled.name': {
    value: withPlugins({ multiPoint: { disabled: [{ name: 'NodeAffinity' }] } }),
    probe: selectsNoNode,
    shows: 'Successfully assigned',
  },
  'profiles.plugins.multiPoint.enabled.name': {
    value: withPlugins({
      multiPoint: {
        ...onlyNodeAffinity,
        enabled: ['PrioritySort', 'NodeAffinity', 'DefaultBinder'].map((name) => ({ name })),
      },
    }),
    probe: selectsControlPlane,
    shows: 'to controlplane',
  },
  'profiles.plugins.score.disabled.name': {
    value: withPlugins({ score: { disabled: [{ name: 'TaintToleration' }] } }),
    ...prefersTaintedNode,
  },
  'profiles.plugins.score.enabled.name': { value: withPlugins({ score: onlyNodeAffinity }), ...prefersTaintedNode },
  'profiles.plugins.score.enabled.weight': {
    value: withPlugins({ score: { enabled: [{ name: 'NodeAffinity', weight: 50 }] } }),
    ...prefersTaintedNode,
  },
  'profiles.schedulerName': {
    value: { profiles: [{ schedulerName: 'other' }] },
    probe: `${runPod({ schedulerName: 'other' })}; ${podEvents}`,
    shows: 'Successfully assigned',
  },
};
