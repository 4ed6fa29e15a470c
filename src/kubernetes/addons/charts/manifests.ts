// Helm charts generated from a project's manifest: CRDs first, then all other objects in the release's namespace.
import { tigeraDefinitions, tigeraOperator } from '../calico/operator.ts';
import { metallb as metallbManifest } from '../metallb.ts';
import { nginxGateway, nginxGatewayDefinitions } from '../nginxGateway.ts';
import type { ChartSource } from './source.ts';

export const metallb: ChartSource = {
  name: 'metallb',
  description: 'A network load-balancer implementation for Kubernetes using standard routing protocols',
  versions: ['0.15.3 v0.15.3', '0.15.2 v0.15.2', '0.14.9 v0.14.9'],
  manifest: metallbManifest,
};

/** Builds the template for an operator custom resource, which the values can disable. */
const operatorResourceTemplate = (kind: string, at: string): string => `{{- if .Values.${at}.enabled }}
apiVersion: operator.tigera.io/v1
kind: ${kind}
metadata:
  name: default
spec:
  {{- omit .Values.${at} "enabled" | toYaml | nindent 2 }}
{{- end }}
`;

export const tigera: ChartSource = {
  name: 'tigera-operator',
  description: 'Installs the Tigera operator for Calico',
  versions: ['v3.32.1 v3.32.1', 'v3.31.3 v3.31.3', 'v3.30.4 v3.30.4', 'v3.29.1 v3.29.1', 'v3.28.0 v3.28.0'],
  values: { installation: { enabled: true, kubernetesProvider: '' }, apiServer: { enabled: true } },
  freeFormValues: ['installation', 'apiServer'],
  manifest: (version) => [
    ...tigeraDefinitions(),
    ...tigeraOperator(version).filter(({ kind }) => kind !== 'CustomResourceDefinition'),
  ],
  templates: {
    'crs/custom-resources.yaml': `${operatorResourceTemplate('Installation', 'installation')}---\n${operatorResourceTemplate('APIServer', 'apiServer')}`,
  },
};

export const nginxGatewayFabric: ChartSource = {
  name: 'nginx-gateway-fabric',
  description: 'NGINX Gateway Fabric',
  versions: ['2.7.2 2.7.2', '2.6.0 2.6.0', '2.4.0 2.4.0', '2.0.0 2.0.0'],
  values: { nginx: { replicas: 1, service: { type: 'LoadBalancer', externalTrafficPolicy: 'Local', nodePorts: [] } } },
  edits: {
    Deployment: (text) => text.replace(/^ {2}name: .*$/m, '  name: {{ include "nginx-gateway-fabric.fullname" . }}'),
    NginxProxy: (text) =>
      text
        .replace('replicas: 1', 'replicas: {{ .Values.nginx.replicas }}')
        .replace('type: LoadBalancer', 'type: {{ .Values.nginx.service.type }}')
        .replace(
          /^( +)externalTrafficPolicy: .*$/m,
          [
            '{{- if ne .Values.nginx.service.type "ClusterIP" }}',
            '$1externalTrafficPolicy: {{ .Values.nginx.service.externalTrafficPolicy }}',
            '{{- end }}',
            '{{- with .Values.nginx.service.nodePorts }}',
            '$1nodePorts: {{ toJson . }}',
            '{{- end }}',
          ].join('\n'),
        ),
  },
  manifest: (version) => [...nginxGatewayDefinitions(), ...nginxGateway({ version })],
};
