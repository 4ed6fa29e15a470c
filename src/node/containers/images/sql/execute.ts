// Executes SQL statements against a simulated database.
import { getOwn } from '#lib/json.ts';
import {
  compareSqlValues,
  readExpression,
  readExpressionList,
  type SqlExpression,
  type SqlRow,
  type SqlSession,
  type SqlValue,
} from './expressions.ts';
import { SqlError, SqlTokenReader, tokenizeSql } from './tokens.ts';

interface SqlTable {
  columns: { name: string; type: string; isSerial?: true }[];
  rows: Record<string, SqlValue>[];
}

/** All of a server's data: databases with their tables, and users with their passwords. */
export interface SqlServerData {
  databases: Record<string, Record<string, SqlTable>>;
  users: Record<string, string>;
  /** The server that a MySQL replica replicates from. */
  source?: { host: string; user: string; password: string; isRunning: boolean };
}

export interface SqlResult {
  /** The result set's columns. Absent, along with `rows`, if the statement returns only a command tag. */
  columns?: string[];
  rows?: SqlValue[][];
  /** The PostgreSQL command tag, such as `INSERT 0 1`. */
  tag: string;
  changed: boolean;
}

interface Context {
  held: SqlServerData;
  session: SqlSession;
  reader: SqlTokenReader;
}

const done = (tag: string): SqlResult => ({ tag, changed: true });

/** Reads a table's name. In MySQL, a qualifier selects the database for this statement. In PostgreSQL, it is a schema. */
function readTableName(context: Context): string {
  const { reader, session } = context;
  const [name, qualifier] = reader.qualifiedName().reverse();
  if (qualifier !== undefined && session.dialect === 'mysql') context.session = { ...session, database: qualifier };
  return name as string;
}

function tablesOf({ held: data, session: { database } }: Context): Record<string, SqlTable> {
  const found = getOwn(data.databases, database);
  if (!found)
    throw new SqlError(
      `database "${database}" does not exist`,
      database ? [1049, '42000', `Unknown database '${database}'`] : [1046, '3D000', 'No database selected'],
    );
  return found;
}

function tableOf(context: Context, name: string): SqlTable {
  const found = getOwn(tablesOf(context), name);
  if (!found)
    throw new SqlError(
      `relation "${name}" does not exist`,
      [1146, '42S02', `Table '${context.session.database}.${name}' doesn't exist`],
      name,
    );
  return found;
}

function createTable(context: Context): SqlResult {
  const { reader } = context;
  const isConditional = reader.take('if', 'not', 'exists');
  const name = readTableName(context);
  const tables = tablesOf(context);
  if (getOwn(tables, name)) {
    if (isConditional) return { tag: 'CREATE TABLE', changed: false };
    throw new SqlError(`relation "${name}" already exists`, [1050, '42S01', `Table '${name}' already exists`]);
  }

  reader.need('(');
  const columns: SqlTable['columns'] = [];
  for (let isOpen = true; isOpen;) {
    const words: string[] = [];
    for (;;) {
      const { text, sort } = reader.word();
      if (sort === 'sign' && (text === ',' || text === ')')) {
        isOpen = text === ',';
        break;
      }
      if (sort === 'sign' && text === '(') reader.skipBrackets();
      else words.push(text);
    }
    const [column = '', type = 'text', ...rest] = words;
    if (!['primary', 'foreign', 'unique', 'constraint', 'key', 'index'].includes(column))
      columns.push({
        name: column,
        type,
        ...(/serial/.test(type) || rest.includes('auto_increment') || rest.includes('generated')
          ? { isSerial: true as const }
          : {}),
      });
  }

  tables[name] = { columns, rows: [] };
  return done('CREATE TABLE');
}

function create(context: Context): SqlResult {
  const { reader, held: data } = context;
  if (reader.take('table')) return createTable(context);
  if (reader.take('database') || reader.take('schema')) {
    const isConditional = reader.take('if', 'not', 'exists');
    const name = reader.name();
    const exists = getOwn(data.databases, name) !== undefined;
    if (exists && !isConditional)
      throw new SqlError(`database "${name}" already exists`, [
        1007,
        'HY000',
        `Can't create database '${name}'; database exists`,
      ]);
    if (!exists) data.databases[name] = {};
    return done('CREATE DATABASE');
  }

  if (!reader.take('user') && !reader.take('role')) throw reader.wrong();
  reader.take('if', 'not', 'exists');

  const name = reader.name();
  let password = '';
  while (reader.next) {
    const { text, sort } = reader.word();
    if (sort === 'string' && text !== '%' && text !== 'localhost') password = text;
  }

  data.users[name] = password;
  return done('CREATE ROLE');
}

function drop(context: Context): SqlResult {
  const { reader, held: data } = context;
  const isTable = reader.take('table');
  if (!isTable && !reader.take('database')) throw reader.wrong();

  const isConditional = reader.take('if', 'exists');
  const name = readTableName(context);
  const all: Record<string, unknown> = isTable ? tablesOf(context) : data.databases;
  if (!Object.hasOwn(all, name) && !isConditional)
    throw isTable
      ? new SqlError(`table "${name}" does not exist`, [
          1051,
          '42S02',
          `Unknown table '${context.session.database}.${name}'`,
        ])
      : new SqlError(`database "${name}" does not exist`, [
          1008,
          'HY000',
          `Can't drop database '${name}'; database doesn't exist`,
        ]);

  delete all[name];
  return done(isTable ? 'DROP TABLE' : 'DROP DATABASE');
}

function insert(context: Context): SqlResult {
  const { reader, session } = context;
  reader.need('into');

  const table = tableOf(context, readTableName(context));
  const names: string[] = [];
  if (reader.take('('))
    while (!reader.take(')')) {
      names.push(reader.name());
      reader.take(',');
    }

  const columns = names.length > 0 ? names : table.columns.map(({ name }) => name);
  if (!reader.take('values')) throw reader.wrong();

  let count = 0;
  do {
    reader.need('(');
    const values = readExpressionList(reader).map((each) => each.of({}, session, []));
    if (values.length !== columns.length)
      throw new SqlError(
        `INSERT has ${values.length > columns.length ? 'more expressions than target columns' : 'more target columns than expressions'}`,
        [1136, '21S01', `Column count doesn't match value count at row ${count + 1}`],
      );
    const row: Record<string, SqlValue> = {};
    for (const { name, isSerial } of table.columns)
      row[name] =
        values[columns.indexOf(name)] ??
        (isSerial ? Math.max(0, ...table.rows.map((each) => Number(each[name]))) + 1 : null);
    table.rows.push(row);
    count++;
  } while (reader.take(','));

  return done(`INSERT 0 ${count}`);
}

/** Parses an optional `where` clause and returns the matching rows. */
function filterRows({ reader, session }: Context, rows: readonly SqlRow[]): SqlRow[] {
  const test = reader.take('where') ? readExpression(reader) : undefined;
  return test ? rows.filter((row) => Boolean(test.of(row, session, rows))) : [...rows];
}

function select(context: Context): SqlResult {
  const { reader, session } = context;
  const columns: SqlExpression[] = [];
  let isAll = false;
  do {
    if (reader.take('*')) {
      isAll = true;
      continue;
    }
    const startIndex = reader.at;
    const column = readExpression(reader);
    // MySQL names a column after the source text of its expression.
    const name = session.dialect === 'mysql' ? reader.since(startIndex) : column.name;
    columns.push({ ...column, name: reader.take('as') ? reader.name() : name });
  } while (reader.take(','));

  const table = reader.take('from') ? tableOf(context, readTableName(context)) : undefined;
  const rows = filterRows(context, table?.rows ?? [{}]);
  if (reader.take('order')) {
    reader.need('by');
    const by = readExpression(reader);
    const sign = reader.take('desc') ? -1 : 1;
    reader.take('asc');
    rows.sort((a, b) => sign * compareSqlValues(by.of(a, session, rows), by.of(b, session, rows)));
  }

  const limit = reader.take('limit') ? Number(reader.word().text) : rows.length;
  if (reader.next) throw reader.wrong();

  const shown = [
    ...(isAll
      ? (table?.columns ?? []).map(({ name }): SqlExpression => ({ name, of: (row) => row[name] ?? null }))
      : []),
    ...columns,
  ];
  const isAggregate = columns.some((column) => column.isWhole);
  const from = isAggregate ? [rows[0] ?? {}] : rows.slice(0, limit);
  return {
    columns: shown.map(({ name }) => name),
    rows: from.map((row) => shown.map((column) => column.of(row, session, rows))),
    tag: `SELECT ${from.length}`,
    changed: false,
  };
}

function update(context: Context): SqlResult {
  const { reader, session } = context;
  const table = tableOf(context, readTableName(context));
  reader.need('set');

  const changes: { name: string; value: SqlExpression }[] = [];
  do {
    const name = reader.name();
    reader.need('=');
    changes.push({ name, value: readExpression(reader) });
  } while (reader.take(','));

  const rows = filterRows(context, table.rows) as Record<string, SqlValue>[];
  for (const row of rows)
    Object.assign(row, Object.fromEntries(changes.map(({ name, value }) => [name, value.of(row, session, rows)])));
  return done(`UPDATE ${rows.length}`);
}

function remove(context: Context): SqlResult {
  const { reader } = context;
  reader.need('from');
  const table = tableOf(context, readTableName(context));
  const rows = filterRows(context, table.rows);
  table.rows = table.rows.filter((row) => !rows.includes(row));
  return done(`DELETE ${rows.length}`);
}

function show(context: Context): SqlResult {
  const { reader, held: data, session } = context;
  const of = (column: string, names: readonly string[]): SqlResult => ({
    columns: [column],
    rows: names.map((name) => [name]),
    tag: 'SHOW',
    changed: false,
  });
  if (reader.take('databases') || reader.take('schemas')) return of('Database', Object.keys(data.databases).sort());
  if (reader.take('tables')) return of(`Tables_in_${session.database}`, Object.keys(tablesOf(context)).sort());
  if (reader.take('variables'))
    return { columns: ['Variable_name', 'Value'], rows: [['version', session.version]], tag: 'SHOW', changed: false };
  throw reader.wrong();
}

function describe(context: Context): SqlResult {
  const table = tableOf(context, readTableName(context));
  return {
    columns: ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'],
    rows: table.columns.map(({ name, type, isSerial }) => [
      name,
      type,
      'YES',
      '',
      null,
      isSerial ? 'auto_increment' : '',
    ]),
    tag: 'DESCRIBE',
    changed: false,
  };
}

const statementHandlers: Readonly<Record<string, (context: Context) => SqlResult>> = {
  create,
  drop,
  insert,
  select,
  update,
  delete: remove,
  show,
  describe,
  desc: describe,
};
/** Statements that are accepted but have no observable effect in the simulation. */
const noopStatements = [
  'begin',
  'commit',
  'rollback',
  'set',
  'grant',
  'revoke',
  'flush',
  'alter',
  'analyze',
  'vacuum',
  'lock',
  'unlock',
];

export function executeSql(data: SqlServerData, session: SqlSession, statement: string): SqlResult {
  const reader = new SqlTokenReader(tokenizeSql(statement, session.dialect));
  const verb = reader.next?.text.toLowerCase() ?? '';
  if (noopStatements.includes(verb)) return { tag: verb.toUpperCase(), changed: false };
  const handler = getOwn(statementHandlers, verb);
  if (!handler) throw reader.wrong();
  reader.word();
  return handler({ held: data, session, reader });
}
