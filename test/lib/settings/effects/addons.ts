// The effects of the simulated settings of the add-ons.
import type { AddonProgram } from '#lib/settings/addons.ts';
import type { EffectRow, EffectRows } from './row.ts';

const logOf = (namespace: string, workload: string): string => `kubectl -n ${namespace} logs ${workload}`;
const flannelLog = logOf('kube-flannel', 'ds/kube-flannel-ds');
const metricsLog = logOf('kube-system', 'deploy/metrics-server');

const flanneld: EffectRows<'flanneld'> = {
  '--healthz-port': { value: 9091, probe: 'curl -s 127.0.0.1:9091/healthz', shows: 'OK' },
  '--iface': { value: 'eth1', probe: flannelLog, shows: 'Failed to find interface to use' },
  '--net-config-path': { value: '/none', probe: flannelLog, shows: 'failed to read net conf: open /none' },
  'Backend.Type': {
    value: { Backend: { Type: 'vxlann' } },
    probe: flannelLog,
    shows: 'Error fetching backend: unknown backend type: vxlann',
  },
  Network: { value: { Network: '10.50.0.0/16' }, probe: flannelLog, shows: `net config doesn't contain` },
};

const web = 'kubectl create deploy web --image=nginx --port=80; kubectl expose deploy web';
const ingress = (options: string): string =>
  `${web}; kubectl create ingress web --rule='web.test/*=web:80' ${options}; sleep 30`;
const controllerAddress = `$(kubectl -n ingress-nginx get pod -l app.kubernetes.io/component=controller -o jsonpath='{.items[0].status.podIP}')`;
const request = `curl -s -H 'Host: web.test' ${controllerAddress}`;
const served = { probe: request, shows: 'Welcome to nginx' };
const otherClass =
  'echo "{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: other}, spec: {controller: example.com/other}}" | kubectl create -f -';
const withoutDefaultClass = 'kubectl annotate ingressclass edge ingressclass.kubernetes.io/is-default-class-';

const ingressNginx: EffectRows<'ingress-nginx'> = {
  '--configmap': {
    value: 'default/own',
    setup: `${ingress('--class=edge')}; kubectl create configmap own --from-literal=force-ssl-redirect=true`,
    probe: request,
    shows: '308',
  },
  '--controller-class': { value: 'example.com/other', setup: `${otherClass}; ${ingress('--class=other')}`, ...served },
  '--default-backend-service': { value: 'default/web', setup: `${web}; sleep 30`, ...served },
  '--ingress-class': {
    value: 'other',
    setup: `${withoutDefaultClass}; ${ingress('--annotation=kubernetes.io/ingress.class=other')}`,
    ...served,
  },
  '--ingress-class-by-name': {
    value: true,
    flags: { '--ingress-class': 'other' },
    setup: `${otherClass}; ${ingress('--class=other')}`,
    ...served,
  },
  '--publish-service': {
    value: 'default/kubernetes',
    setup: ingress('--class=edge'),
    probe: 'sleep 60; kubectl get ingress',
    shows: '10.96.0.1 ',
  },
  '--publish-status-address': {
    value: '192.0.2.7',
    flags: { '--publish-service': null },
    setup: ingress('--class=edge'),
    probe: 'sleep 60; kubectl get ingress',
    shows: '192.0.2.7',
  },
  '--watch-ingress-without-class': { value: true, setup: `${withoutDefaultClass}; ${ingress('')}`, ...served },
};

const gateway = `echo "{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: g$N}, spec: {gatewayClassName: edge, listeners: [{name: http, port: 80, protocol: HTTP}]}}" | kubectl create -f -; sleep 30`;
const ignoresGateway = { probe: `${gateway}; kubectl get deploy g$N-edge`, shows: 'NotFound' };
const gatewayLog = logOf('nginx-gateway', 'deploy/nginx-gateway');

const nginxGateway: EffectRows<'nginx-gateway'> = {
  '--agent-tls-secret': {
    value: 'none',
    probe: `${gateway}; kubectl get secret g$N-edge-agent-tls -o jsonpath='{.data}' | wc -c`,
    shows: /^\d{1,3}$/m,
  },
  '--gateway-ctlr-name': { value: 'gateway.nginx.org/other', ...ignoresGateway },
  '--gatewayclass': { value: 'other', ...ignoresGateway },
  '--health-port': { value: 8082, probe: 'kubectl -n nginx-gateway get deploy nginx-gateway', shows: '0/1' },
  '--metrics-port': { value: 9114, probe: gatewayLog, shows: ':9114' },
  '--service': { value: 'other', probe: `${gateway}; kubectl get configmap -o yaml`, shows: 'other.nginx-gateway.svc' },
};

const metricsServer: EffectRows<'metrics-server'> = {
  '--cert-dir': { value: '/certs', probe: metricsLog, shows: 'mkdir /certs: read-only file system' },
  '--kubelet-insecure-tls': { value: false, probe: metricsLog, shows: 'failed to verify certificate' },
  '--secure-port': { value: 4443, probe: 'kubectl top nodes', shows: 'Metrics API not available' },
};

export const addonEffects: [AddonProgram, Record<string, EffectRow>][] = [
  [
    'coredns',
    {
      '--conf': {
        value: '/none',
        setup: `kubectl -n kube-system patch deploy coredns --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args","value":["--conf=/etc/coredns/Corefile"]}]'; sleep 30`,
        probe: logOf('kube-system', 'deploy/coredns'),
        shows: 'open /none',
      },
    },
  ],
  ['flanneld', flanneld],
  ['ingress-nginx', ingressNginx],
  [
    'local-path-provisioner',
    {
      '--config': {
        value: '/none',
        probe: logOf('local-path-storage', 'deploy/local-path-provisioner'),
        shows: 'fail to load config file /none',
      },
    },
  ],
  ['metrics-server', metricsServer],
  ['nginx-gateway', nginxGateway],
];
