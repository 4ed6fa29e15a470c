// The psql client, with a few common meta-commands, and pg_isready.
import {
  type CommandCall,
  compileOptionSpecs,
  defineTool,
  parseToolOptions,
  readAll,
  type ShellCommand,
  type ShellProgram,
  type ToolOptions,
} from '#linux/shell/index.ts';
import type { ClientRepl } from '../../shell/repl.ts';
import { worldOf } from '../../shell/tools/common.ts';
import { type ProtocolReply, sendProtocolRequest } from '../protocolClient.ts';
import type { SqlValue } from './expressions.ts';
import type { SqlResponse, SqlStatementOutcome } from './server.ts';

interface Settings {
  host: string | undefined;
  port: number;
  user: string;
  database: string;
  password: string | undefined;
  isBare: boolean;
  isAligned: boolean;
}

const optionSpecs = [
  ...[
    'command|c=',
    'dbname|d=',
    'file|f=',
    'host|h=',
    'log-file|L=',
    '!output|o=',
    'port|p=',
    '!pset|P=',
    '!field-separator|F=',
    '!record-separator|R=',
    'table-attr|T=',
    'username|U=',
    'set|v|variable=',
  ],
  ...[
    'no-align|A',
    '!echo-all|a',
    'echo-errors|b',
    '!echo-queries|e',
    'echo-hidden|E',
    '!html|H',
    '!list|l',
    'no-readline|n',
    'quiet|q',
    'single-step|s',
    'single-line|S',
    'tuples-only|t',
  ],
  ...[
    'version|V',
    'no-password|w',
    'password|W',
    '!expanded|x',
    'no-psqlrc|X',
    '!field-separator-zero|z',
    'record-separator-zero|0',
    'single-transaction|1',
    '!csv',
    'help|?',
  ],
];

const address = /^postgres(?:ql)?:\/\/(?:([^:@]*)(?::([^@]*))?@)?([^:/]+)?(?::(\d+))?\/?(\w*)/;

function resolveSettings(options: ToolOptions, env: CommandCall['env']): Settings {
  const { words } = options;
  const [, user, password, host, port, database] = address.exec(words[0] ?? options.value('dbname') ?? '') ?? [];
  const name = options.value('username') ?? user ?? words[1] ?? env.PGUSER ?? 'root';
  return {
    host: options.value('host') ?? host ?? env.PGHOST,
    port: Number(options.value('port') ?? port ?? env.PGPORT ?? 5432),
    user: name,
    database: database ?? options.value('dbname') ?? words[0] ?? env.PGDATABASE ?? name,
    password: password ?? env.PGPASSWORD,
    isBare: options.has('tuples-only'),
    isAligned: !options.has('no-align'),
  };
}

const formatValue = (value: SqlValue): string => {
  if (typeof value === 'boolean') return value ? 't' : 'f';
  return String(value ?? '');
};

function formatTable(
  columns: readonly string[],
  rows: readonly (readonly SqlValue[])[],
  { isBare, isAligned }: Settings,
  title?: string,
): string {
  const count = `(${rows.length} row${rows.length === 1 ? '' : 's'})`;
  const cells = rows.map((row) => row.map(formatValue));
  if (!isAligned)
    return [...(isBare ? [] : [columns.join('|')]), ...cells.map((row) => row.join('|')), ...(isBare ? [] : [count])]
      .map((line) => `${line}\n`)
      .join('');

  const widths = columns.map((column, i) => Math.max(column.length, ...cells.map((row) => (row[i] as string).length)));
  const centered = (text: string, width: number): string =>
    ' '.repeat(Math.floor((width - text.length) / 2)) + text + ' '.repeat(Math.ceil((width - text.length) / 2));
  const head = columns.map((column, i) => ` ${centered(column, widths[i] as number)} `).join('|');
  const line = widths.map((width) => '-'.repeat(width + 2)).join('+');
  const isNumber = (i: number): boolean => rows.length > 0 && rows.every((row) => typeof row[i] === 'number');
  const body = cells.map((row) =>
    row
      .map(
        (cell, i) =>
          ` ${isNumber(i) ? cell.padStart(widths[i] as number) : cell.padEnd(widths[i] as number)}${i === row.length - 1 && !isNumber(i) ? '' : ' '}`,
      )
      .join('|')
      .trimEnd(),
  );
  const heading = title ? [centered(title, line.length).trimEnd()] : [];
  return `${[...(isBare ? [] : [...heading, head.trimEnd().length < head.length ? head : head, line]), ...body, ...(isBare ? [] : [count])].join('\n')}\n\n`;
}

function formatConnectionError(reply: Extract<ProtocolReply, { why: string }>, { host, port }: Settings): string {
  const socket = '"/var/run/postgresql/.s.PGSQL.5432"';
  if (reply.why === 'unknown')
    return `psql: error: could not translate host name "${host}" to address: ${reply.message}`;
  if (host === undefined)
    return `psql: error: connection to server on socket ${socket} failed: No such file or directory\n\tIs the server running locally and accepting connections on that socket?`;
  const reason = {
    refused: 'Connection refused',
    timeout: 'Connection timed out',
    unreachable: 'No route to host',
    other: 'received invalid response to SSL negotiation: H',
  }[reply.why];
  return `psql: error: connection to server at "${host}" (${reply.address}), port ${port} failed: ${reason}${reply.why === 'other' ? '' : '\n\tIs the server running on that host and accepting TCP/IP connections?'}`;
}

function formatLoginError(
  cause: Extract<SqlResponse, { refused: string }>['refused'],
  address: string,
  { host, port, user, database, password }: Settings,
): string {
  const server =
    host === undefined ? 'on socket "/var/run/postgresql/.s.PGSQL.5432"' : `at "${host}" (${address}), port ${port}`;
  const reason = {
    role: `role "${user}" does not exist`,
    database: `database "${database}" does not exist`,
    password: `password authentication failed for user "${user}"`,
  }[cause];
  return `psql: error: connection to server ${server} failed: ${cause === 'password' && password === undefined ? 'fe_sendauth: no password supplied' : `FATAL:  ${reason}`}`;
}

/** Translates `\l`, `\dt` and `\d` into `show` statements, in place of the catalog queries that real psql sends. */
function translateMetaCommand(command: string): { statement: string; title: string } | undefined {
  if (/^\\l\+?$/.test(command)) return { statement: 'show databases', title: 'List of databases' };
  return /^\\dt?\+?$/.test(command) ? { statement: 'show tables', title: 'List of relations' } : undefined;
}

function print(
  call: CommandCall,
  outcome: SqlStatementOutcome,
  settings: Settings,
  command: string,
  title: string | undefined,
): number {
  if ('error' in outcome) {
    const { postgres, near } = outcome.error;
    const at = near ? command.toLowerCase().indexOf(near.toLowerCase()) : -1;
    call.err.push(`ERROR:  ${postgres}\n${at >= 0 ? `LINE 1: ${command}\n${' '.repeat(8 + at)}^\n` : ''}`);
    return 1;
  }
  const { columns, rows = [], tag } = outcome.result;
  if (!columns) call.out.push(`${tag}\n`);
  else if (title === 'List of relations') {
    if (rows.length === 0) call.err.push('Did not find any relations.\n');
    else
      call.out.push(
        formatTable(
          ['Schema', 'Name', 'Type', 'Owner'],
          rows.map(([name]) => ['public', name as SqlValue, 'table', settings.user]),
          settings,
          title,
        ),
      );
  } else if (title)
    call.out.push(
      formatTable(
        ['Name', 'Owner', 'Encoding'],
        rows.map(([name]) => [name as SqlValue, 'postgres', 'UTF8']),
        settings,
        title,
      ),
    );
  else call.out.push(formatTable(columns, rows, settings));
  return 0;
}

const connectCommandPattern = /^\\c(?:onnect)?\s+(\w+)/;

function* runCommand(call: CommandCall, settings: Settings, command: string): ShellProgram<number> {
  const chosen = connectCommandPattern.exec(command.trim())?.[1];
  if (chosen !== undefined) {
    const status = yield* runCommand(call, { ...settings, database: chosen }, '');
    if (status === 0) call.out.push(`You are now connected to database "${chosen}" as user "${settings.user}".\n`);
    return status;
  }

  const own = translateMetaCommand(command.trim());
  if (!own && command.trim().startsWith('\\')) {
    call.err.push(`invalid command ${command.trim().split(/\s/)[0]}\nTry \\? for help.\n`);
    return 1;
  }

  const { host, port, user, database, password } = settings;
  const headers = { user, database, ...(password === undefined ? {} : { password }) };
  const reply = yield* sendProtocolRequest(call, host ?? 'localhost', port, {
    language: 'postgres',
    text: own?.statement ?? command,
    headers,
  });
  if ('why' in reply) {
    call.err.push(`${formatConnectionError(reply, settings)}\n`);
    return 2;
  }

  const greeting = JSON.parse(reply.answer.body) as SqlResponse;
  if ('refused' in greeting) {
    call.err.push(`${formatLoginError(greeting.refused, reply.address, settings)}\n`);
    return 2;
  }

  return greeting.said.reduce((status, each) => print(call, each, settings, command, own?.title) || status, 0);
}

export const psql = (versionOf: (image: string) => string): ShellCommand =>
  defineTool(
    optionSpecs,
    function* (call, options) {
      if (options.has('version')) {
        call.out.push(`psql (PostgreSQL) ${versionOf(worldOf(call).start.image)}\n`);
        return 0;
      }

      const file = options.value('file');
      const text = file === undefined ? undefined : call.shell.readFile(file);
      const commands = options.has('command') ? options.values('command') : [text ?? (yield* readAll(call.input))];
      const settings = resolveSettings(options, call.env);
      let status = 0;
      for (const command of commands)
        for (const line of command.trim().startsWith('\\') ? command.split('\n') : [command])
          status = (yield* runCommand(call, settings, line)) || status;

      return status;
    },
    { usage: 'psql: hint: Try "psql --help" for more information.\n' },
  );

export const createPsqlRepl = (versionOf: (image: string) => string): ClientRepl => ({
  isOpenedBy: (args) => !args.some((arg) => /^-[a-zA-Z]*[cfVl]|^--(command|file|version|list|help)/.test(arg)),
  greeting: ({ start }) =>
    `psql (${versionOf(start.image)} (Debian ${versionOf(start.image)}-1.pgdg13+3))\nType "help" for help.\n\n`,
  prompt(args, { start }, isContinuation) {
    const { database, user } = resolveSettings(parseToolOptions(args, compileOptionSpecs(optionSpecs)), start.env);
    return `${database}${isContinuation ? '-' : '='}${user === 'postgres' ? '#' : '>'} `;
  },
  isIncomplete: (text) => text.trim() !== '' && !/^\s*\\|;\s*$/.test(text),
  isEndedBy: (text) => /^(\\q|exit|quit);?$/.test(text),
  after(args, text) {
    const chosen = connectCommandPattern.exec(text.trim())?.[1];
    return chosen === undefined ? args : [...args, '-d', chosen];
  },
});

/** pg_isready: prints whether the server accepts connections. */
export const pgIsReady: ShellCommand = defineTool(optionSpecs, function* (call, options) {
  const { host, port } = resolveSettings(options, call.env);
  const reply = yield* sendProtocolRequest(call, host ?? 'localhost', port, { language: 'postgres', text: '' });
  const isAccepting = !('why' in reply);
  call.out.push(
    `${host ?? '/var/run/postgresql'}:${port} - ${isAccepting ? 'accepting connections' : 'no response'}\n`,
  );
  return isAccepting ? 0 : 2;
});
