// Builds nginx's runtime configuration at startup: its virtual servers and upstreams.
import { textBefore } from '#lib/strings.ts';
import { compileGlob } from '#linux/shell/index.ts';
import type { ContainerStartContext } from '../../program.ts';
import { validateDirective } from './directives.ts';
import { NginxConfigurationError, type NginxDirective, parseNginxConfig } from './syntax.ts';

interface NginxListen {
  port: number;
  isDefault: boolean;
  tls: boolean;
  /** Reachable only over IPv6. */
  onlyIPv6: boolean;
}

export interface NginxServer {
  listens: readonly NginxListen[];
  names: readonly string[];
  block: readonly NginxDirective[];
}

export interface NginxConfiguration {
  http: readonly NginxDirective[];
  servers: readonly NginxServer[];
  /** The servers of each `upstream` block as `host:port`, by upstream name. */
  upstreams: ReadonlyMap<string, readonly string[]>;
  /** The paths of the files that were read, in order. */
  files: readonly string[];
  /** The top-level directives, which include the error log level. */
  main: readonly NginxDirective[];
}

export const nginxConfPath = '/etc/nginx/nginx.conf';

/** Returns the arguments of the first directive with this name. */
export const findDirectiveArgs = (block: readonly NginxDirective[], name: string): readonly string[] | undefined =>
  block.find((each) => each.name === name)?.args;

function parseListen({ args, file, line }: NginxDirective): NginxListen {
  const [where = '', ...options] = args;
  const [, address, port] = /^(?:(\[[^\]]*\]|[^:]*):)?(\d+)$/.exec(where) ?? [];
  const known =
    /^(default_server|default|ssl|http2|http3|quic|proxy_protocol|deferred|bind|reuseport|(setfib|fastopen|backlog|rcvbuf|sndbuf|accept_filter|ipv6only|so_keepalive)=.+)$/;
  const wrong = options.find((option) => !known.test(option));
  if (wrong !== undefined) throw new NginxConfigurationError(`invalid parameter "${wrong}"`, { file, line });

  const number = Number(port ?? 80);
  if (/^\d+$/.test(where.split(':').pop() ?? '') && (number < 1 || number > 65_535))
    throw new NginxConfigurationError(`invalid port in "${where}" of the "listen" directive`, { file, line });
  if (port === undefined && /[^\w.*[\]:/-]|^$/.test(where))
    throw new NginxConfigurationError(`host not found in "${where}" of the "listen" directive`, { file, line });

  return {
    port: number,
    isDefault: options.some((option) => /^default/.test(option)),
    tls: options.includes('ssl'),
    onlyIPv6: (address ?? where).startsWith('[') && !options.includes('ipv6only=off'),
  };
}

function parseServer(block: readonly NginxDirective[], port: number): NginxServer {
  const listens = block.filter(({ name }) => name === 'listen').map(parseListen);
  const names = block.filter(({ name }) => name === 'server_name').flatMap(({ args }) => args);
  checkLocations(block);
  return {
    listens: listens.length > 0 ? listens : [{ port, isDefault: false, tls: false, onlyIPv6: false }],
    names: names.length > 0 ? names : [''],
    block,
  };
}

function checkLocations(block: readonly NginxDirective[]): void {
  const seen = new Set<string>();
  for (const location of block.filter(({ name }) => name === 'location')) {
    const { args } = location;
    if (args.length === 2 && !['=', '^~', '~', '~*'].some((modifier) => modifier === args[0]))
      throw new NginxConfigurationError(`invalid location modifier "${args[0]}"`, location);
    const key = args.join(' ').replace(/^\^~ /, '');
    if (seen.has(key) && !key.startsWith('~'))
      throw new NginxConfigurationError(`duplicate location "${args.at(-1)}"`, location);
    seen.add(key);
    checkLocations(location.block ?? []);
  }
}

const parseUpstream = (upstream: NginxDirective): readonly string[] => {
  const servers = (upstream.block ?? [])
    .filter(({ name, args }) => name === 'server' && !args.includes('down'))
    .flatMap(({ args }) => args.slice(0, 1));
  if (servers.length === 0) throw new NginxConfigurationError('no servers are inside upstream', upstream);
  return servers;
};

/** Returns the files that an `include` refers to: one file that must exist, or all matches of a glob. */
function resolveInclude(read: ContainerStartContext['file'], { args, file, line }: NginxDirective): string[] {
  const [word = ''] = args;
  const path = word.startsWith('/') ? word : `/etc/nginx/${word}`;
  if (!/[*?]/.test(path)) {
    if (read(path) === undefined)
      throw new NginxConfigurationError(`open() "${path}" failed (2: No such file or directory)`, { file, line });
    return [path];
  }
  const directory = path.slice(0, path.lastIndexOf('/'));
  const fits = compileGlob(path.slice(directory.length + 1));
  return (read(`${directory}/`) ?? '')
    .split('\n')
    .filter((name) => name && fits.test(name))
    .map((name) => `${directory}/${name}`);
}

/** Reads the main configuration file and its includes. `port` is that of a server without `listen`. */
export function readNginxConfiguration(
  read: ContainerStartContext['file'],
  path: string,
  extra: string,
  port: number,
): NginxConfiguration {
  const text = read(path);
  if (text === undefined) throw new NginxConfigurationError(`open() "${path}" failed (2: No such file or directory)`);

  const files = new Set([path]);
  const reading = {
    check: validateDirective,
    include: (directive: NginxDirective, within: string): NginxDirective[] =>
      resolveInclude(read, directive).flatMap((each) => {
        files.add(each);
        return parseNginxConfig(read(each) ?? '', each, within, reading);
      }),
  };
  const given = extra ? parseNginxConfig(extra.endsWith(';') ? extra : `${extra};`, 'command line', '', reading) : [];
  const main = [...given, ...parseNginxConfig(text, path, '', reading)];
  if (!main.some(({ name }) => name === 'events'))
    throw new NginxConfigurationError('no "events" section in configuration');

  const http = main.find(({ name }) => name === 'http')?.block ?? [];
  return {
    files: [...files],
    main,
    http,
    servers: http.filter(({ name }) => name === 'server').map(({ block = [] }) => parseServer(block, port)),
    upstreams: new Map(
      http.filter(({ name }) => name === 'upstream').map((each) => [each.args[0] as string, parseUpstream(each)]),
    ),
  };
}

/** Returns the listening ports, excluding IPv6-only ones. */
export const getListenPorts = ({ servers }: NginxConfiguration): number[] => [
  ...new Set(servers.flatMap(({ listens }) => listens.filter(({ onlyIPv6 }) => !onlyIPv6).map(({ port }) => port))),
];

/** Returns the hostnames that nginx resolves at startup, each with the directive that names it. */
export function findBackendHosts({ http, upstreams }: NginxConfiguration): { host: string; named: NginxDirective }[] {
  const found: { host: string; named: NginxDirective }[] = [];
  const add = (address: string, named: NginxDirective): void => {
    const host = textBefore(address, ':');
    if (host && !/^[\d.]+$/.test(host) && !host.startsWith('unix')) found.push({ host, named });
  };
  const walk = (block: readonly NginxDirective[], within: string): void => {
    for (const each of block) {
      const [word = ''] = each.args;
      if (within === 'upstream' && each.name === 'server') add(word, each);
      if (each.name === 'resolver' && !word.startsWith('[')) add(word, each);
      const [, , name = ''] = /^(\w+:\/\/)?([^/]+)/.exec(word) ?? [];
      if (/^(proxy|grpc|fastcgi|uwsgi)_pass$/.test(each.name) && !word.includes('$') && !upstreams.has(name))
        add(name, each);
      if (each.block) walk(each.block, each.name);
    }
  };
  walk(http, 'http');
  return found;
}
