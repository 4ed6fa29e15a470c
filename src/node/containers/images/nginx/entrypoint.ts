// The nginx image's entrypoint script, which renders templates and enables IPv6 on the default server before nginx
// starts.

import { tryOr } from '#lib/errors.ts';
import { goRegexp } from '#lib/go/goRegexp.ts';
import { parseResolvConf } from '#linux/shell/index.ts';
import type { ContainerStartContext, FileChange } from '../../program.ts';
import { getWriteError } from '../../requirements.ts';

const site = '/etc/nginx/conf.d/default.conf';

interface EntrypointResult {
  /** The script's log lines, in order. */
  said: string[];
  written: FileChange[];
}

/** The variable that 15-local-resolvers.envsh exports on request. */
const localResolversOf = (start: ContainerStartContext): Record<string, string> =>
  start.env.NGINX_ENTRYPOINT_LOCAL_RESOLVERS
    ? { NGINX_LOCAL_RESOLVERS: parseResolvConf(start.file('/etc/resolv.conf')).servers.join(' ') }
    : {};

/** Like `envsubst`, but substitutes only variables that are set and that match NGINX_ENVSUBST_FILTER. */
function substituteEnv(start: ContainerStartContext, template: string): string {
  const env: Record<string, string> = { ...start.env, ...localResolversOf(start) };
  const filter = tryOr(() => goRegexp(env.NGINX_ENVSUBST_FILTER ?? ''), undefined);
  return template.replace(/\$(?:\{(\w+)\}|(\w+))/g, (whole, braced?: string, bare?: string) => {
    const name = braced ?? bare ?? '';
    return filter?.test(name) ? (env[name] ?? whole) : whole;
  });
}

function enableIPv6(start: ContainerStartContext, packaged: string): EntrypointResult {
  const name = '10-listen-on-ipv6-by-default.sh: info:';
  const text = start.file(site);
  if (text === undefined) return { said: [`${name} ${site} is not a file or does not exist`], written: [] };
  if (getWriteError(start, site))
    return { said: [`${name} can not modify ${site} (read-only file system?)`], written: [] };
  if (text.includes('listen  [::]:80;')) return { said: [`${name} IPv6 listen already enabled`], written: [] };

  const checked = `${name} Getting the checksum of ${site}`;
  if (text !== packaged) return { said: [checked, `${name} ${site} differs from the packaged version`], written: [] };

  const listening = text.replace('listen       80;', 'listen       80;\n    listen  [::]:80;');
  return {
    said: [checked, `${name} Enabled listen on IPv6 in ${site}`],
    written: [{ at: start.at + 1, path: site, text: listening }],
  };
}

function renderTemplates(start: ContainerStartContext): EntrypointResult {
  const directoryOf = (name: string, fallback: string): string => (start.env[name] || fallback).replace(/\/+$/, '');
  const templates = directoryOf('NGINX_ENVSUBST_TEMPLATE_DIR', '/etc/nginx/templates');
  const output = directoryOf('NGINX_ENVSUBST_OUTPUT_DIR', '/etc/nginx/conf.d');
  const suffix = start.env.NGINX_ENVSUBST_TEMPLATE_SUFFIX || '.template';
  const names = (start.file(`${templates}/`) ?? '').split('\n').filter((name) => name.endsWith(suffix));
  const pairs = names.map((name) => ({
    from: `${templates}/${name}`,
    to: `${output}/${name.slice(0, -suffix.length)}`,
  }));
  const isOverwritten = (path: string): boolean =>
    (start.changes?.() ?? []).some((change) => change.path === path && change.at > start.at + 1);
  return {
    said: pairs.map(({ from, to }) => `20-envsubst-on-templates.sh: Running envsubst on ${from} to ${to}`),
    // Keep files that were overwritten after startup.
    written: pairs
      .filter(({ to }) => !isOverwritten(to))
      .map(({ from, to }) => ({ at: start.at + 1, path: to, text: substituteEnv(start, start.file(from) ?? '') })),
  };
}

export function runEntrypointScripts(start: ContainerStartContext, packaged: string): EntrypointResult {
  const script = (text: string): string => `/docker-entrypoint.sh: ${text}`;
  const first = enableIPv6(start, packaged);
  const second = renderTemplates(start);
  return {
    said: [
      script('/docker-entrypoint.d/ is not empty, will attempt to perform configuration'),
      script('Looking for shell scripts in /docker-entrypoint.d/'),
      script('Launching /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh'),
      ...first.said,
      script('Sourcing /docker-entrypoint.d/15-local-resolvers.envsh'),
      script('Launching /docker-entrypoint.d/20-envsubst-on-templates.sh'),
      ...second.said,
      script('Launching /docker-entrypoint.d/30-tune-worker-processes.sh'),
      script('Configuration complete; ready for start up'),
    ],
    written: [...first.written, ...second.written],
  };
}
