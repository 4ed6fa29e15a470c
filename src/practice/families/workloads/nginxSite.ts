// An NGINX Deployment that reads its configuration from a ConfigMap, and the changes that a task can require of it.
import { appManifest, type TaskApp } from '../deployment.ts';
import type { TaskDraw } from '../draw.ts';
import { coreManifest, echoContainer, type Manifest, podManifest, serviceManifest } from '../manifests.ts';
import { code } from '../text.ts';

/** A change to one existing directive, so that the task needs no knowledge of NGINX. */
export interface DirectiveChange {
  id: 'tls' | 'cache' | 'backend';
  directive: string;
  /** The arguments of the directive. */
  old: string;
  value: string;
  mistake: [value: string, comment: string];
  step: string;
  /** A command that prints one line on the behavior of the server at `$url`, and the required line. */
  test: string;
  result: string;
  /** What a user would add to `curl -k URL` to see the effect. */
  verify: [options: string, path: string];
}

interface Backend {
  name: string;
  port: number;
}

export interface ConfigFileSpec extends TaskApp {
  configMap: string;
  nodePort: number;
  /** The directives of all three are in the file, but only those in `changed` must change. */
  directives: Record<DirectiveChange['id'], DirectiveChange>;
  changed: DirectiveChange['id'][];
  backends: Backend[];
  usesSubPath: boolean;
  immutable?: 'already' | 'afterward';
}

export const fileName = 'default.conf';
export const httpsPort = 8443;

export function drawTlsChange(draw: TaskDraw): DirectiveChange {
  const [old, value, step, mistake] = draw.pick([
    ['TLSv1.2 TLSv1.3', 'TLSv1.3', 'Accept only TLS 1.3.', 'TLSv1.2'],
    ['TLSv1.3', 'TLSv1.2 TLSv1.3', 'Accept TLS 1.2 in addition to TLS 1.3, but no older version.', 'TLSv1.2'],
    ['TLSv1 TLSv1.1 TLSv1.2', 'TLSv1.2 TLSv1.3', 'Accept only TLS 1.2 and TLS 1.3.', 'TLSv1.2'],
  ]);
  return {
    id: 'tls',
    directive: 'ssl_protocols',
    old,
    value,
    mistake: [mistake, 'You listed only `TLSv1.2`, but `ssl_protocols` is a list of versions and not a minimum.'],
    step,
    test: 'echo accepts only $(for v in 1.0 1.1 1.2 1.3; do curl -sk -m 2 -o /dev/null --tlsv$v --tls-max $v $url && echo TLSv$v; done)',
    result: `accepts only ${value}`,
    verify: old.endsWith('1.3') ? ['--tls-max 1.2 ', ''] : ['--tlsv1.3 ', ''],
  };
}

export function drawCacheChange(draw: TaskDraw): DirectiveChange {
  const minutes = draw.pick([2, 5, 10, 15, 30]);
  return {
    id: 'cache',
    directive: 'add_header',
    old: 'Cache-Control max-age=86400',
    value: `Cache-Control max-age=${60 * minutes}`,
    mistake: [`Cache-Control max-age=${minutes}`, '`max-age` has the number of minutes, but its unit is seconds.'],
    step: `Set \`max-age\` in the \`Cache-Control\` header to ${minutes} minutes (the unit is seconds).`,
    test: 'echo sends $(curl -skI -m 2 $url | tr -d "\\r" | grep -i ^cache-control: || echo no Cache-Control header)',
    result: `sends Cache-Control: max-age=${60 * minutes}`,
    verify: ['-I ', ''],
  };
}

export const createBackendChange = (old: Backend, next: Backend): DirectiveChange => ({
  id: 'backend',
  directive: 'proxy_pass',
  old: `http://${old.name}:${old.port}`,
  value: `http://${next.name}:${next.port}`,
  mistake: [`http://${next.name}:${old.port}`, 'You changed the name of the Service but not the port.'],
  step: `Forward requests for \`/api\` to the Service ${code(next.name)} instead of ${code(old.name)}.`,
  test: 'echo answers /api with $(curl -fsk -m 2 $url/api || curl -sk -m 2 -o /dev/null -w "the status %{http_code}" $url/api)',
  result: `answers /api with ${next.name}`,
  verify: ['', '/api'],
});

const formatConfiguration = ({ app, directives: { tls, cache, backend } }: ConfigFileSpec): string => `server {
    listen ${httpsPort} ssl;
    ssl_certificate /etc/nginx/tls/tls.crt;
    ssl_certificate_key /etc/nginx/tls/tls.key;
    ssl_protocols ${tls.old};
    add_header ${cache.old};
    location /api {
        proxy_pass ${backend.old};
    }
    location / {
        return 200 "${app}\\n";
    }
}
`;

export const listChanges = ({ changed, directives }: ConfigFileSpec): DirectiveChange[] =>
  changed.map((id) => directives[id]);

export function listObjects(spec: ConfigFileSpec): Manifest[] {
  const { app, namespace, configMap, nodePort, backends, usesSubPath } = spec;
  const mount = usesSubPath
    ? { mountPath: `/etc/nginx/conf.d/${fileName}`, subPath: fileName }
    : { mountPath: '/etc/nginx/conf.d' };
  const volumes = [
    { name: 'config', configMap: { name: configMap } },
    { name: 'tls', secret: { secretName: `${app}-tls` } },
  ];
  return [
    ...backends.flatMap(({ name, port }) => [
      podManifest(name, namespace, { containers: [echoContainer(name, port)] }),
      serviceManifest(name, namespace, { ports: [{ port }] }),
    ]),
    coreManifest('ConfigMap', configMap, namespace, {
      data: { [fileName]: formatConfiguration(spec) },
      ...(spec.immutable === 'already' && { immutable: true }),
    }),
    appManifest(
      spec,
      { volumes },
      {
        volumeMounts: [
          { name: 'config', ...mount },
          { name: 'tls', mountPath: '/etc/nginx/tls', readOnly: true },
        ],
      },
    ),
    serviceManifest(app, namespace, { type: 'NodePort', ports: [{ port: 443, targetPort: httpsPort, nodePort }] }),
  ];
}
