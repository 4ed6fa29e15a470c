// The PostgreSQL images. Databases are stored in the data directory, so they outlive the container if it is on a
// volume.
import { textBefore } from '#lib/strings.ts';
import type { ContainerStartContext, FileChange } from '../program.ts';
import { createFailingProgram, createPrintingProgram, createServingProgram } from '../serving.ts';
import { type Image, missingFromDebianSlim, type ProgramFactory, resolveImageVersion } from './image.ts';
import { createPsqlRepl, pgIsReady, psql } from './sql/psql.ts';
import { handleSqlRequest, type SqlServerConfig, serializeSqlData } from './sql/server.ts';
import { formatDateTimeMs } from './timestamps.ts';

const versions = ['18.1', '17.7', '16.11', '15.15', '14.20', '13.23', '12.22', '11.22', '10.23', '9.6.24'];
const versionOf = (image: string): string => resolveImageVersion(image, versions);

function getDatabaseConfig({ env, image }: ContainerStartContext): SqlServerConfig & { directory: string } {
  const { POSTGRES_USER: user = 'postgres', POSTGRES_PASSWORD: password = '', POSTGRES_DB: database = user } = env;
  const version = versionOf(image);
  const directory = (
    env.PGDATA ??
    (Number.parseInt(version, 10) >= 18
      ? `/var/lib/postgresql/${Number.parseInt(version, 10)}/docker`
      : '/var/lib/postgresql/data')
  ).replace(/\/$/, '');
  return {
    directory,
    path: `${directory}/base/1`,
    dialect: 'postgres',
    version,
    initial: { databases: { postgres: {}, template0: {}, template1: {}, [database]: {} }, users: { [user]: password } },
  };
}

/** Returns the files that `initdb` creates. */
function buildInitdbFiles(
  start: ContainerStartContext,
  { directory, path, version, initial }: ReturnType<typeof getDatabaseConfig>,
): FileChange[] {
  const at = start.at + 1;
  const files = {
    PG_VERSION: `${version.split('.')[0]}\n`,
    'postgresql.conf': "listen_addresses = '*'\nmax_connections = 100\n",
    'pg_hba.conf': 'local   all   all                 trust\nhost    all   all   all           scram-sha-256\n',
  };
  return [
    ...Object.entries(files).map(([name, text]) => ({ at, path: `${directory}/${name}`, text })),
    { at, path, text: serializeSqlData(initial) },
  ];
}

const run: ProgramFactory = (start) => {
  if (start.argv.includes('--version') || start.argv.includes('-V'))
    return createPrintingProgram(start, `postgres (PostgreSQL) ${versionOf(start.image)}`);
  const kind = getDatabaseConfig(start);
  const isInitialized = start.file(`${kind.directory}/PG_VERSION`) !== undefined;
  if (!isInitialized && !start.env.POSTGRES_PASSWORD && start.env.POSTGRES_HOST_AUTH_METHOD !== 'trust')
    return createFailingProgram(start, 1, [
      'Error: Database is uninitialized and superuser password is not specified.',
      '       You must specify POSTGRES_PASSWORD to a non-empty value for the',
      '       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".',
      '',
      '       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all',
      '       connections without a password. This is *not* recommended.',
    ]);

  const startsIn = isInitialized ? 300 : 1800;
  const line = (after: number, text: string) => ({
    after,
    text: `${formatDateTimeMs(start.at + after)} UTC [1] LOG:  ${text}`,
    stream: 'stderr' as const,
  });
  const initdbFiles = buildInitdbFiles(start, kind);
  const program = createServingProgram(start, {
    ports: [5432],
    mute: [5432],
    startsIn,
    processes: [
      { pid: 1, command: 'postgres', user: 999 },
      ...[
        'checkpointer ',
        'background writer ',
        'walwriter ',
        'autovacuum launcher ',
        'logical replication launcher ',
      ].map((name, i) => ({
        pid: 27 + i + Number(i > 1),
        command: `postgres: ${name}`,
        user: 999,
      })),
    ],
    log: [
      { after: startsIn - 250, text: '' },
      {
        after: startsIn - 200,
        text: isInitialized
          ? 'PostgreSQL Database directory appears to contain a database; Skipping initialization'
          : 'PostgreSQL init process complete; ready for start up.',
      },
      { after: startsIn - 199, text: '' },
      line(
        startsIn - 100,
        `starting PostgreSQL ${kind.version} (Debian ${kind.version}-1.pgdg13+3) on x86_64-pc-linux-gnu, compiled by gcc (Debian 14.2.0-19) 14.2.0, 64-bit`,
      ),
      line(startsIn - 90, 'listening on IPv4 address "0.0.0.0", port 5432'),
      line(startsIn, 'database system is ready to accept connections'),
    ],
    converse: (_, at, request) => handleSqlRequest(start, kind, at, request),
  });
  return isInitialized ? program : { ...program, changes: (until) => initdbFiles.filter(({ at }) => at <= until) };
};

export const postgres: Image = {
  repositories: {
    postgres: {
      tags: /^(latest|(9|1\d|2[0-2])(\.\d+){0,2})$/,
      distributions: ['alpine', 'debian'],
      megabytes: 157,
    },
  },
  system: 'debian',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['postgres'],
  bash: true,
  missingTools: missingFromDebianSlim,
  programs: { postgres: run },
  commands: { psql: psql(versionOf), pg_isready: pgIsReady },
  repls: { psql: createPsqlRepl(versionOf) },
  env: (image) => ({
    PG_MAJOR: textBefore(versionOf(image), '.'),
    PG_VERSION: `${versionOf(image)}-1.pgdg13+3`,
    PGDATA: '/var/lib/postgresql/data',
  }),
  idle: [1.4, 33],
  becomes: 'postgres',
  cannotListen: (port, reason, at) => [
    `${formatDateTimeMs(at)} UTC [1] LOG:  could not bind IPv4 address "0.0.0.0": ${reason}`,
    `${formatDateTimeMs(at)} UTC [1] HINT:  Is another postmaster already running on port ${port}? If not, wait a few seconds and retry.`,
    `${formatDateTimeMs(at)} UTC [1] FATAL:  could not create any TCP/IP sockets`,
  ],
  // The directory is world-writable, so only a read-only file system (EROFS) causes a failure.
  writes: {
    '/var/run/postgresql': (reason, at, error) =>
      error === 30
        ? [
            `${formatDateTimeMs(at)} UTC [1] FATAL:  could not create lock file "/var/run/postgresql/.s.PGSQL.5432.lock": ${reason}`,
          ]
        : undefined,
  },
};

/** Bitnami's image uses different environment variable names and runs as an arbitrary UID. */
const runBitnami: ProgramFactory = (start) => {
  const own = Object.fromEntries(
    Object.entries(start.env).map(([name, value]) => [
      name.replace(
        /^POSTGRESQL_(USERNAME|PASSWORD|DATABASE)$/,
        (_, what: string) => `POSTGRES_${{ USERNAME: 'USER', DATABASE: 'DB' }[what] ?? what}`,
      ),
      value,
    ]),
  );
  return run({ ...start, env: own });
};
export const bitnamiPostgresql: Image = {
  ...postgres,
  repositories: { 'bitnami/postgresql': { tags: /^latest$/, megabytes: 105 } },
  user: 1001,
  entrypoint: ['/opt/bitnami/scripts/postgresql/entrypoint.sh'],
  programs: { postgres: runBitnami },
};
