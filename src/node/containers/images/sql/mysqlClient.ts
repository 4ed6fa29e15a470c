// The mysql and mysqladmin clients.
import {
  type CommandCall,
  compileOptionSpecs,
  OptionError,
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
import type { SqlResponse } from './server.ts';

interface Settings {
  host: string | undefined;
  port: number;
  user: string;
  password: string | undefined;
  database: string;
  words: readonly string[];
  isBare: boolean;
  isTable: boolean;
}

const optionSpecs = [
  ...[
    'host|h=',
    'port|P=',
    'user|u=',
    'password|p=?',
    'execute|e=',
    'database|D=',
    'socket|S=',
    'protocol=',
    'ssl-mode=',
    'ssl=?',
    'skip-ssl',
    'default-character-set=',
    'connect-timeout=',
    'defaults-file=',
  ],
  ...[
    'silent|s',
    'skip-column-names|N',
    'batch|B',
    'table|t',
    'raw|r',
    'vertical|E',
    'html|H',
    'xml|X',
    'force|f',
    'verbose|v',
    'version|V',
    'compress|C',
    'quick|q',
    'wait|w',
    'no-auto-rehash|A',
    'help|?|I',
  ],
];

const resolveSettings = (options: ToolOptions, env: CommandCall['env'], isTerminal: boolean): Settings => {
  const host = options.value('host');
  return {
    host: host === 'localhost' ? undefined : host,
    port: Number(options.value('port') ?? 3306),
    user: options.value('user') ?? 'root',
    password: options.value('password') || env.MYSQL_PWD,
    database: options.value('database') ?? '',
    words: options.words,
    isBare: options.has('silent') || options.has('skip-column-names'),
    isTable:
      options.has('table') ||
      (isTerminal && !['silent', 'skip-column-names', 'batch'].some((name) => options.has(name))),
  };
};

/** Defines a client command that reports option errors in MySQL's format. */
const defineClient = (program: (call: CommandCall, options: ToolOptions) => ShellProgram<number>): ShellCommand =>
  function* (call) {
    let options: ToolOptions;
    try {
      options = parseToolOptions(call.args, compileOptionSpecs(optionSpecs));
    } catch (error) {
      if (!(error instanceof OptionError)) throw error;
      const unknown =
        /^unrecognized option '(.+)'$/.exec(error.message)?.[1] ?? `-${/-- '(.)'$/.exec(error.message)?.[1]}`;
      call.err.push(
        `${call.name}: [ERROR] ${error.message.includes('argument') ? error.message : `unknown option '${unknown}'.`}\n`,
      );
      return 2;
    }
    return yield* program(call, options);
  };

const formatValue = (value: SqlValue): string => {
  if (value === null) return 'NULL';
  return String(typeof value === 'boolean' ? Number(value) : value);
};

function formatTable(
  columns: readonly string[],
  rows: readonly (readonly SqlValue[])[],
  { isBare, isTable }: Settings,
): string {
  const cells = rows.map((row) => row.map(formatValue));
  if (!isTable)
    return rows.length === 0
      ? ''
      : [...(isBare ? [] : [columns]), ...cells].map((row) => `${row.join('\t')}\n`).join('');
  if (rows.length === 0) return 'Empty set (0.00 sec)\n\n';
  const widths = columns.map((column, i) => Math.max(column.length, ...cells.map((row) => (row[i] as string).length)));
  const line = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const rowOf = (row: readonly string[], isHead = false): string =>
    `|${row.map((cell, i) => ` ${!isHead && rows.every((each) => typeof each[i] === 'number') ? cell.padStart(widths[i] as number) : cell.padEnd(widths[i] as number)} `).join('|')}|`;
  return `${[line, rowOf(columns, true), line, ...cells.map((row) => rowOf(row)), line].join('\n')}\n`;
}

function formatConnectionError(reply: Extract<ProtocolReply, { why: string }>, { host, port }: Settings): string {
  if (host === undefined)
    return "ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)";
  if (reply.why === 'unknown')
    return `ERROR 2005 (HY000): Unknown MySQL server host '${host}' (${reply.isTemporary ? -3 : -2})`;
  if (reply.why === 'other')
    return "ERROR 2013 (HY000): Lost connection to MySQL server at 'reading initial communication packet', system error: 0";
  return `ERROR 2003 (HY000): Can't connect to MySQL server on '${host}:${port}' (${{ refused: 111, timeout: 110, unreachable: 113 }[reply.why]})`;
}

const warnAboutPassword = (call: CommandCall, { password }: Settings): void => {
  if (password !== undefined && call.env.MYSQL_PWD === undefined)
    call.err.push(`${call.name}: [Warning] Using a password on the command line interface can be insecure.\n`);
};

/** The line after a statement's result. `rowCount` is undefined if the statement returns no table. */
function formatSummary(rowCount: number | undefined, tag: string): string {
  if (rowCount === undefined)
    return `Query OK, ${formatRowCount(Number(/\d+$/.exec(tag)?.[0] ?? 0))} affected (0.01 sec)\n\n`;
  return rowCount > 0 ? `${formatRowCount(rowCount)} in set (0.00 sec)\n\n` : '';
}

function formatAccessDenied(call: CommandCall, { host, user, password }: Settings): string {
  const from = host === undefined ? 'localhost' : worldOf(call).start.ip;
  return `ERROR 1045 (28000): Access denied for user '${user}'@'${from}' (using password: ${password === undefined ? 'NO' : 'YES'})\n`;
}

export const mysqlClient = defineClient(function* (call, options) {
  const settings = resolveSettings(options, call.env, call.out.terminal);
  const { host, port, user, password, words, database } = settings;
  if (options.has('version')) {
    call.out.push(
      `mysql  Ver ${/:(\d+\.\d+\.\d+)/.exec(worldOf(call).start.image)?.[1] ?? '9.5.0'} for Linux on x86_64 (MySQL Community Server - GPL)\n`,
    );
    return 0;
  }

  const text = options.value('execute') ?? (yield* readAll(call.input));
  const isInteractive = !options.has('execute') && call.input.terminal && text !== '';
  if (!isInteractive) warnAboutPassword(call, settings);

  const headers = { user, database: database || (words[0] ?? ''), ...(password === undefined ? {} : { password }) };
  const reply = yield* sendProtocolRequest(call, host ?? 'localhost', port, { language: 'mysql', text, headers });
  if ('why' in reply) {
    call.err.push(`${formatConnectionError(reply, settings)}\n`);
    return 1;
  }

  const greeting = JSON.parse(reply.answer.body) as SqlResponse;
  if ('refused' in greeting) {
    call.err.push(
      greeting.refused === 'database'
        ? `ERROR 1049 (42000): Unknown database '${headers.database}'\n`
        : formatAccessDenied(call, settings),
    );
    return 1;
  }

  if (isInteractive && useStatementPattern.test(text.trim())) call.out.push('Database changed\n');
  for (const outcome of greeting.said) {
    if ('error' in outcome) {
      const [code, state, problem] = outcome.error.mysql;
      call.err.push(`ERROR ${code} (${state})${isInteractive ? '' : ' at line 1'}: ${problem}\n`);
      return 1;
    }
    const { columns, rows = [], tag } = outcome.result;
    if (columns) call.out.push(formatTable(columns, rows, settings));
    if (isInteractive) call.out.push(formatSummary(columns && rows.length, tag));
  }

  return 0;
});

const formatRowCount = (rows: number): string => `${rows} row${rows === 1 ? '' : 's'}`;
const useStatementPattern = /^use\s+[`"]?([\w-]+)/i;

export const createMysqlRepl = (versionOf: (image: string) => string, brand: 'MySQL' | 'MariaDB'): ClientRepl => ({
  isOpenedBy: (args) => !args.some((arg) => /^-[eV]|^--(execute|version|help)/.test(arg)),
  greeting({ start }) {
    const version = versionOf(start.image);
    const [monitor, server, owner] =
      brand === 'MySQL'
        ? [
            'MySQL',
            `${version} MySQL Community Server - GPL`,
            'Oracle and/or its affiliates.\n\nOracle is a registered trademark of Oracle Corporation and/or its\naffiliates. Other names may be trademarks of their respective\nowners.',
          ]
        : [
            'MariaDB',
            `${version}-MariaDB-ubu2404 mariadb.org binary distribution`,
            'Oracle, MariaDB Corporation Ab and others.',
          ];
    return `Welcome to the ${monitor} monitor.  Commands end with ; or \\g.\nYour ${brand} connection id is 8\nServer version: ${server}\n\nCopyright (c) 2000, ${brand === 'MySQL' ? 2025 : 2018}, ${owner}\n\nType 'help;' or '\\h' for help. Type '\\c' to clear the current input statement.\n\n`;
  },
  prompt(args, { start }, isContinuation) {
    if (isContinuation) return '    -> ';
    const { database, words } = resolveSettings(
      parseToolOptions(args, compileOptionSpecs(optionSpecs)),
      start.env,
      true,
    );
    return brand === 'MySQL' ? 'mysql> ' : `MariaDB [${database || words[0] || '(none)'}]> `;
  },
  isIncomplete: (text) => text.trim() !== '' && !useStatementPattern.test(text.trim()) && !/(;|\\[gG])\s*$/.test(text),
  isEndedBy: (text) => /^(\\q|exit|quit);?$/i.test(text),
  exitMessage: 'Bye\n',
  after(args, text) {
    const used = useStatementPattern.exec(text.trim())?.[1];
    return used === undefined ? args : [...args, '-D', used];
  },
});

/** mysqladmin `ping`, `status` and `version`. */
export const mysqlAdmin = defineClient(function* (call, options) {
  const settings = resolveSettings(options, call.env, call.out.terminal);
  const { host, port, user, password, words } = settings;
  warnAboutPassword(call, settings);
  const reply = yield* sendProtocolRequest(call, host ?? 'localhost', port, {
    language: 'mysql',
    text: '',
    headers: { user, ...(password === undefined ? {} : { password }) },
  });
  if ('why' in reply) {
    call.err.push(
      `${call.name}: connect to server at '${host ?? 'localhost'}' failed\nerror: '${formatConnectionError(reply, settings).replace(/^ERROR \d+ \(\w+\): /, '')}'\n`,
    );
    return 1;
  }
  // Even a rejected login shows that the server is alive.
  call.out.push(
    words.includes('ping')
      ? 'mysqld is alive\n'
      : 'Uptime: 120  Threads: 2  Questions: 5  Slow queries: 0  Opens: 130  Flush tables: 3  Open tables: 49\n',
  );
  return 0;
});
