// kubectl proxy: serves the API on a local port, for clients that have no credentials.

import type { LocalProxyResponse, ProxyService } from '#kubernetes/client/localPortServices.ts';
import { errorMessage } from '#lib/errors.ts';
import { type GoRegexp, goRegexp } from '#lib/go/goRegexp.ts';
import { getOwn } from '#lib/json.ts';
import type { ListenResult } from '#lib/sim/index.ts';
import { CommandError, exitError, type KubectlCall, type KubectlVerb, type Program } from '../call.ts';
import { logLine } from '../log.ts';

const defaultPort = 8001;
const interrupted = 130;

/** Compiles a flag's regular expressions. An invalid one exits immediately, like klog.Fatalf. */
function compileRegexps(call: KubectlCall, flag: string): GoRegexp[] {
  const texts = call.flags.string(flag) === '' ? [] : call.flags.string(flag).split(',');
  return texts.map((text) => {
    try {
      return goRegexp(text);
    } catch (error) {
      const line = logLine(
        'E',
        call.environment.now(),
        'proxy_server.go:114',
        `Error compiling re: ${errorMessage(error)}`,
      );
      call.environment.stderr(line.replace(/^E/, 'F'));
      throw exitError(255);
    }
  });
}

const withSlash = (prefix: string): string => (prefix.endsWith('/') ? prefix : `${prefix}/`);

/** Strips the port: `localhost:8001` becomes `localhost`. Any other form is returned unchanged. */
const hostOnly = (host: string): string =>
  /^(\[[^\]]*\]|[^:]*):\d*$/.exec(host)?.[1]?.replace(/^\[(.*)\]$/, '$1') ?? host;

/** Builds the request filter from --accept-hosts, --accept-paths, --reject-methods and --reject-paths. */
function filterOf(call: KubectlCall): (request: { method: string; path: string; host: string }) => boolean {
  const paths = compileRegexps(call, 'accept-paths');
  const hosts = compileRegexps(call, 'accept-hosts');
  const noPaths = compileRegexps(call, 'reject-paths');
  const noMethods = compileRegexps(call, 'reject-methods');
  if (call.flags.bool('disable-filter')) {
    if (!call.flags.string('unix-socket'))
      call.environment.stderr(
        logLine(
          'W',
          call.environment.now(),
          'proxy.go:162',
          'Request filter disabled, your proxy is vulnerable to XSRF attacks, please be cautious',
        ),
      );
    return () => true;
  }
  const some = (list: readonly GoRegexp[], text: string): boolean => list.some((each) => each.test(text));
  return ({ method, path, host }) =>
    !some(noPaths, path) && !some(noMethods, method) && some(paths, path) && some(hosts, hostOnly(host));
}

const contentTypes: Readonly<Record<string, string>> = {
  css: 'text/css; charset=utf-8',
  html: 'text/html; charset=utf-8',
  js: 'text/javascript; charset=utf-8',
  json: 'application/json',
  png: 'image/png',
  svg: 'image/svg+xml',
  txt: 'text/plain; charset=utf-8',
};

const notFound: LocalProxyResponse = { code: 404, text: '404 page not found\n' };

/** --www: serves a static file from a local directory. */
function staticFile({ environment: { files } }: KubectlCall, directory: string, path: string): LocalProxyResponse {
  const parts = path.split('/').filter(Boolean);
  if (parts.includes('..')) return { code: 400, text: 'invalid URL path\n' };
  const name = [directory, ...parts].join('/');
  try {
    if (files.stat(name).directory) {
      const names = files.readDir(name);
      if (names.includes('index.html'))
        return { code: 200, text: files.readFile(`${name}/index.html`), contentType: contentTypes.html as string };
      const rows = names.map((each) => `<a href="${encodeURI(each)}">${each}</a>\n`).join('');
      return {
        code: 200,
        text: `<!doctype html>\n<meta name="viewport" content="width=device-width">\n<pre>\n${rows}</pre>\n`,
        contentType: contentTypes.html as string,
      };
    }
    const text = files.readBytes?.(name) ?? files.readFile(name);
    return {
      code: 200,
      text,
      contentType: getOwn(contentTypes, name.slice(name.lastIndexOf('.') + 1)) ?? 'application/octet-stream',
    };
  } catch {
    return notFound;
  }
}

function warnOfDirectory({ environment }: KubectlCall, directory: string): void {
  const warn = (text: string): void => environment.stderr(logLine('W', environment.now(), 'proxy.go:150', text));
  try {
    if (!environment.files.stat(directory).directory) warn(`Static file directory ${directory} is not a directory`);
  } catch (error) {
    warn(`Failed to stat static file directory ${directory}: ${errorMessage(error)}`);
  }
}

function serviceOf(call: KubectlCall, ports: readonly number[]): ProxyService {
  const { flags, factory, environment } = call;
  const { server } = factory.access();
  const api = withSlash(flags.string('api-prefix'));
  const www = withSlash(flags.string('www-prefix'));
  const directory = flags.string('www');
  const accepts = filterOf(call);
  if (directory) warnOfDirectory(call, directory);
  return {
    kind: 'proxy',
    ports: () => ports,
    route(request) {
      if (!accepts(request)) return { code: 403, text: 'Forbidden\n' };
      const { path } = request;
      const isFile = directory !== '' && path.startsWith(www) && www.length >= api.length;
      if (isFile) return staticFile(call, directory, path.slice(www.length));
      if (!path.startsWith(api))
        return directory !== '' && path.startsWith(www)
          ? staticFile(call, directory, path.slice(www.length))
          : notFound;
      // A prefix that starts with /api is part of the API path and is not stripped.
      return { path: api.startsWith('/api') ? path : path.slice(api.length - 1) };
    },
    prepare: ({ method, path, ...options }) => factory.prepare(method, path, options),
    transport: () => factory.transport(),
    failed() {
      const host = server.replace(/^[a-z]+:\/\//, '').replace(/\/.*$/, '');
      const reason = `dial tcp ${host.replace('localhost', '127.0.0.1')}: connect: connection refused`;
      environment.stderr(
        logLine('E', environment.now(), 'proxy_server.go:147', `Error while proxying request: ${reason}`),
      );
      return reason;
    },
  };
}

/** The socket's parent directory must exist. */
function checkSocketDirectory({ environment }: KubectlCall, socket: string): void {
  const parent = socket.includes('/') ? socket.slice(0, socket.lastIndexOf('/')) || '/' : '.';
  try {
    environment.files.stat(parent);
  } catch {
    throw new CommandError(`listen unix ${socket}: bind: no such file or directory`);
  }
}

/** Go's error for a failed listen. */
function listenError(where: string, { error = '' }: ListenResult): CommandError {
  return new CommandError(error.startsWith('lookup ') ? `listen tcp: ${error}` : `listen ${where}: ${error}`);
}

export const proxy: KubectlVerb = {
  command: 'proxy',
  *run(call): Program<number> {
    const { flags, factory } = call;
    factory.access();

    const port = flags.int('port');
    const socket = flags.string('unix-socket');
    if (port !== defaultPort && socket) throw new CommandError('cannot set --unix-socket and --port at the same time');

    const ports: number[] = [];
    const service = serviceOf(call, ports);
    if (!socket && (port < 0 || port > 65535)) throw new CommandError(`listen tcp: address ${port}: invalid port`);

    const address = flags.string('address');
    const network = socket ? 'unix' : address.includes(':') ? 'tcp6' : 'tcp4';
    const displayed = address.includes(':') ? `[${address}]` : address;
    if (socket) checkSocketDirectory(call, socket);

    const opened = (yield { for: 'listen', network, address: socket || address, port }) as ListenResult;
    if (opened.error) throw listenError(socket ? `unix ${socket}` : `tcp ${displayed}:${port}`, opened);

    ports.push(opened.port);
    call.print(`Starting to serve on ${socket || `${displayed}:${opened.port}`}`);
    yield { for: 'serve', service };
    throw exitError(interrupted);
  },
};
