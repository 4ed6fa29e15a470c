// The MySQL and MariaDB images. Databases are stored in the data directory, so they outlive the container if it is on a
// volume.

import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { executableFile } from '#linux/host/index.ts';
import { syncCommand } from '#linux/shell/index.ts';
import type { ContainerStartContext } from '../program.ts';
import { createFailingProgram, createPrintingProgram, createServingProgram } from '../serving.ts';
import { listDirectoryAt, readFileAt } from '../shell/files.ts';
import { type Image, missingFromDebianSlim, type ProgramFactory, resolveImageVersion } from './image.ts';
import { createMysqlRepl, mysqlAdmin, mysqlClient } from './sql/mysqlClient.ts';
import { handleSqlRequest, type SqlServerConfig, serializeSqlData } from './sql/server.ts';
import { formatDateTimeSeconds, formatIsoTime } from './timestamps.ts';

const versions = [
  '9.5.0',
  '8.4.7',
  '8.0.44',
  '5.7.44',
  '5.6.51',
  '12.1.2',
  '11.8.5',
  '11.4.9',
  '10.11.15',
  '10.6.24',
  '10.5.29',
];
const passwords = [
  'MYSQL_ROOT_PASSWORD',
  'MYSQL_ALLOW_EMPTY_PASSWORD',
  'MYSQL_RANDOM_ROOT_PASSWORD',
  'MARIADB_ROOT_PASSWORD',
  'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD',
  'MARIADB_RANDOM_ROOT_PASSWORD',
];

/** Reads the system variables that the files in conf.d and the command line set. */
function readVariables(start: ContainerStartContext): SqlServerConfig['variables'] {
  const directory = '/etc/mysql/conf.d/';
  const names = (listDirectoryAt(start, directory, start.at) ?? []).filter((name) => name.endsWith('.cnf'));
  const options = [...names.map((name) => readFileAt(start, directory + name, start.at)), ...start.argv].join('\n');
  return {
    hostname: start.hostname,
    server_id: Number(/^(?:--)?server[-_]id\s*=\s*(\d+)/m.exec(options)?.[1] ?? 1),
    super_read_only: Number(/^(--)?super[-_]read[-_]only( *= *(1|on))? *$/im.test(options)),
  };
}

function getDatabaseConfig(start: ContainerStartContext): SqlServerConfig {
  const { env, image } = start;
  const given = (name: string): string | undefined => env[`MYSQL_${name}`] ?? env[`MARIADB_${name}`];
  const user = given('USER');
  const database = given('DATABASE');
  const initial = {
    databases: {
      information_schema: {},
      mysql: {},
      performance_schema: {},
      sys: {},
      ...(database ? { [database]: {} } : {}),
    },
    users: { root: given('ROOT_PASSWORD') ?? '', ...(user ? { [user]: given('PASSWORD') ?? '' } : {}) },
  };
  return {
    path: '/var/lib/mysql/ibdata1',
    dialect: 'mysql',
    version: resolveImageVersion(image, versions),
    initial,
    variables: readVariables(start),
  };
}

const run: ProgramFactory = (start) => {
  const kind = getDatabaseConfig(start);
  if (start.argv.includes('--version') || start.argv.includes('-V'))
    return createPrintingProgram(
      start,
      `/usr/sbin/mysqld  Ver ${kind.version} for Linux on x86_64 (MySQL Community Server - GPL)`,
    );
  const isInitialized = start.file(kind.path) !== undefined;
  if (!isInitialized && !passwords.some((key) => start.env[key]))
    return createFailingProgram(start, 1, [
      `${formatDateTimeSeconds(start.at + 60)}+00:00 [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified`,
      '    You need to specify one of the following as an environment variable:',
      ...passwords.slice(0, 3).map((key) => `    - ${key}`),
    ]);
  const startsIn = isInitialized ? 1500 : 6000;
  const program = createServingProgram(start, {
    ports: [3306],
    mute: [3306],
    startsIn,
    processes: [{ pid: 1, command: 'mysqld', user: 999 }],
    log: [
      {
        after: 50,
        text: `${formatDateTimeSeconds(start.at + 50)}+00:00 [Note] [Entrypoint]: Entrypoint script for MySQL Server ${kind.version}-1.el9 started.`,
      },
      {
        after: startsIn,
        text: `${formatIsoTime(start.at + startsIn).replace('Z', '000Z')} 0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: '${kind.version}'  socket: '/var/run/mysqld/mysqld.sock'  port: 3306  MySQL Community Server - GPL.`,
        stream: 'stderr',
      },
    ],
    stopsIn: 1000,
    converse: (_, at, request) => handleSqlRequest(start, kind, at, request),
  });
  return isInitialized
    ? program
    : {
        ...program,
        changes: (until) =>
          until <= start.at ? [] : [{ at: start.at + 1, path: kind.path, text: serializeSqlData(kind.initial) }],
      };
};

const formatAbortLog = (at: number, ...problems: readonly string[]): string[] =>
  [...problems, '[MY-010119] [Server] Aborting'].map(
    (problem) => `${formatIsoTime(at).replace('Z', '000Z')} 0 [ERROR] ${problem}`,
  );

const microdnf = syncCommand(({ err }) => {
  err.push(formatLimitNotice('microdnf', 'Use "kubectl debug" with an image that has the tool.'));
  return 1;
});

const commands = { mysql: mysqlClient, mysqladmin: mysqlAdmin };
const files = { '/usr/bin/mysql': executableFile('mysql').text };

/** Since 8.0, the default image is based on Oracle Linux. */
const oracleLinux: Partial<Image> = {
  missingTools: [...missingFromDebianSlim, 'apt', 'apt-get'],
  commands: { ...commands, microdnf },
  files: {
    ...files,
    '/etc/os-release':
      'NAME="Oracle Linux Server"\nVERSION="9.6"\nID="ol"\nID_LIKE="fedora"\nVERSION_ID="9.6"\nPRETTY_NAME="Oracle Linux Server 9.6"\n',
  },
};

export const mysql: Image = {
  repositories: {
    mysql: {
      tags: /^(latest|lts|innovation|([589]|10|2[6-9])(\.\d+){0,2})(-debian)?$/,
      distributions: ['debian', 'oracle'],
      megabytes: 242,
    },
  },
  system: 'debian',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['mysqld'],
  bash: true,
  missingTools: missingFromDebianSlim,
  programs: { mysqld: run },
  commands,
  files,
  variant: (tag) => (/^5|debian/.test(tag) ? {} : oracleLinux),
  repls: { mysql: createMysqlRepl((image) => resolveImageVersion(image, versions), 'MySQL') },
  env: (image) => ({ MYSQL_VERSION: resolveImageVersion(image, versions) }),
  idle: [6, 410],
  becomes: 'mysql',
  cannotListen: (port, reason, at) =>
    formatAbortLog(
      at,
      `[MY-010262] [Server] Can't start server: Bind on TCP/IP port: ${reason}`,
      `[MY-010257] [Server] Do you already have another mysqld server running on port: ${port} ?`,
    ),
  writes: {
    '/tmp': (reason, at, error) =>
      formatAbortLog(
        at,
        `[MY-012929] [InnoDB] Unable to create temporary file; errno: ${error}`,
        `[MY-010020] [Server] Data Dictionary initialization failed. (${reason})`,
      ),
  },
};

const mariadbDialogue = createMysqlRepl((image) => resolveImageVersion(image, versions), 'MariaDB');

export const mariadb: Image = {
  ...mysql,
  repositories: {
    mariadb: { tags: /^(latest|lts|1[0-5](\.\d+){0,2})(-[a-z0-9]+)?$/, distributions: ['ubuntu'], megabytes: 123 },
  },
  variant: () => ({}),
  command: ['mariadbd'],
  programs: { mariadbd: run, mysqld: run },
  commands: { mariadb: mysqlClient, mysql: mysqlClient, 'mariadb-admin': mysqlAdmin, mysqladmin: mysqlAdmin },
  repls: { mariadb: mariadbDialogue, mysql: mariadbDialogue },
  env: (image) => ({ MARIADB_VERSION: resolveImageVersion(image, versions) }),
  idle: [2, 92],
};
