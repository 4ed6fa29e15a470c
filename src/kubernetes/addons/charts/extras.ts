// Templates for the optional objects that several charts have in common.
import { objectHeader, optionalField, wrapInCondition } from './templates.ts';

/** A Secret. `keys` maps each key to a template expression. */
export const secret = (chart: string, keys: Readonly<Record<string, string>>, name?: string): string =>
  `${objectHeader(chart, 'v1', 'Secret', name)}type: Opaque\ndata:\n${Object.entries(keys)
    .map(([key, value]) => `  ${key}: {{ ${value} | toString | b64enc | quote }}\n`)
    .join('')}`;

/** A ConfigMap with the entries of a mapping in the values. */
export const configMap = (chart: string, name: string, value: string): string =>
  `${objectHeader(chart, 'v1', 'ConfigMap', name)}data:
{{- range $key, $value := ${value} }}
  {{ $key }}: {{ $value | toString | quote }}
{{- end }}
`;

/** A HorizontalPodAutoscaler for the main Deployment. `at` is the key of its values. */
export const autoscaler = (chart: string, { at, min, cpuKey }: { at: string; min: string; cpuKey: string }): string =>
  wrapInCondition(
    `.Values.${at}.enabled`,
    `${objectHeader(chart, 'autoscaling/v2', 'HorizontalPodAutoscaler')}spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "${chart}.fullname" . }}
  minReplicas: {{ ${min} }}
  maxReplicas: {{ .Values.${at}.maxReplicas }}
  {{- with .Values.${at}.${cpuKey} }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: {{ . }}
  {{- end }}
`,
  );

/** An Ingress for the main Service, with the values of Bitnami's charts. */
export const ingress = (chart: string): string =>
  wrapInCondition(
    '.Values.ingress.enabled',
    `${objectHeader(chart, 'networking.k8s.io/v1', 'Ingress')}${optionalField('annotations', '.Values.ingress.annotations', 2)}spec:
  {{- with .Values.ingress.ingressClassName }}
  ingressClassName: {{ quote . }}
  {{- end }}
  rules:
    - host: {{ .Values.ingress.hostname | quote }}
      http:
        paths:
          - path: {{ .Values.ingress.path }}
            pathType: {{ .Values.ingress.pathType }}
            backend:
              service:
                name: {{ include "${chart}.fullname" . }}
                port:
                  name: http
  {{- if .Values.ingress.tls }}
  tls:
    - hosts:
        - {{ .Values.ingress.hostname | quote }}
      secretName: {{ .Values.ingress.hostname }}-tls
  {{- end }}
`,
  );
