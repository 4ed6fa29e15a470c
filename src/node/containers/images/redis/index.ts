// The Redis image. Data is stored in the dump file, so it outlives the container if the file is on a volume.
import type { ContainerRequest, ContainerResponse, ContainerStartContext } from '../../program.ts';
import { createFailingProgram, createPrintingProgram, createServingProgram } from '../../serving.ts';
import { readFileAt } from '../../shell/files.ts';
import { type Image, missingFromDebianSlim, type ProgramFactory, resolveImageVersion } from '../image.ts';
import { formatDateTimeMs } from '../timestamps.ts';
import { redisCli, redisDialogue } from './client.ts';
import { executeRedisCommand } from './commands.ts';
import { parseRedisDump, type RedisReply, serializeRedisDump } from './store.ts';

const versions = ['8.2.3', '8.0.5', '7.4.7', '7.2.12', '7.0.15', '6.2.21', '6.0.20', '5.0.14', '4.0.14', '3.2.12'];
const versionOf = (image: string): string => resolveImageVersion(image, versions);

const defaults = {
  port: '6379',
  dir: '/data',
  dbfilename: 'dump.rdb',
  requirepass: '',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  appendonly: 'no',
  save: '3600 1 300 100 60 10000',
  bind: '* -::*',
  databases: '16',
  timeout: '0',
};

const units: Readonly<Record<string, number>> = {
  '': 1,
  b: 1,
  k: 1e3,
  kb: 1024,
  m: 1e6,
  mb: 1_048_576,
  g: 1e9,
  gb: 1_073_741_824,
};

/** Normalizes a setting: strips quotes and converts a `maxmemory` size to bytes (`2mb` → `2097152`). */
function normalizeSetting(name: string, value: string): string {
  const [, amount, unit = ''] = /^(\d+)([a-z]*)$/i.exec(value) ?? [];
  return name === 'maxmemory' && amount !== undefined
    ? String(Number(amount) * (units[unit.toLowerCase()] ?? 1))
    : value.replace(/^"(.*)"$/, '$1');
}

type Settings = Readonly<Record<string, string>>;

/** Reads the settings from the file named by the first argument, then overrides them with command-line flags. */
function readSettings({ argv, file, directory = '/data' }: ContainerStartContext): Settings | { missing: string } {
  const [path, ...rest] = argv.slice(1);
  const isFile = path !== undefined && !path.startsWith('--');
  const text = isFile ? file(path.startsWith('/') ? path : `${directory}/${path}`) : '';
  if (text === undefined) return { missing: path ?? '' };

  const lines = text.split('\n').filter((line) => line.trim() && !line.trim().startsWith('#'));
  const flags = (isFile ? rest : argv.slice(1))
    .join(' ')
    .split(/(?:^|\s)--/)
    .filter(Boolean);
  const pairs = [...lines, ...flags].map((line) => /^\s*(\S+)\s*(.*?)\s*$/.exec(line) ?? []);
  return {
    ...defaults,
    ...Object.fromEntries(
      pairs.map(([, name = '', value = '']) => [name.toLowerCase(), normalizeSetting(name.toLowerCase(), value)]),
    ),
  };
}

function handleRequest(
  start: ContainerStartContext,
  settings: Settings,
  at: number,
  { method, headers, body = '[]' }: ContainerRequest,
): ContainerResponse {
  // Redis treats an HTTP request as an attack and closes the connection.
  if (method !== 'redis') return { status: 0, body: '' };
  const words = JSON.parse(body) as string[];
  const toResponse = (reply: RedisReply): ContainerResponse => ({ status: 200, body: JSON.stringify(reply) });
  const { requirepass, dir = '/data', dbfilename } = settings;
  if (requirepass && words[0]?.toLowerCase() === 'auth')
    return toResponse(
      words.at(-1) === requirepass
        ? { ok: 'OK' }
        : { error: 'WRONGPASS invalid username-password pair or user is disabled.' },
    );

  if (requirepass && headers.password !== requirepass) return toResponse({ error: 'NOAUTH Authentication required.' });
  const path = `${dir.replace(/\/$/, '')}/${dbfilename}`;
  const before = readFileAt(start, path, at);
  const store = parseRedisDump(before, at);
  const was = serializeRedisDump(store);
  const reply = executeRedisCommand(
    { store, at, settings, version: versionOf(start.image), since: start.at, release: start.kernel?.release ?? '' },
    words,
  );
  const now = serializeRedisDump(store);
  return { ...toResponse(reply), ...(now === was ? {} : { changes: [{ at, path, text: now }] }) };
}

const run: ProgramFactory = (start) => {
  if (start.argv.includes('--version') || start.argv.includes('-v'))
    return createPrintingProgram(
      start,
      `Redis server v=${versionOf(start.image)} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 build=4a2f1c3d5e6b7a89`,
    );
  const settings = readSettings(start);
  if ('missing' in settings)
    return createFailingProgram(start, 1, [
      `1:C ${formatDateTimeMs(start.at + 20)} # Fatal error, can't open config file '${settings.missing}': No such file or directory`,
    ]);
  const port = Number(settings.port);
  const line = (after: number, text: string, role = 'M') => ({
    after,
    text: `1:${role} ${formatDateTimeMs(start.at + after)} * ${text}`,
  });
  return createServingProgram(start, {
    ports: [port],
    mute: [port],
    stopsIn: 50,
    processes: [{ pid: 1, command: `redis-server *:${port}`, user: 999 }],
    log: [
      line(10, 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo', 'C'),
      line(
        11,
        `Redis version=${versionOf(start.image)}, bits=64, commit=00000000, modified=0, pid=1, just started`,
        'C',
      ),
      line(
        12,
        start.argv.length > 1
          ? 'Configuration loaded'
          : 'Warning: no config file specified, using the default config. In order to specify a config file use redis-server /path/to/redis.conf',
        'C',
      ),
      line(20, 'monotonic clock: POSIX clock_gettime'),
      line(30, `Running mode=standalone, port=${port}.`),
      line(40, 'Ready to accept connections tcp'),
    ],
    converse: (_, at, request) => handleRequest(start, settings, at, request),
  });
};

export const redis: Image = {
  repositories: {
    redis: {
      tags: /^(latest|([3-9]|10)(\.\d+){0,2})$/,
      distributions: ['alpine', 'debian'],
      megabytes: 52,
    },
  },
  system: 'debian',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['redis-server'],
  directory: '/data',
  bash: true,
  missingTools: missingFromDebianSlim,
  programs: { 'redis-server': run },
  commands: { 'redis-cli': redisCli(versionOf) },
  repls: { 'redis-cli': redisDialogue },
  env: (image) => ({ REDIS_DOWNLOAD_URL: `http://download.redis.io/releases/redis-${versionOf(image)}.tar.gz` }),
  idle: [2.2, 4.6],
  becomes: 'redis',
  cannotListen: (port, reason, at) => [
    `1:M ${formatDateTimeMs(at)} # Warning: Could not create server TCP listening socket *:${port}: bind: ${reason}`,
    `1:M ${formatDateTimeMs(at)} # Failed listening on port ${port} (tcp), aborting.`,
  ],
};
