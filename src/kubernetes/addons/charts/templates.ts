// The templates of a generated chart: helpers, RBAC, and a workload and a Service for each component.
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { type ChartComponent, type ChartPersistence, servicePortsOf, valuesKeyOf } from './source.ts';

const valuesPath = (part: ChartComponent): string => ['.Values', valuesKeyOf(part)].filter(Boolean).join('.');

const indent = (text: string, width: number): string => text.replace(/^(?=.)/gm, ' '.repeat(width));

/** A field that is rendered from a value, unless the value is empty. */
export const optionalField = (field: string, value: string, width: number): string =>
  indent(`{{- with ${value} }}\n${field}:\n  {{- toYaml . | nindent ${width + 2} }}\n{{- end }}\n`, width);

/** The first lines of a namespaced object, up to its labels. The name defaults to the chart's full name. */
export const objectHeader = (chart: string, apiVersion: string, kind: string, name?: string): string =>
  `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: ${name ?? `{{ include "${chart}.fullname" . }}`}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "${chart}.labels" . | nindent 4 }}
`;

export const helpers = (chart: string): string => `{{- define "${chart}.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "${chart}.fullname" -}}
{{- if .Values.fullnameOverride }}
{{- .Values.fullnameOverride | trunc 63 | trimSuffix "-" }}
{{- else }}
{{- $name := default .Chart.Name .Values.nameOverride }}
{{- if contains $name .Release.Name }}
{{- .Release.Name | trunc 63 | trimSuffix "-" }}
{{- else }}
{{- printf "%s-%s" .Release.Name $name | trunc 63 | trimSuffix "-" }}
{{- end }}
{{- end }}
{{- end }}

{{- define "${chart}.selectorLabels" -}}
app.kubernetes.io/name: {{ include "${chart}.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "${chart}.labels" -}}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{ include "${chart}.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "${chart}.serviceAccountName" -}}
{{- if .Values.serviceAccount.create }}
{{- default (include "${chart}.fullname" .) .Values.serviceAccount.name }}
{{- else }}
{{- default "default" .Values.serviceAccount.name }}
{{- end }}
{{- end }}
`;

export const account = (chart: string): string => `{{- if .Values.serviceAccount.create }}
${objectHeader(chart, 'v1', 'ServiceAccount', `{{ include "${chart}.serviceAccountName" . }}`)}${optionalField('annotations', '.Values.serviceAccount.annotations', 2)}{{- end }}
`;

export const roles = (chart: string, rules: readonly Json[]): string => `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "${chart}.fullname" . }}
  labels:
    {{- include "${chart}.labels" . | nindent 4 }}
rules:
${toYaml([...rules])}---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "${chart}.fullname" . }}
  labels:
    {{- include "${chart}.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "${chart}.fullname" . }}
subjects:
  - kind: ServiceAccount
    name: {{ include "${chart}.serviceAccountName" . }}
    namespace: {{ .Release.Namespace }}
`;

const objectNameOf = (chart: string, { name, objectName }: ChartComponent): string =>
  objectName ?? `{{ include "${chart}.fullname" . }}${name ? `-${name}` : ''}`;

const componentLabel = ({ name, label = name }: ChartComponent): string =>
  label ? `app.kubernetes.io/component: ${label}\n` : '';

const selector = (chart: string, part: ChartComponent, width: number): string =>
  indent(`{{- include "${chart}.selectorLabels" . | nindent ${width} }}\n${componentLabel(part)}`, width);

const componentHeader = (chart: string, part: ChartComponent, apiVersion: string, kind: string): string =>
  objectHeader(chart, apiVersion, kind, objectNameOf(chart, part)) + indent(componentLabel(part), 4);

export const wrapInCondition = (condition: string | undefined, text: string): string =>
  condition ? `{{- if ${condition} }}\n${text}{{- end }}\n` : text;

const wrapIfEnabled = (part: ChartComponent, text: string): string =>
  wrapInCondition(part.enabled === undefined ? undefined : `${valuesPath(part)}.enabled`, text);

function environment(part: ChartComponent): string {
  const { env = {}, optionalEnv = {}, extraEnvKey } = part;
  const extra = extraEnvKey ? [`${valuesPath(part)}.${extraEnvKey}`] : [];
  const optional = Object.entries(optionalEnv).map(([name, path]) => [name, `.Values.${path}`]);
  const entries = [
    ...Object.entries(env).map(([name, value]) => `- name: ${name}\n  value: ${value}\n`),
    ...optional.map(([name, value]) => `{{- with ${value} }}\n- name: ${name}\n  value: {{ quote . }}\n{{- end }}\n`),
    ...extra.map((value) => `{{- with ${value} }}\n{{- toYaml . | nindent 12 }}\n{{- end }}\n`),
  ];
  if (entries.length === 0) return '';
  const anyIsSet = `or ${[...optional.map(([, value]) => value), ...extra, 'false'].join(' ')}`;
  return wrapInCondition(Object.keys(env).length > 0 ? undefined : anyIsSet, `env:\n${indent(entries.join(''), 2)}`);
}

function container(chart: string, part: ChartComponent): string {
  const values = valuesPath(part);
  const { args, port, portValue, tlsPort, persistence } = part;
  const fields = [
    `image: "{{ ${values}.image.registry }}/{{ ${values}.image.repository }}:{{ ${values}.image.tag | default .Chart.AppVersion }}"\n`,
    `imagePullPolicy: {{ ${values}.image.pullPolicy }}\n`,
    args
      ? `args:\n${args.map((arg) => `  - ${arg}\n`).join('')}  {{- range ${values}.extraArgs }}\n  - {{ . }}\n  {{- end }}\n`
      : '',
    environment(part),
    port === undefined
      ? ''
      : `ports:\n  - name: http\n    containerPort: ${portValue ? `{{ .Values.${portValue} }}` : port}\n`,
    tlsPort === undefined ? '' : `  - name: https\n    containerPort: ${tlsPort}\n`,
    `resources:\n  {{- toYaml ${values}.resources | nindent 12 }}\n`,
    persistence ? `volumeMounts:\n  - name: ${persistence.volume}\n    mountPath: ${persistence.mountPath}\n` : '',
    part.containerTemplate ?? '',
  ];
  return `        - name: ${part.name ?? chart}\n${indent(fields.join(''), 10)}`;
}

/** The Pod spec fields for the user's scheduling values. */
export const schedulingFields = (values: string): string =>
  ['nodeSelector', 'tolerations', 'affinity'].map((key) => optionalField(key, `${values}.${key}`, 6)).join('');

/** Follows the Pod spec. A StatefulSet gets a claim template, and any other workload a PVC with its own name. */
function dataVolume(chart: string, part: ChartComponent, { at, volume }: ChartPersistence): string {
  const values = `.Values.${at}`;
  const volumes = (source: string): string => indent(`volumes:\n  - name: ${volume}\n${indent(source, 4)}`, 6);
  const claimVolume = (name: string): string => volumes(`persistentVolumeClaim:\n  claimName: ${name}`);
  const spec = `spec:
  accessModes:
    {{- range ${values}.accessModes }}
    - {{ quote . }}
    {{- end }}
  resources:
    requests:
      storage: {{ quote ${values}.size }}
  {{- with ${values}.storageClass }}
  storageClassName: {{ eq (toString .) "-" | ternary "" . | quote }}
  {{- end }}`;
  const claim =
    part.kind === 'StatefulSet'
      ? `  volumeClaimTemplates:\n    - metadata:\n        name: ${volume}\n${indent(spec, 6)}`
      : `${claimVolume(objectNameOf(chart, part))}\n---\n${componentHeader(chart, part, 'v1', 'PersistentVolumeClaim')}${spec}`;
  return `{{- if not ${values}.enabled }}
${volumes('emptyDir: {}')}
{{- else if ${values}.existingClaim }}
${claimVolume(`{{ quote ${values}.existingClaim }}`)}
{{- else }}
${claim}
{{- end }}
`;
}

export function workload(chart: string, part: ChartComponent): string {
  const { kind = 'Deployment', hasKindValue } = part;
  const values = valuesPath(part);
  const replicas = wrapInCondition(
    hasKindValue ? `eq ${values}.kind "Deployment"` : undefined,
    `  replicas: {{ ${values}.${part.replicasKey ?? 'replicaCount'} }}\n`,
  );
  const text = `${componentHeader(chart, part, 'apps/v1', hasKindValue ? `{{ ${values}.kind }}` : kind)}spec:
${kind === 'DaemonSet' ? '' : replicas}${kind === 'StatefulSet' ? `  serviceName: ${objectNameOf(chart, part)}\n` : ''}  selector:
    matchLabels:
${selector(chart, part, 6)}  template:
    metadata:
${optionalField('annotations', `${values}.podAnnotations`, 6)}      labels:
${selector(chart, part, 8)}        {{- with ${values}.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "${chart}.serviceAccountName" . }}
      containers:
${container(chart, part)}${indent(part.podTemplate ?? '', 6)}${schedulingFields(values)}`;
  return wrapIfEnabled(part, text + (part.persistence ? dataVolume(chart, part, part.persistence) : ''));
}

export function service(chart: string, part: ChartComponent): string {
  const values = `${valuesPath(part)}.service`;
  const ports = servicePortsOf(part).map(
    ({ name, target = name, portKey, nodePortKey }) => `    - name: ${name}
      port: {{ ${values}.${portKey} }}
      targetPort: ${target}
      {{- if and ${values}.${nodePortKey} (ne ${values}.type "ClusterIP") }}
      nodePort: {{ ${values}.${nodePortKey} }}
      {{- end }}
`,
  );
  const text = `${componentHeader(chart, part, 'v1', 'Service')}${optionalField('annotations', `${values}.annotations`, 2)}spec:
  type: {{ ${values}.type }}
  ports:
${ports.join('')}  selector:
${selector(chart, part, 4)}`;
  return wrapIfEnabled(part, wrapInCondition(part.serviceWhen && `.Values.${part.serviceWhen}`, text));
}
