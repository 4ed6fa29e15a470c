// Tests nginx: configuration parsing, responses and logs.
import { describe, expect, test } from 'vitest';
import {
  type ContainerProgram,
  isStartFailure,
  resolveContainerCommand,
  startProgram,
} from '#node/containers/index.ts';

const at = Date.parse('2026-11-21T01:00:00Z');
const site = '/etc/nginx/conf.d/default.conf';

/** Starts a container with these files mounted. */
function start(
  files: Readonly<Record<string, string>>,
  more: { command?: string[]; readOnly?: boolean } = {},
): ContainerProgram {
  const { argv } = resolveContainerCommand('nginx:1.29', more.command, undefined);
  const mounts = Object.keys(files).map((path) => ({ path, device: '/dev/sda1', readOnly: true, isFile: true }));
  const program = startProgram({
    image: 'nginx:1.29',
    argv,
    env: {},
    at,
    hostname: 'p',
    ip: '10.244.1.2',
    file: (path) => files[path],
    paths: () => Object.keys(files),
    mounts,
    readOnly: more.readOnly === true,
    key: ['k'],
  });
  if (isStartFailure(program)) throw new Error(program.startError);
  return program;
}

function get(program: ContainerProgram, port: number, path: string, host = 'web'): string {
  const answer = program.respond?.(port, path, at + 5000, {
    method: 'GET',
    path,
    headers: { Host: host, 'User-Agent': 'curl/8.14.1' },
    tls: false,
    client: '10.244.1.9',
  });
  return `${answer?.status} ${answer?.headers?.Location ?? (/<title>(.*)<\/title>/.exec(answer?.body ?? '')?.[1] || answer?.body.trim())}`;
}

const lastLine = (program: ContainerProgram): string | undefined => program.logs(at + 60_000).at(-1)?.text;

describe('request routing', () => {
  const program = start({
    [site]: `server { listen 80 default_server; return 200 "anybody\\n"; }
      server {
        listen 80; server_name shop.lab *.shop.lab;
        location / { return 200 "root\\n"; }
        location = /exact { return 200 "exact\\n"; }
        location /long/er/ { return 200 "longer\\n"; }
        location /long/ { return 200 "long\\n"; }
        location ^~ /still/ { return 200 "still\\n"; }
        location ~ \\.php$ { return 403; }
        location ~* ^/u/(?<who>[[:alpha:]]++)/\\K(?!no)(\\w+)$ { return 200 "$who $2\\n"; }
        location ~ ^/(x+x+)+y$ { return 200 y; }
        location /old/ { rewrite ^/old/(.*)$ /long/$1 last; }
        location /gone { return 301 /exact; }
        location /pages/ { alias /usr/share/nginx/html/; }
        location = /50x.html { root /usr/share/nginx/html; }
        location /guess { root /usr/share/nginx/html; try_files $uri /50x.html; }
        location /shown { if ($arg_who = me) { return 200 "hello $arg_who\\n"; } return 204; }
      }`,
  });

  test.each([
    ['/', 'other.lab', '200 anybody'],
    ['/', 'shop.lab', '200 root'],
    ['/', 'a.shop.lab:80', '200 root'],
    ['/exact', 'shop.lab', '200 exact'],
    ['/long/er/x', 'shop.lab', '200 longer'],
    ['/U/oak/leaf', 'shop.lab', '200 oak leaf'],
    ['/u/oak/no', 'shop.lab', '200 root'],
    [`/${'x'.repeat(60)}`, 'shop.lab', '200 root'],
    ['/long/x.php', 'shop.lab', '403 403 Forbidden'],
    ['/still/x.php', 'shop.lab', '200 still'],
    ['/old/x', 'shop.lab', '200 long'],
    ['/gone', 'shop.lab', '301 http://shop.lab/exact'],
    ['/pages/', 'shop.lab', '200 Welcome to nginx!'],
    ['/guess', 'shop.lab', '200 Error'],
    ['/shown?who=me', 'shop.lab', '200 hello me'],
  ])('routes %s on host %s', (path, host, answer) => expect(get(program, 80, path, host)).toBe(answer));
});

describe('exits on an invalid configuration', () => {
  test.each([
    ['server {\n  lisen 80;\n}\n', `unknown directive "lisen" in ${site}:2`],
    ['server {\n  listen 80\n  root /srv;\n}\n', `invalid parameter "root" in ${site}:3`],
    ['server {\n  root /srv\n  index a.html;\n}\n', `invalid number of arguments in "root" directive in ${site}:3`],
    ['server {\n  listen 80;\n', `unexpected end of file, expecting "}" in ${site}:3`],
    ['server {\n}\n}\n', `unexpected "}" in ${site}:3`],
    ['listen 80;\n', `"listen" directive is not allowed here in ${site}:1`],
    ['server { location / { return 200 "$foo"; } }', 'unknown "foo" variable'],
    ['server { if ($uri ~ "a$b") { return 403; } if ($uri != "$TOKEN") { return 401; } }', 'unknown "token" variable'],
    ['server { location / {} location / {} }', `duplicate location "/" in ${site}:1`],
    ['server { location ~ ^/(a { } }', `pcre2_compile() failed: missing closing parenthesis in "^/(a" in ${site}:1`],
    [
      'include /etc/nginx/more.conf;',
      `open() "/etc/nginx/more.conf" failed (2: No such file or directory) in ${site}:1`,
    ],
  ])('%j', (text, problem) => {
    const program = start({ [site]: text });
    expect([program.ending?.code, lastLine(program)]).toEqual([1, `nginx: [emerg] ${problem}`]);
    const tested = start({ [site]: text }, { command: ['nginx', '-t'] });
    expect(tested.logs(at + 1000).map((line) => line.text)).toEqual([
      `nginx: [emerg] ${problem}`,
      'nginx: configuration file /etc/nginx/nginx.conf test failed',
    ]);
  });

  test('and on a read-only file system', () => {
    expect(lastLine(start({}, { readOnly: true }))).toBe(
      'nginx: [emerg] mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)',
    );
  });
});

test('loads the main configuration file and the files that it includes', () => {
  const program = start({
    '/etc/nginx/nginx.conf': 'events {}\nhttp { include /srv/*.conf; }\n',
    '/srv/a.conf': 'server { listen 81; return 200 a; }',
    '/srv/b.conf': 'server { listen 82; return 200 b; }',
    '/srv/c.txt': 'no',
  });
  expect(program.ports.map(({ port }) => port)).toEqual([81, 82]);
  expect(get(program, 82, '/')).toBe('200 b');
});

test('logs requests', () => {
  const program = start({});
  const asked = {
    method: 'GET',
    path: '/?a=b',
    headers: { Host: 'web', 'User-Agent': 'curl/8.14.1' },
    tls: false,
    client: '10.244.1.9',
  };
  expect(program.respond?.(80, asked.path, at + 5000, asked).logs).toEqual([
    {
      text: '10.244.1.9 - - [21/Nov/2026:01:00:05 +0000] "GET /?a=b HTTP/1.1" 200 615 "-" "curl/8.14.1" "-"',
      stream: 'stdout',
    },
  ]);
});

test("sends headers in nginx's order, with values specific to each file", () => {
  const program = start({});
  const headers = (path: string, more = {}): string[] =>
    Object.entries(
      program.respond?.(80, path, at + 5000, { method: 'HEAD', path, headers: more, tls: false, client: '10.244.1.9' })
        .headers ?? {},
    ).map((pair) => pair.join(': '));
  expect(headers('/')).toEqual([
    expect.stringMatching(/^Server: nginx\//),
    'Content-Type: text/html',
    `Last-Modified: ${new Date(at).toUTCString()}`,
    'Connection: keep-alive',
    `ETag: "${(at / 1000).toString(16)}-267"`,
    'Accept-Ranges: bytes',
  ]);
  expect(headers('/no', { connection: 'close' }).slice(1)).toEqual(['Content-Type: text/html', 'Connection: close']);
});

test('without `daemon off` the container exits unless another process keeps it running', () => {
  expect(start({}, { command: ['nginx'] }).ending?.code).toBe(0);
  const beside = start({}, { command: ['sh', '-c', 'nginx && sleep infinity'] });
  expect([beside.ending, get(beside, 80, '/')]).toEqual([undefined, '200 Welcome to nginx!']);
});

test('exits at startup if an upstream host cannot be resolved', () => {
  const program = start({ [site]: 'server {\n  location / { proxy_pass http://store:8080; }\n}\n' });
  expect([program.ending?.code, lastLine(program)]).toEqual([
    1,
    `nginx: [emerg] host not found in upstream "store" in ${site}:2`,
  ]);
});
