// The stand-in for Traefik's chart. Each entry of `ports` becomes an entry point, a container port and a Service port.
import { buildSchemalessCrds } from '../definitions.ts';
import { rule } from '../objects.ts';
import type { ChartSource } from './source.ts';
import { objectHeader, optionalField, schedulingFields } from './templates.ts';

const readVerbs = ['get', 'list', 'watch'];

const entryPoint = (port: number, exposedPort: number, isExposed: boolean) => ({
  port,
  exposedPort,
  expose: { default: isExposed },
  hostPort: '',
  nodePort: '',
});

const workload = `${objectHeader('traefik', 'apps/v1', '{{ .Values.deployment.kind }}')}spec:
  {{- if eq .Values.deployment.kind "Deployment" }}
  replicas: {{ .Values.deployment.replicas }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "traefik.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "traefik.labels" . | nindent 8 }}
    spec:
      serviceAccountName: {{ include "traefik.serviceAccountName" . }}
      hostNetwork: {{ .Values.hostNetwork }}
      containers:
        - name: {{ include "traefik.fullname" . }}
          image: {{ .Values.image.registry }}/{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          args:
            {{- range $name, $port := .Values.ports }}
            - --entryPoints.{{ $name }}.address=:{{ $port.port }}/tcp
            {{- end }}
            - --entryPoints.websecure.http.tls=true
            - --ping=true
            {{- if .Values.providers.kubernetesCRD.enabled }}
            - --providers.kubernetescrd
            {{- end }}
            {{- if .Values.providers.kubernetesIngress.enabled }}
            - --providers.kubernetesingress
            - --providers.kubernetesingress.allowEmptyServices=true
            {{- if .Values.providers.kubernetesIngress.publishedService.enabled }}
            - --providers.kubernetesingress.ingressendpoint.publishedservice={{ .Release.Namespace }}/{{ include "traefik.fullname" . }}
            {{- end }}
            {{- end }}
            - --log.level={{ .Values.logs.general.level }}
            {{- if .Values.logs.access.enabled }}
            - --accesslog=true
            {{- end }}
            {{- range .Values.additionalArguments }}
            - {{ quote . }}
            {{- end }}
          ports:
            {{- range $name, $port := .Values.ports }}
            - name: {{ $name }}
              containerPort: {{ $port.port }}
              {{- with $port.hostPort }}
              hostPort: {{ . }}
              {{- end }}
            {{- end }}
          readinessProbe:
            httpGet: {path: /ping, port: traefik}
            initialDelaySeconds: 2
${optionalField('resources', '.Values.resources', 10)}${schedulingFields('.Values')}`;

const service = `{{- if .Values.service.enabled }}
{{- $type := .Values.service.spec.type | default .Values.service.type }}
${objectHeader('traefik', 'v1', 'Service')}${optionalField('annotations', '.Values.service.annotations', 2)}spec:
  type: {{ $type }}
  {{- with omit .Values.service.spec "type" }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  selector:
    {{- include "traefik.selectorLabels" . | nindent 4 }}
  ports:
    {{- range $name, $port := .Values.ports }}
    {{- if ($port.expose).default }}
    - name: {{ $name }}
      port: {{ $port.exposedPort | default $port.port }}
      targetPort: {{ $name }}
      {{- if and $port.nodePort (ne $type "ClusterIP") }}
      nodePort: {{ $port.nodePort }}
      {{- end }}
    {{- end }}
    {{- end }}
{{- end }}
`;

const ingressClass = `{{- if .Values.ingressClass.enabled }}
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: {{ .Values.ingressClass.name | default (include "traefik.fullname" .) }}
  annotations:
    ingressclass.kubernetes.io/is-default-class: {{ .Values.ingressClass.isDefaultClass | quote }}
spec:
  controller: traefik.io/ingress-controller
{{- end }}
`;

export const traefik: ChartSource = {
  name: 'traefik',
  description: 'A Traefik based Kubernetes ingress controller',
  keywords: ['traefik', 'ingress', 'networking'],
  versions: [
    '41.3.0 v3.7.11',
    '40.3.0 v3.7.4',
    '39.0.5 v3.6.10',
    '38.0.2 v3.6.6',
    '37.4.0 v3.6.2',
    '36.3.0 v3.4.3',
    '34.5.0 v3.3.4',
    '33.0.0 v3.2.0',
    '30.0.2 v3.1.0',
    '28.3.0 v3.0.2',
    '26.0.0 v2.10.6',
    '20.1.1 v2.9.4',
  ],
  definitions: {
    documents: () =>
      buildSchemalessCrds(
        'ingressroutes.traefik.io IngressRoute v1alpha1',
        'ingressroutetcps.traefik.io IngressRouteTCP v1alpha1',
        'middlewares.traefik.io Middleware v1alpha1',
        'serverstransports.traefik.io ServersTransport v1alpha1',
        'tlsoptions.traefik.io TLSOption v1alpha1',
        'traefikservices.traefik.io TraefikService v1alpha1',
      ),
  },
  rules: [
    rule([''], ['services', 'secrets', 'nodes', 'configmaps'], readVerbs),
    rule(['networking.k8s.io', 'traefik.io', 'discovery.k8s.io'], ['*'], readVerbs),
    rule(['networking.k8s.io'], ['ingresses/status'], ['update']),
    rule([''], ['events'], ['create', 'patch']),
  ],
  values: {
    image: { registry: 'docker.io', repository: 'traefik', tag: '' },
    deployment: { kind: 'Deployment', replicas: 1 },
    ingressClass: { enabled: true, isDefaultClass: true, name: '' },
    providers: {
      kubernetesCRD: { enabled: true },
      kubernetesIngress: { enabled: true, publishedService: { enabled: true } },
    },
    logs: { general: { level: 'INFO' }, access: { enabled: false } },
    ports: {
      traefik: entryPoint(8080, 8080, false),
      web: entryPoint(8000, 80, true),
      websecure: entryPoint(8443, 443, true),
    },
    service: { enabled: true, type: 'LoadBalancer', annotations: {}, spec: {} },
    additionalArguments: [],
    hostNetwork: false,
    resources: {},
    nodeSelector: {},
    tolerations: [],
    affinity: {},
  },
  templates: { 'deployment.yaml': workload, 'service.yaml': service, 'ingressclass.yaml': ingressClass },
};
