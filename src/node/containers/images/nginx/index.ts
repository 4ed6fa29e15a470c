// The official and third-party nginx images.
import { executableFile } from '#linux/host/index.ts';
import { formatStreamLink } from '../../shell/streamLinks.ts';
import { type Image, missingFromDebianSlim, resolveImageVersion } from '../image.ts';
import {
  mimeTypes,
  renderDefaultSite,
  renderNginxConf,
  renderParamsFile,
  serverErrorPage,
  welcomePage,
} from './files.ts';
import { createNginxProgram, nginxVersions } from './program.ts';

const tags = /^(latest|stable|mainline|perl|otel|1(\.(7\.9|9\.\d+|[1-4]\d)(\.\d+)?)?)(-(perl|otel|slim))*$/;
const distributions = ['alpine', 'debian'] as const;

const commonFiles = {
  '/var/log/nginx/access.log': formatStreamLink('/dev/stdout'),
  '/var/log/nginx/error.log': formatStreamLink('/dev/stderr'),
  '/usr/share/nginx/html/index.html': welcomePage,
  '/usr/share/nginx/html/50x.html': serverErrorPage,
  '/etc/nginx/mime.types': mimeTypes,
  ...Object.fromEntries(
    ['fastcgi', 'uwsgi', 'scgi'].map((name) => [`/etc/nginx/${name}_params`, renderParamsFile(name)]),
  ),
  '/etc/nginx/modules/ngx_http_js_module.so': executableFile('ngx_http_js_module.so').text,
};

const run = createNginxProgram({ site: renderDefaultSite(80), scratch: '/var/cache/nginx' });

export const nginx: Image = {
  repositories: {
    nginx: { tags, distributions, megabytes: 72 },
    'public.ecr.aws/nginx/nginx': { tags, distributions, megabytes: 72 },
    'lerndevops/nginx': { tags: /^latest$/, megabytes: 72 },
    'mcr.microsoft.com/oss/nginx/nginx': { tags: /^1\.\d+\.\d+(-alpine)?$/, megabytes: 54 },
  },
  system: 'debian',
  entrypoint: ['/docker-entrypoint.sh'],
  command: ['nginx', '-g', 'daemon off;'],
  bash: true,
  missingTools: missingFromDebianSlim,
  has: ['curl'],
  programs: { nginx: run, '/docker-entrypoint.sh': run, 'nginx-debug': run },
  files: {
    ...commonFiles,
    '/etc/nginx/nginx.conf': renderNginxConf('user  nginx;\n', '/run/nginx.pid', ''),
    '/etc/nginx/conf.d/default.conf': renderDefaultSite(80),
  },
  env: (image) => ({
    NGINX_VERSION: resolveImageVersion(image, nginxVersions),
    NJS_VERSION: '0.9.4',
    NJS_RELEASE: '1~trixie',
    PKG_RELEASE: '1~trixie',
    DYNPKG_RELEASE: '1~trixie',
  }),
  idle: [0.4, 3.4],
};

/** The variant for non-root users: it listens on 8080 and keeps its writable files in /tmp. */
const runUnprivileged = createNginxProgram({ site: renderDefaultSite(8080), scratch: '/tmp' });
const tempPathDirectives = [
  'proxy_temp_path /tmp/proxy_temp',
  'client_body_temp_path /tmp/client_temp',
  'fastcgi_temp_path /tmp/fastcgi_temp',
  'uwsgi_temp_path /tmp/uwsgi_temp',
  'scgi_temp_path /tmp/scgi_temp',
];

export const nginxUnprivileged: Image = {
  ...nginx,
  user: 101,
  repositories: {
    'nginxinc/nginx-unprivileged': { tags, distributions, megabytes: 72 },
    'bitnami/nginx': { tags: /^latest$/, megabytes: 94 },
  },
  programs: { nginx: runUnprivileged, '/docker-entrypoint.sh': runUnprivileged },
  files: {
    ...commonFiles,
    '/etc/nginx/nginx.conf': renderNginxConf(
      '',
      '/tmp/nginx.pid',
      tempPathDirectives.map((place) => `    ${place};\n`).join(''),
    ),
    '/etc/nginx/conf.d/default.conf': renderDefaultSite(8080),
  },
  idle: [0.4, 3.6],
};

/** The small nginx image used in Kubernetes examples. */
export const nginxSlim: Image = {
  ...nginx,
  repositories: {
    'registry.k8s.io/nginx': { tags: /^(latest|1\.7\.9)$/, megabytes: 41 },
    'registry.k8s.io/nginx-slim': { tags: /^0\.\d+$/, megabytes: 41 },
    'registry.k8s.io/e2e-test-images/nginx': { tags: /^1\.1[45]-\d+$/, megabytes: 51 },
  },
  entrypoint: [],
  idle: [0.3, 2.6],
};
