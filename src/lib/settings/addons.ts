// The settings of the add-ons that the cluster profiles install.
import { anyValue, diagnosticFlags, type SettingsDeclaration } from './declaration.ts';

export const addonSettings = {
  coredns: {
    simulated: ['--conf'],
    partial: [],
    unobservable: [],
    accepted: ['--pidfile', '--quiet'],
    supportedValues: {},
  },
  flanneld: {
    simulated: ['--healthz-port', '--iface', '--net-config-path', 'Backend.Type', 'Network'],
    partial: [],
    unobservable: ['--iptables-resync'],
    accepted: ['--v', '--vmodule', 'EnableNFTables'],
    supportedValues: {
      '--ip-masq': 'true',
      '--kube-subnet-mgr': 'true',
      'Backend.Type': /^vxlan$/i,
      EnableIPv4: 'true',
    },
    assumed: ['--ip-masq', '--kube-subnet-mgr'],
  },
  'ingress-nginx': {
    simulated: [
      '--configmap',
      '--controller-class',
      '--default-backend-service',
      '--ingress-class',
      '--ingress-class-by-name',
      '--publish-service',
      '--publish-status-address',
      '--watch-ingress-without-class',
    ],
    partial: [],
    unobservable: ['--election-id', '--sync-period', '--sync-rate-limit'],
    accepted: [...diagnosticFlags, '--enable-metrics'],
    supportedValues: {
      '--validating-webhook': ':8443',
      '--validating-webhook-certificate': '/usr/local/certificates/cert',
      '--validating-webhook-key': '/usr/local/certificates/key',
    },
  },
  'local-path-provisioner': {
    simulated: ['--config'],
    partial: [],
    unobservable: ['--worker-threads'],
    supportedValues: { '--d': anyValue, '--debug': anyValue },
  },
  'metrics-server': {
    simulated: ['--cert-dir', '--kubelet-insecure-tls', '--secure-port'],
    partial: ['--metric-resolution'],
    unobservable: ['--kubelet-use-node-status-port'],
    accepted: diagnosticFlags,
    supportedValues: { '--kubelet-preferred-address-types': /^InternalIP\b/, '--metric-resolution': '15s' },
    assumed: ['--kubelet-preferred-address-types'],
  },
  'nginx-gateway': {
    simulated: [
      '--agent-tls-secret',
      '--gateway-ctlr-name',
      '--gatewayclass',
      '--health-port',
      '--metrics-port',
      '--service',
    ],
    partial: ['--leader-election-lock-name'],
    unobservable: ['--product-telemetry-disable'],
    supportedValues: { '--config': anyValue, '--leader-election-lock-name': anyValue },
  },
} as const satisfies Record<string, SettingsDeclaration>;

export type AddonProgram = keyof typeof addonSettings;
