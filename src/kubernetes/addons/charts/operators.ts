// Helm charts for cluster infrastructure: controllers, certificate management, GitOps and metrics.

import { argoCdDefinitions, argoCdLimit, dexImage } from '../argoCd.ts';
import { certManagerDefinitions } from '../certManager/definitions.ts';
import { certManagerRules } from '../certManager/manifest.ts';
import { rule } from '../objects.ts';
import { configMap } from './extras.ts';
import type { ChartSource } from './source.ts';
import { optionalField, schedulingFields } from './templates.ts';

const readVerbs = ['get', 'list', 'watch'];
const everything = rule(['*'], ['*'], ['*']);

export const argoCd: ChartSource = {
  name: 'argo-cd',
  description: 'A Helm chart for Argo CD, a declarative, GitOps continuous delivery tool for Kubernetes.',
  keywords: ['argoproj', 'argocd', 'gitops'],
  versions: [
    '10.1.1 v3.4.4',
    '9.7.1 v3.4.4',
    '9.4.18 v3.3.6',
    '9.4.2 v3.3.2',
    '9.3.7 v3.2.6',
    '9.1.10 v3.2.2',
    '9.1.0 v3.2.0',
    '9.0.6 v3.1.9',
    '8.6.4 v3.1.8',
    '8.3.9 v3.1.5',
    '8.0.17 v3.0.6',
    '7.9.1 v2.14.11',
    '7.8.28 v2.14.11',
    '7.7.23 v2.13.4',
    '7.7.3 v2.13.0',
    '7.7.0 v2.13.0',
    '7.4.7 v2.12.3',
    '7.0.0 v2.11.2',
    '6.7.18 v2.10.9',
    '6.0.14 v2.10.1',
    '5.51.6 v2.9.3',
    '5.43.8 v2.8.2',
    '5.30.1 v2.7.0',
    '5.0.0 v2.4.11',
  ],
  limit: argoCdLimit,
  definitions: { when: 'crds.install', keepWhen: 'crds.keep', documents: argoCdDefinitions },
  values: { nameOverride: 'argocd', crds: { install: true, keep: true }, configs: { cm: {}, params: {} } },
  templates: {
    'argocd-cm.yaml': configMap('argo-cd', 'argocd-cm', '.Values.configs.cm'),
    'argocd-cmd-params-cm.yaml': configMap('argo-cd', 'argocd-cmd-params-cm', '.Values.configs.params'),
  },
  rules: [everything],
  parts: [
    {
      name: 'application-controller',
      at: 'controller',
      kind: 'StatefulSet',
      image: 'quay.io/argoproj/argocd',
      replicasKey: 'replicas',
      args: ['/usr/local/bin/argocd-application-controller'],
    },
    {
      name: 'applicationset-controller',
      at: 'applicationSet',
      image: 'quay.io/argoproj/argocd',
      replicasKey: 'replicas',
      args: ['/usr/local/bin/argocd-applicationset-controller'],
    },
    {
      name: 'repo-server',
      at: 'repoServer',
      image: 'quay.io/argoproj/argocd',
      replicasKey: 'replicas',
      port: 8081,
      args: ['/usr/local/bin/argocd-repo-server'],
    },
    {
      name: 'server',
      image: 'quay.io/argoproj/argocd',
      replicasKey: 'replicas',
      port: 8080,
      servicePorts: [
        { name: 'http', port: 80, portKey: 'servicePortHttp', nodePortKey: 'nodePortHttp' },
        { name: 'https', port: 443, portKey: 'servicePortHttps', nodePortKey: 'nodePortHttps', target: 'http' },
      ],
      args: ['/usr/local/bin/argocd-server'],
    },
    {
      name: 'notifications-controller',
      at: 'notifications',
      image: 'quay.io/argoproj/argocd',
      enabled: true,
      args: ['/usr/local/bin/argocd-notifications'],
    },
    { name: 'dex-server', at: 'dex', image: dexImage.repository, tag: dexImage.tag, port: 5556, enabled: true },
    { name: 'redis', image: 'redis', tag: '7.2-alpine', port: 6379 },
  ],
};

export const certManager: ChartSource = {
  name: 'cert-manager',
  description: 'A Helm chart for cert-manager',
  keywords: ['cert-manager', 'kube-lego', 'letsencrypt', 'tls'],
  versions: [
    'v1.21.1',
    'v1.20.3',
    'v1.19.6',
    'v1.18.6',
    'v1.17.4',
    'v1.16.5',
    'v1.15.5',
    'v1.14.7',
    'v1.13.6',
    'v1.5.0',
  ].map((version) => `${version} ${version}`),
  definitions: {
    when: 'crds.enabled | or .Values.installCRDs',
    keepWhen: 'crds.keep',
    documents: certManagerDefinitions,
  },
  values: {
    crds: { enabled: false, keep: true },
    installCRDs: false,
    clusterResourceNamespace: '',
    global: { leaderElection: { namespace: 'kube-system' } },
    prometheus: { enabled: true },
  },
  rules: certManagerRules,
  parts: [
    {
      label: 'controller',
      image: 'quay.io/jetstack/cert-manager-controller',
      port: 9402,
      serviceWhen: 'prometheus.enabled',
      args: [
        '--cluster-resource-namespace={{ .Values.clusterResourceNamespace | default .Release.Namespace }}',
        '--leader-election-namespace={{ .Values.global.leaderElection.namespace }}',
      ],
    },
    { name: 'cainjector', image: 'quay.io/jetstack/cert-manager-cainjector', enabled: true },
    { name: 'webhook', image: 'quay.io/jetstack/cert-manager-webhook', port: 10250, servicePort: 443 },
  ],
};

export const ingressNginx: ChartSource = {
  name: 'ingress-nginx',
  description: 'Ingress controller for Kubernetes using NGINX as a reverse proxy and load balancer',
  keywords: ['ingress', 'nginx'],
  versions: [
    '4.15.1 v1.15.1',
    '4.14.3 v1.14.3',
    '4.13.3 v1.13.3',
    '4.12.1 v1.12.1',
    '4.11.3 v1.11.3',
    '4.10.0 v1.10.0',
    '4.8.3 v1.9.4',
    '4.7.1 v1.8.1',
    '4.0.1 v1.0.0',
  ],
  rules: [
    rule([''], ['configmaps', 'endpoints', 'nodes', 'pods', 'secrets', 'namespaces', 'services'], readVerbs),
    rule(['networking.k8s.io'], ['ingresses', 'ingressclasses'], readVerbs),
    rule(['networking.k8s.io'], ['ingresses/status'], ['update']),
    rule(['discovery.k8s.io'], ['endpointslices'], readVerbs),
    rule(['coordination.k8s.io'], ['leases'], ['get', 'create', 'update']),
    rule([''], ['events'], ['create', 'patch']),
  ],
  parts: [
    {
      name: 'controller',
      image: 'registry.k8s.io/ingress-nginx/controller',
      port: 80,
      tlsPort: 443,
      hasNamedPorts: true,
      serviceType: 'LoadBalancer',
      hasKindValue: true,
      podTemplate: 'hostNetwork: {{ .Values.controller.hostNetwork }}\n',
      args: [
        '/nginx-ingress-controller',
        '--ingress-class={{ .Values.controller.ingressClassResource.name }}',
        '--controller-class={{ .Values.controller.ingressClassResource.controllerValue }}',
        '--configmap={{ .Release.Namespace }}/{{ include "ingress-nginx.fullname" . }}-controller',
        '--watch-ingress-without-class={{ .Values.controller.watchIngressWithoutClass }}',
      ],
      values: {
        config: {},
        hostNetwork: false,
        watchIngressWithoutClass: false,
        ingressClassResource: { name: 'nginx', enabled: true, default: false, controllerValue: 'k8s.io/ingress-nginx' },
      },
    },
  ],
  templates: {
    'controller-configmap.yaml': configMap(
      'ingress-nginx',
      '{{ include "ingress-nginx.fullname" . }}-controller',
      '.Values.controller.config',
    ),
    'ingressclass.yaml': `{{- with .Values.controller.ingressClassResource }}
{{- if .enabled }}
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: {{ .name }}
  {{- if .default }}
  annotations:
    ingressclass.kubernetes.io/is-default-class: "true"
  {{- end }}
spec:
  controller: {{ .controllerValue }}
{{- end }}
{{- end }}
`,
  },
};

export const metricsServer: ChartSource = {
  name: 'metrics-server',
  description:
    'Metrics Server is a scalable, efficient source of container resource metrics for Kubernetes built-in autoscaling pipelines.',
  keywords: ['kubernetes', 'metrics-server', 'metrics'],
  versions: ['3.13.1 0.8.1', '3.13.0 0.8.0', '3.12.2 0.7.2', '3.12.1 0.7.1'],
  rules: [rule([''], ['nodes/metrics'], ['get']), rule([''], ['pods', 'nodes'], readVerbs)],
  parts: [],
  values: {
    replicas: 1,
    image: { repository: 'registry.k8s.io/metrics-server/metrics-server', tag: '' },
    defaultArgs: [
      '--cert-dir=/tmp',
      '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
      '--kubelet-use-node-status-port',
      '--metric-resolution=15s',
    ],
    args: [],
    resources: {},
    nodeSelector: {},
    tolerations: [],
    affinity: {},
    apiService: { create: true, insecureSkipTLSVerify: true },
  },
  templates: {
    'deployment.yaml': `apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "metrics-server.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metrics-server.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      {{- include "metrics-server.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "metrics-server.selectorLabels" . | nindent 8 }}
    spec:
      serviceAccountName: {{ include "metrics-server.serviceAccountName" . }}
      priorityClassName: system-cluster-critical
      containers:
        - name: metrics-server
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default (printf "v%s" .Chart.AppVersion) }}"
          args:
            - --secure-port=10250
            {{- range concat .Values.defaultArgs .Values.args }}
            - {{ . }}
            {{- end }}
          ports:
            - name: https
              containerPort: 10250
          livenessProbe:
            httpGet: {path: /livez, port: https, scheme: HTTPS}
            periodSeconds: 10
          readinessProbe:
            httpGet: {path: /readyz, port: https, scheme: HTTPS}
            initialDelaySeconds: 20
            periodSeconds: 10
${optionalField('resources', '.Values.resources', 10)}          volumeMounts:
            - name: tmp
              mountPath: /tmp
${schedulingFields('.Values')}      volumes:
        - name: tmp
          emptyDir: {}
`,
    'service.yaml': `apiVersion: v1
kind: Service
metadata:
  name: {{ include "metrics-server.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "metrics-server.labels" . | nindent 4 }}
spec:
  ports:
    - name: https
      port: 443
      targetPort: https
  selector:
    {{- include "metrics-server.selectorLabels" . | nindent 4 }}
`,
    'delegation.yaml': `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "metrics-server.fullname" . }}:system:auth-delegator
  labels:
    {{- include "metrics-server.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:auth-delegator"}
subjects:
  - kind: ServiceAccount
    name: {{ include "metrics-server.serviceAccountName" . }}
    namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "metrics-server.fullname" . }}-auth-reader
  namespace: kube-system
  labels:
    {{- include "metrics-server.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-apiserver-authentication-reader}
subjects:
  - kind: ServiceAccount
    name: {{ include "metrics-server.serviceAccountName" . }}
    namespace: {{ .Release.Namespace }}
`,
    'apiservice.yaml': `{{- if .Values.apiService.create }}
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1beta1.metrics.k8s.io
  labels:
    {{- include "metrics-server.labels" . | nindent 4 }}
spec:
  group: metrics.k8s.io
  groupPriorityMinimum: 100
  insecureSkipTLSVerify: {{ .Values.apiService.insecureSkipTLSVerify }}
  service:
    name: {{ include "metrics-server.fullname" . }}
    namespace: {{ .Release.Namespace }}
    port: 443
  version: v1beta1
  versionPriority: 100
{{- end }}
`,
  },
};
