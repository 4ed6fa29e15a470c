// Stand-ins for Bitnami's charts. They have Bitnami's names and values, but use the upstream projects' images.
import { autoscaler, ingress, secret } from './extras.ts';
import type { ChartComponent, ChartSource } from './source.ts';
import { objectHeader } from './templates.ts';

interface BitnamiChart extends Pick<ChartSource, 'name' | 'versions' | 'values' | 'templates'> {
  product: string;
  main: ChartComponent;
  others?: readonly ChartComponent[];
}

const bitnami = ({ product, main, others = [], ...chart }: BitnamiChart): ChartSource => ({
  ...chart,
  description: `Bitnami package for ${product}.`,
  keywords: [chart.name],
  parts: [{ hasNamedPorts: true, extraEnvKey: 'extraEnvVars', ...main }, ...others],
});

/** A web server has a LoadBalancer Service, and optionally an Ingress and a HorizontalPodAutoscaler. */
const webServer = ({ name, main, values, templates, ...rest }: BitnamiChart): ChartSource =>
  bitnami({
    ...rest,
    name,
    main: { serviceType: 'LoadBalancer', servicePort: 80, ...main },
    values: {
      ...values,
      autoscaling: { enabled: false, minReplicas: 1, maxReplicas: 11, targetCPU: 50 },
      ingress: {
        enabled: false,
        hostname: `${name}.local`,
        ingressClassName: '',
        annotations: {},
        path: '/',
        pathType: 'ImplementationSpecific',
        tls: false,
      },
    },
    templates: {
      ...templates,
      'hpa.yaml': autoscaler(name, { at: 'autoscaling', min: '.Values.autoscaling.minReplicas', cpuKey: 'targetCPU' }),
      'ingress.yaml': ingress(name),
    },
  });

const hasServerBlock = 'or .Values.serverBlock (ne (int .Values.containerPorts.http) 8080)';
const serverBlockName = '{{ include "nginx.fullname" . }}-server-block';

/** Wraps the two optional volumes of nginx, or their mounts, in the conditions under which they exist. */
const nginxVolumes = (field: string, serverBlock: string, staticSite: string): string =>
  `{{- if or (${hasServerBlock}) .Values.existingServerBlockConfigmap .Values.staticSiteConfigmap }}
${field}:
  {{- if or (${hasServerBlock}) .Values.existingServerBlockConfigmap }}
  - name: nginx-server-block
    ${serverBlock}
  {{- end }}
  {{- if .Values.staticSiteConfigmap }}
  - name: staticsite
    ${staticSite}
  {{- end }}
{{- end }}
`;

const nginx = webServer({
  name: 'nginx',
  product: 'NGINX Open Source',
  versions: [
    '22.6.1 1.29.6',
    '22.0.11 1.29.1',
    '18.3.6 1.27.4',
    '18.1.2 1.27.0',
    '15.14.0 1.25.4',
    '13.2.34 1.23.4',
    '9.3.0 1.21.0',
  ],
  main: {
    image: 'nginxinc/nginx-unprivileged',
    port: 8080,
    portValue: 'containerPorts.http',
    containerTemplate: nginxVolumes('volumeMounts', 'mountPath: /etc/nginx/conf.d', 'mountPath: /usr/share/nginx/html'),
    podTemplate: nginxVolumes(
      'volumes',
      `configMap:\n      name: {{ .Values.existingServerBlockConfigmap | default (printf "%s-server-block" (include "nginx.fullname" .)) }}`,
      'configMap:\n      name: {{ .Values.staticSiteConfigmap }}',
    ),
  },
  values: {
    containerPorts: { http: 8080 },
    serverBlock: '',
    existingServerBlockConfigmap: '',
    staticSiteConfigmap: '',
  },
  templates: {
    'server-block-configmap.yaml': `{{- if and (${hasServerBlock}) (not .Values.existingServerBlockConfigmap) }}
${objectHeader('nginx', 'v1', 'ConfigMap', serverBlockName)}data:
  server-block.conf: |-
    {{- .Values.serverBlock | default (printf "server { listen %v; root /usr/share/nginx/html; }" .Values.containerPorts.http) | nindent 4 }}
{{- end }}
`,
  },
});

const mariadbName = '{{ .Release.Name }}-mariadb';

const wordpress = webServer({
  name: 'wordpress',
  product: 'WordPress',
  versions: ['28.1.5 6.9.0', '26.0.0 6.8.2', '24.1.5 6.7.1', '22.4.20 6.5.5', '18.1.30 6.4.2', '15.0.0 6.0.0'],
  main: {
    label: 'wordpress',
    image: 'wordpress',
    persistence: { at: 'persistence', volume: 'wordpress-data', mountPath: '/bitnami/wordpress', size: '10Gi' },
    port: 80,
    env: {
      WORDPRESS_DB_HOST: mariadbName,
      WORDPRESS_DB_NAME: '{{ .Values.mariadb.auth.database | quote }}',
      WORDPRESS_DB_USER: '{{ .Values.mariadb.auth.username | quote }}',
      WORDPRESS_DB_PASSWORD: '{{ .Values.mariadb.auth.password | quote }}',
      WORDPRESS_USERNAME: '{{ .Values.wordpressUsername | quote }}',
      WORDPRESS_EMAIL: '{{ .Values.wordpressEmail | quote }}',
      WORDPRESS_BLOG_NAME: '{{ .Values.wordpressBlogName | quote }}',
    },
  },
  others: [
    {
      name: 'mariadb',
      objectName: mariadbName,
      kind: 'StatefulSet',
      image: 'mariadb',
      tag: '11.4',
      persistence: { at: 'mariadb.primary.persistence', volume: 'data', mountPath: '/var/lib/mysql', size: '8Gi' },
      port: 3306,
      enabled: true,
      env: {
        MARIADB_ROOT_PASSWORD: '{{ .Values.mariadb.auth.rootPassword | quote }}',
        MARIADB_DATABASE: '{{ .Values.mariadb.auth.database | quote }}',
        MARIADB_USER: '{{ .Values.mariadb.auth.username | quote }}',
        MARIADB_PASSWORD: '{{ .Values.mariadb.auth.password | quote }}',
      },
      values: {
        auth: {
          rootPassword: 'changeit',
          database: 'bitnami_wordpress',
          username: 'bn_wordpress',
          password: 'changeit',
        },
      },
    },
  ],
  values: {
    wordpressUsername: 'user',
    wordpressPassword: 'changeit',
    wordpressEmail: 'user@example.com',
    wordpressBlogName: "User's Blog!",
  },
  templates: {
    'secrets.yaml': secret('wordpress', { 'wordpress-password': '.Values.wordpressPassword' }),
    'mariadb-secrets.yaml': secret(
      'wordpress',
      {
        'mariadb-root-password': '.Values.mariadb.auth.rootPassword',
        'mariadb-password': '.Values.mariadb.auth.password',
      },
      mariadbName,
    ),
  },
});

export const bitnamiCharts: readonly ChartSource[] = [
  nginx,
  wordpress,
  webServer({
    name: 'apache',
    product: 'Apache HTTP Server',
    versions: ['11.4.29 2.4.65', '11.3.2 2.4.63', '10.9.4 2.4.59', '9.0.0 2.4.52'],
    main: { image: 'httpd', port: 80 },
  }),
  bitnami({
    name: 'redis',
    product: 'Redis(R)',
    versions: ['24.1.0 8.4.0', '21.2.5 8.0.2', '19.6.4 7.2.5', '17.0.0 7.0.3'],
    main: {
      name: 'master',
      image: 'redis',
      kind: 'StatefulSet',
      port: 6379,
      persistence: { at: 'master.persistence', volume: 'redis-data', mountPath: '/data', size: '8Gi' },
    },
  }),
  bitnami({
    name: 'mysql',
    product: 'MySQL',
    versions: ['14.0.3 9.4.0', '12.3.3 8.4.5', '9.23.0 8.0.36', '8.3.0 8.0.23'],
    main: {
      image: 'mysql',
      persistence: { at: 'primary.persistence', volume: 'data', mountPath: '/var/lib/mysql', size: '8Gi' },
      kind: 'StatefulSet',
      port: 3306,
      env: {
        MYSQL_ROOT_PASSWORD: '{{ .Values.auth.rootPassword | quote }}',
        MYSQL_DATABASE: '{{ .Values.auth.database | quote }}',
      },
      optionalEnv: { MYSQL_USER: 'auth.username', MYSQL_PASSWORD: 'auth.password' },
    },
    values: { auth: { rootPassword: 'changeit', database: 'my_database', username: '', password: '' } },
    templates: {
      'secrets.yaml': secret('mysql', {
        'mysql-root-password': '.Values.auth.rootPassword',
        'mysql-password': '.Values.auth.password',
      }),
    },
  }),
  bitnami({
    name: 'postgresql',
    product: 'PostgreSQL',
    versions: ['18.1.13 18.1.0', '16.7.21 17.5.0', '15.5.38 16.4.0', '12.1.0 15.1.0'],
    main: {
      image: 'postgres',
      persistence: { at: 'primary.persistence', volume: 'data', mountPath: '/var/lib/postgresql', size: '8Gi' },
      kind: 'StatefulSet',
      port: 5432,
      env: { POSTGRES_PASSWORD: '{{ .Values.auth.password | default .Values.auth.postgresPassword | quote }}' },
      optionalEnv: { POSTGRES_DB: 'auth.database', POSTGRES_USER: 'auth.username' },
    },
    values: { auth: { postgresPassword: 'changeit', database: '', username: '', password: '' } },
    templates: { 'secrets.yaml': secret('postgresql', { 'postgres-password': '.Values.auth.postgresPassword' }) },
  }),
];
