// The Apache httpd image. Its ports, content and logging are read from httpd.conf.
import { textBefore } from '#lib/strings.ts';
import type { ContainerRequest, ContainerResponse, ContainerStartContext } from '../program.ts';
import { getListenError } from '../requirements.ts';
import { createFailingProgram, createPrintingProgram, createServingProgram } from '../serving.ts';
import { listDirectoryAt, readFileAt } from '../shell/files.ts';
import { connectToHost } from './connections.ts';
import { isDirectory, mimeTypeOf } from './files.ts';
import { type Image, missingFromDebianSlim, type ProgramFactory, resolveImageVersion } from './image.ts';
import { formatAccessLogTime, formatApacheLogTime, formatHttpDate } from './timestamps.ts';

const versions = ['2.4.65'];
const root = '/usr/local/apache2';
const configPath = `${root}/conf/httpd.conf`;

const configuration = `ServerRoot "${root}"

Listen 80

LoadModule mpm_event_module modules/mod_mpm_event.so
LoadModule log_config_module modules/mod_log_config.so
LoadModule dir_module modules/mod_dir.so
LoadModule autoindex_module modules/mod_autoindex.so

ServerAdmin you@example.com
#ServerName www.example.com:80

DocumentRoot "${root}/htdocs"
<Directory "${root}/htdocs">
    Options Indexes FollowSymLinks
    AllowOverride None
    Require all granted
</Directory>

DirectoryIndex index.html

ErrorLog /proc/self/fd/2
LogLevel warn
LogFormat "%h %l %u %t \\"%r\\" %>s %b" common
CustomLog /proc/self/fd/1 common
`;

/** Returns the unquoted arguments of every occurrence of a directive, regardless of its section. */
type DirectiveLookup = (name: string) => string[][];

/** Reads a configuration file and the files that it includes. */
function readConfig(
  start: ContainerStartContext,
  path = configPath,
): { settings: DirectiveLookup } | { problem: string } {
  const text = start.file(path);
  if (text === undefined)
    return { problem: `httpd: Could not open configuration file ${path}: No such file or directory` };

  const lines = text.split('\n').map((line) => line.trim());
  const known = /^(<\/?\w|#|$|[A-Z][A-Za-z0-9]+(\s|$))/;
  const wrong = lines.findIndex((line) => !known.test(line));
  if (wrong >= 0)
    return {
      problem: `AH00526: Syntax error on line ${wrong + 1} of ${path}:\nInvalid command '${lines[wrong]?.split(/\s/)[0]}', perhaps misspelled or defined by a module not included in the server configuration`,
    };

  const wordsIn = (line: string): string[] =>
    [...line.matchAll(/"((?:[^"\\]|\\.)*)"|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare ?? '');
  const included = lines
    .filter((line) => /^Include(Optional)?\s/.test(line))
    .flatMap((line) => {
      const found = readConfig(start, `${wordsIn(line)[1]?.replace(/^(?!\/)/, `${root}/`)}`);
      return 'settings' in found ? [found.settings] : [];
    });
  const all = lines.filter((line) => /^[A-Z]/.test(line)).map(wordsIn);
  return {
    settings: (name) => [
      ...all.filter(([first]) => first?.toLowerCase() === name.toLowerCase()).map((words) => words.slice(1)),
      ...included.flatMap((each) => each(name)),
    ],
  };
}

const titles: Readonly<Record<number, readonly [title: string, text: string]>> = {
  403: ['Forbidden', "You don't have permission to access this resource."],
  404: ['Not Found', 'The requested URL was not found on this server.'],
  503: [
    'Service Unavailable',
    'The server is temporarily unable to service your\nrequest due to maintenance downtime or capacity\nproblems. Please try again later.',
  ],
};
const problem = (status: number): ContainerResponse => {
  const [title, text] = titles[status] ?? ['Error', ''];
  return {
    status,
    body: `<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>${status} ${title}</title>\n</head><body>\n<h1>${title}</h1>\n<p>${text}</p>\n</body></html>\n`,
    headers: { 'Content-Type': 'text/html; charset=iso-8859-1' },
  };
};

function proxyRequest(
  start: ContainerStartContext,
  settings: DirectiveLookup,
  at: number,
  request: ContainerRequest,
): ContainerResponse | undefined {
  const [prefix = '', target = ''] = settings('ProxyPass').find(([path = '']) => request.path.startsWith(path)) ?? [];
  const [, host, port = '80', path = ''] = /^http:\/\/([^:/]+)(?::(\d+))?(\/.*)?$/.exec(target) ?? [];
  if (!host) return undefined;
  const connection = connectToHost(start, host, Number(port), at);
  const answer =
    connection.outcome === 'open'
      ? connection.listener.respond?.({ ...request, path: path + request.path.slice(prefix.length), client: start.ip })
      : undefined;
  return answer ? { status: answer.status, body: answer.body } : problem(503);
}

function found(
  start: ContainerStartContext,
  settings: DirectiveLookup,
  at: number,
  request: ContainerRequest,
): ContainerResponse {
  const path = textBefore(request.path, '?');
  const [, to] = settings('Redirect').find(([from = '']) => path.startsWith(from)) ?? [];
  if (to) return { status: 302, body: '', headers: { Location: to } };

  const passed = proxyRequest(start, settings, at, request);
  if (passed) return passed;

  const [alias = '', directory = ''] = settings('Alias').find(([from = '']) => path.startsWith(from)) ?? [];
  const file = alias
    ? directory + path.slice(alias.length)
    : `${(settings('DocumentRoot').at(-1)?.[0] ?? `${root}/htdocs`).replace(/\/$/, '')}${path}`;
  const names = path.endsWith('/') ? (settings('DirectoryIndex')[0] ?? ['index.html']) : [''];
  for (const name of names) {
    const body = readFileAt(start, file + name, at);
    if (body !== undefined)
      return { status: 200, body, headers: { 'Content-Type': mimeTypeOf(file + name) ?? 'text/plain' } };
  }

  if (!isDirectory(start, file.replace(/\/$/, ''), at)) return problem(404);
  if (!path.endsWith('/'))
    return { status: 301, body: '', headers: { Location: `http://${request.headers.Host ?? start.ip}${path}/` } };
  if (!settings('Options').some((words) => words.includes('Indexes') || words.includes('+Indexes')))
    return problem(403);

  const listed = (listDirectoryAt(start, file, at) ?? []).map((name) => `<li><a href="${name}"> ${name}</a></li>\n`);
  return {
    status: 200,
    body: `<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 3.2 Final//EN">\n<html>\n <head>\n  <title>Index of ${path}</title>\n </head>\n <body>\n<h1>Index of ${path}</h1>\n<ul>${listed.join('')}</ul>\n</body></html>\n`,
  };
}

const runHttpd: ProgramFactory = (start) => {
  const version = resolveImageVersion(start.image, versions);
  if (start.argv.includes('-v'))
    return createPrintingProgram(
      start,
      `Server version: Apache/${version} (Unix)\nServer built:   Jul 23 2025 20:59:02`,
    );

  const conf = readConfig(start);
  const name = `AH00558: httpd: Could not reliably determine the server's fully qualified domain name, using ${start.ip}. Set the 'ServerName' directive globally to suppress this message`;
  if ('problem' in conf) return createFailingProgram(start, 1, conf.problem.split('\n'));

  const { settings } = conf;
  const serverNameWarnings = settings('ServerName').length > 0 ? [] : [name];
  if (start.argv.includes('-t'))
    return createPrintingProgram(start, [...serverNameWarnings, 'Syntax OK'].join('\n'), { stream: 'stderr' });

  const ports = [...new Set(settings('Listen').map(([where = '']) => Number(where.split(':').pop())))];
  if (ports.length === 0)
    return createFailingProgram(start, 1, [
      ...serverNameWarnings,
      'no listening sockets available, shutting down',
      'AH00015: Unable to open logs',
    ]);

  const closed = ports.find((port) => getListenError(start, port));
  if (closed !== undefined)
    return createFailingProgram(start, 1, [
      ...serverNameWarnings,
      `(${getListenError(start, closed)?.replace(': ', ')')}: AH00072: make_sock: could not bind to address 0.0.0.0:${closed}`,
      'no listening sockets available, shutting down',
      'AH00015: Unable to open logs',
    ]);

  const stamp = formatApacheLogTime(start.at);
  const lines = [
    ...serverNameWarnings,
    `[${stamp}] [mpm_event:notice] [pid 1:tid 1] AH00489: Apache/${version} (Unix) configured -- resuming normal operations`,
    `[${stamp}] [core:notice] [pid 1:tid 1] AH00094: Command line: 'httpd -D FOREGROUND'`,
  ];
  const isLogged = settings('CustomLog').some(([path]) => path === '/proc/self/fd/1' || path === '/dev/stdout');
  return {
    ...createServingProgram(start, {
      ports,
      log: lines.map((text, i) => ({ after: 30 + i, text, stream: 'stderr' })),
      processes: [1, 8, 9, 10].map((pid) => ({ pid, command: 'httpd -DFOREGROUND', user: pid === 1 ? 0 : 33 })),
      respond(_port, _path, at, request) {
        const answer = found(start, settings, at, request);
        const size = request.method === 'HEAD' ? 0 : Buffer.byteLength(answer.body);
        const line = `${request.client} - - [${formatAccessLogTime(at)}] "${request.method} ${request.path} ${request.protocol ?? 'HTTP/1.1'}" ${answer.status} ${size || '-'}`;
        return {
          ...answer,
          headers: { Date: formatHttpDate(at), Server: `Apache/${version} (Unix)`, ...answer.headers },
          ...(isLogged ? { logs: [{ text: line, stream: 'stdout' as const }] } : {}),
        };
      },
    }),
    reloads: true,
  };
};

export const httpd: Image = {
  repositories: {
    httpd: {
      tags: /^(latest|2(\.[46](\.\d+)?)?)$/,
      distributions: ['alpine', 'debian'],
      megabytes: 58,
    },
    'ubuntu/apache2': { tags: /^(latest|edge|2\.4-\d\d\.\d\d_(edge|beta|stable))$/, megabytes: 68 },
  },
  system: 'debian',
  command: ['httpd-foreground'],
  bash: true,
  missingTools: missingFromDebianSlim,
  directory: root,
  files: {
    [`${root}/htdocs/index.html`]: '<html><body><h1>It works!</h1></body></html>\n',
    [configPath]: configuration,
  },
  programs: { 'httpd-foreground': runHttpd, httpd: runHttpd, apachectl: runHttpd },
  env: (image) => ({ HTTPD_PREFIX: root, HTTPD_VERSION: resolveImageVersion(image, versions) }),
  idle: [0.9, 8.4],
  writes: {
    [`${root}/logs`]: (reason, at, error) => [
      `[${formatApacheLogTime(at)}] [core:error] [pid 1:tid 1] (${error})${reason}: AH00099: could not create ${root}/logs/httpd.pid`,
      `[${formatApacheLogTime(at)}] [core:error] [pid 1:tid 1] AH00100: httpd: could not log pid to file ${root}/logs/httpd.pid`,
    ],
  },
};
