// Commonly used chart repository URLs and the charts that each one serves.

import {
  brigadeCharts,
  grafana,
  helloWorld,
  kubePrometheusStack,
  nginxIngress,
  podinfo,
  prometheus,
} from './applications.ts';
import { bitnamiCharts } from './bitnami.ts';
import { metallb, nginxGatewayFabric, tigera } from './manifests.ts';
import { argoCd, certManager, ingressNginx, metricsServer } from './operators.ts';
import { practiceCharts } from './practice.ts';
import type { ChartSource } from './source.ts';
import { traefik } from './traefik.ts';

/** Keyed by URL without the scheme or a trailing slash. */
export const repositories: Readonly<Record<string, readonly ChartSource[]>> = {
  'argoproj.github.io/argo-helm': [argoCd],
  'brigadecore.github.io/charts': brigadeCharts,
  'charts.bitnami.com/bitnami': bitnamiCharts,
  'charts.jetstack.io': [certManager],
  'charts.lab:8080': practiceCharts.map((chart) => ({ ...chart, isOriginal: true })),
  'docs.tigera.io/calico/charts': [tigera],
  'grafana.github.io/helm-charts': [grafana],
  'helm.github.io/examples': [helloWorld],
  'helm.nginx.com/stable': [nginxIngress],
  'kubernetes.github.io/ingress-nginx': [ingressNginx],
  'kubernetes-sigs.github.io/metrics-server': [metricsServer],
  'metallb.github.io/metallb': [metallb],
  'prometheus-community.github.io/helm-charts': [kubePrometheusStack, prometheus],
  'stefanprodan.github.io/podinfo': [podinfo],
  'traefik.github.io/charts': [traefik],
};

/** The names of repositories on Artifact Hub, where they differ from the last segment of the URL. */
export const hubNames: Readonly<Record<string, string>> = {
  'argoproj.github.io/argo-helm': 'argo',
  'brigadecore.github.io/charts': 'brigade',
  'charts.jetstack.io': 'cert-manager',
  'charts.lab:8080': 'lab',
  'docs.tigera.io/calico/charts': 'projectcalico',
  'grafana.github.io/helm-charts': 'grafana',
  'helm.nginx.com/stable': 'nginx',
  'prometheus-community.github.io/helm-charts': 'prometheus-community',
  'traefik.github.io/charts': 'traefik',
};

/** OCI registries that serve charts, keyed by host and path. */
export const registries: Readonly<Record<string, readonly ChartSource[]>> = {
  'quay.io/jetstack/charts': [certManager],
  'registry-1.docker.io/bitnamicharts': bitnamiCharts,
  'ghcr.io/argoproj/argo-helm': [argoCd],
  'ghcr.io/nginx/charts': [nginxGatewayFabric],
  'ghcr.io/prometheus-community/charts': [kubePrometheusStack, prometheus],
  'ghcr.io/stefanprodan/charts': [podinfo],
  'ghcr.io/traefik/helm': [traefik],
};
