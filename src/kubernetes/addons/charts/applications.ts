// Helm charts for monitoring, and for the applications in Helm's documentation and in exercises.
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { buildSchemalessCrds } from '../definitions.ts';
import { rule } from '../objects.ts';
import { autoscaler, secret } from './extras.ts';
import type { ChartSource } from './source.ts';

const nodeExporter = {
  name: 'node-exporter',
  at: 'nodeExporter',
  kind: 'DaemonSet',
  image: 'quay.io/prometheus/node-exporter',
  tag: 'v1.10.2',
  port: 9100,
  enabled: true,
} as const;

export const prometheus: ChartSource = {
  name: 'prometheus',
  description: 'Prometheus is a monitoring system and time series database.',
  keywords: ['monitoring', 'prometheus'],
  limit: formatLimitNotice('monitoring with Prometheus', 'The Pods run, but collect no metrics. Use "kubectl top".'),
  versions: ['28.13.0 v3.10.0', '27.47.0 v3.7.3', '25.30.2 v2.55.1', '25.8.0 v2.48.0'],
  rules: [rule([''], ['nodes', 'nodes/metrics', 'services', 'endpoints', 'pods'], ['get', 'list', 'watch'])],
  parts: [{ name: 'server', image: 'quay.io/prometheus/prometheus', port: 9090, servicePort: 80 }, nodeExporter],
};

export const kubePrometheusStack: ChartSource = {
  ...prometheus,
  name: 'kube-prometheus-stack',
  description:
    'kube-prometheus-stack collects Kubernetes manifests, Grafana dashboards, and Prometheus rules combined with documentation and scripts.',
  versions: ['82.10.3 v0.89.0', '79.5.0 v0.86.2', '65.1.0 v0.77.1'],
  definitions: {
    documents: () =>
      buildSchemalessCrds(
        'alertmanagers.monitoring.coreos.com Alertmanager',
        'podmonitors.monitoring.coreos.com PodMonitor',
        'probes.monitoring.coreos.com Probe',
        'prometheuses.monitoring.coreos.com Prometheus',
        'prometheusrules.monitoring.coreos.com PrometheusRule',
        'servicemonitors.monitoring.coreos.com ServiceMonitor',
      ),
  },
  parts: [
    {
      name: 'prometheus',
      kind: 'StatefulSet',
      image: 'quay.io/prometheus/prometheus',
      tag: 'v3.10.0',
      port: 9090,
      enabled: true,
    },
    {
      name: 'grafana',
      image: 'grafana/grafana',
      tag: '12.4.1',
      port: 3000,
      servicePort: 80,
      enabled: true,
      env: { GF_SECURITY_ADMIN_PASSWORD: '{{ .Values.grafana.adminPassword | quote }}' },
      values: { adminPassword: 'prom-operator' },
    },
    nodeExporter,
  ],
};

export const grafana: ChartSource = {
  name: 'grafana',
  description: 'The leading tool for querying and visualizing time series and metrics.',
  keywords: ['monitoring', 'metric'],
  versions: ['10.5.15 12.3.1', '10.1.4 12.2.1', '8.5.2 11.2.1', '7.3.9 10.4.1'],
  parts: [{ image: 'grafana/grafana', replicasKey: 'replicas', port: 3000, servicePort: 80 }],
  values: { adminUser: 'admin', adminPassword: 'changeit' },
  templates: {
    'secret.yaml': secret('grafana', { 'admin-user': '.Values.adminUser', 'admin-password': '.Values.adminPassword' }),
  },
};

/** The introductory example chart from the Helm documentation. */
export const helloWorld: ChartSource = {
  name: 'hello-world',
  description: 'A Helm chart for Kubernetes',
  versions: ['0.1.0 1.16.0'],
  parts: [{ image: 'nginx', port: 80 }],
};

export const podinfo: ChartSource = {
  name: 'podinfo',
  description: 'Podinfo Helm chart for Kubernetes',
  versions: ['6.11.2 6.11.2', '6.9.4 6.9.4', '6.7.1 6.7.1', '6.5.4 6.5.4', '6.0.0 6.0.0', '5.0.0 5.0.0'],
  parts: [
    {
      image: 'ghcr.io/stefanprodan/podinfo',
      port: 9898,
      servicePorts: [{ name: 'http', port: 9898, portKey: 'externalPort', nodePortKey: 'nodePort' }],
      optionalEnv: { PODINFO_UI_COLOR: 'ui.color', PODINFO_UI_MESSAGE: 'ui.message' },
      extraEnvKey: 'extraEnvs',
      containerTemplate: 'readinessProbe:\n  httpGet: {path: /readyz, port: http}\n  initialDelaySeconds: 1\n',
    },
  ],
  values: { ui: { color: '#34577c', message: '' }, hpa: { enabled: false, maxReplicas: 10, cpu: '' } },
  templates: {
    'hpa.yaml': autoscaler('podinfo', { at: 'hpa', min: '.Values.replicaCount', cpuKey: 'cpu' }),
  },
};

/** F5's controller, which is not the Kubernetes project's ingress-nginx. */
export const nginxIngress: ChartSource = {
  name: 'nginx-ingress',
  description: 'NGINX Ingress Controller',
  keywords: ['ingress', 'nginx'],
  limit: formatLimitNotice(
    "F5's NGINX Ingress Controller",
    'The Pods run, but serve no Ingresses. Use the chart ingress-nginx.',
  ),
  versions: ['2.3.1 5.2.1', '2.0.1 4.0.1', '1.4.2 3.7.2', '1.0.0 3.3.0'],
  parts: [
    { name: 'controller', image: 'nginx/nginx-ingress', port: 80, serviceType: 'LoadBalancer', hasKindValue: true },
  ],
};

/** Helm's documentation only searches for these charts. */
export const brigadeCharts: readonly ChartSource[] = [
  { name: 'brigade', description: 'Event-driven scripting for Kubernetes', versions: ['1.3.2 v1.2.1'] },
  { name: 'kashti', description: 'A dashboard for Brigade', versions: ['0.4.0 v0.4.0'] },
].map((chart) => ({ ...chart, limit: formatLimitNotice('Brigade', 'The release contains only a ServiceAccount.') }));
