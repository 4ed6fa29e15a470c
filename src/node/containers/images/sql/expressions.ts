// Parses SQL expressions into functions that evaluate them for a row.
import { getOwn } from '#lib/json.ts';
import { compareText, escapeRegExp } from '#lib/strings.ts';
import { formatDateTimeMs, formatDateTimeSeconds } from '../timestamps.ts';
import { SqlError, type SqlTokenReader } from './tokens.ts';

export type SqlValue = string | number | boolean | null;
export type SqlRow = Readonly<Record<string, SqlValue>>;

/** The context of a statement: its user, database, time and server. */
export interface SqlSession {
  user: string;
  database: string;
  at: number;
  version: string;
  dialect: 'postgres' | 'mysql';
  /** MySQL's system variables. */
  variables?: Readonly<Record<string, SqlValue>> | undefined;
}

export interface SqlExpression {
  /** The name of the result column. */
  name: string;
  /** It is an aggregate over all rows, such as `count(*)`. */
  isWhole?: boolean;
  of(row: SqlRow, session: SqlSession, all: readonly SqlRow[]): SqlValue;
}

const scalarFunctions: Readonly<Record<string, (args: readonly SqlValue[], session: SqlSession) => SqlValue>> = {
  now: (_, { at, dialect }) => (dialect === 'postgres' ? `${formatDateTimeMs(at)}+00` : formatDateTimeSeconds(at)),
  version: (_, { version, dialect }) =>
    dialect === 'postgres'
      ? `PostgreSQL ${version} (Debian ${version}-1.pgdg13+3) on x86_64-pc-linux-gnu, compiled by gcc (Debian 14.2.0-19) 14.2.0, 64-bit`
      : version,
  database: (_, { database }) => database || null,
  current_database: (_, { database }) => database,
  user: (_, { user }) => `${user}@localhost`,
  upper: ([text]) => String(text).toUpperCase(),
  lower: ([text]) => String(text).toLowerCase(),
  length: ([text]) => String(text).length,
  concat: (all) => all.map((each) => each ?? '').join(''),
  coalesce: (all) => all.find((each) => each !== null) ?? null,
  pg_is_in_recovery: () => false,
  sleep: () => 0,
};

const aggregateFunctions: Readonly<Record<string, (values: readonly SqlValue[]) => SqlValue>> = {
  count: (values) => values.filter((value) => value !== null).length,
  sum: (values) => (values.length > 0 ? values.reduce<number>((a, b) => a + Number(b), 0) : null),
  avg: (values) => (values.length > 0 ? values.reduce<number>((a, b) => a + Number(b), 0) / values.length : null),
  min: (values) => values.reduce<SqlValue>((a, b) => (a === null || compareSqlValues(b, a) < 0 ? b : a), null),
  max: (values) => values.reduce<SqlValue>((a, b) => (a === null || compareSqlValues(b, a) > 0 ? b : a), null),
};

export const compareSqlValues = (a: SqlValue, b: SqlValue): number => {
  const x = Number(a);
  const y = Number(b);
  if (a !== null && b !== null && a !== '' && b !== '' && !Number.isNaN(x) && !Number.isNaN(y)) return x - y;
  return compareText(String(a), String(b));
};

const operators: Readonly<Record<string, (a: SqlValue, b: SqlValue) => SqlValue>> = {
  '=': (a, b) => compareSqlValues(a, b) === 0,
  '<>': (a, b) => compareSqlValues(a, b) !== 0,
  '!=': (a, b) => compareSqlValues(a, b) !== 0,
  '<': (a, b) => compareSqlValues(a, b) < 0,
  '>': (a, b) => compareSqlValues(a, b) > 0,
  '<=': (a, b) => compareSqlValues(a, b) <= 0,
  '>=': (a, b) => compareSqlValues(a, b) >= 0,
  '+': (a, b) => Number(a) + Number(b),
  '-': (a, b) => Number(a) - Number(b),
  '*': (a, b) => Number(a) * Number(b),
  '/': (a, b) => Number(a) / Number(b),
  '%': (a, b) => Number(a) % Number(b),
  '||': (a, b) => `${a}${b}`,
};
const precedenceLevels: readonly (readonly string[])[] = [
  ['=', '<>', '!=', '<=', '>=', '<', '>'],
  ['+', '-', '||'],
  ['*', '/', '%'],
];

const constant = (value: SqlValue, name = '?column?'): SqlExpression => ({ name, of: () => value });

const combine = (
  left: SqlExpression,
  right: SqlExpression,
  join: (a: SqlValue, b: SqlValue) => SqlValue,
): SqlExpression => ({
  name: '?column?',
  isWhole: left.isWhole === true || right.isWhole === true,
  of: (...all) => join(left.of(...all), right.of(...all)),
});

export function readExpression(reader: SqlTokenReader): SqlExpression {
  let left = conjunction(reader);
  while (reader.take('or')) left = combine(left, conjunction(reader), (a, b) => Boolean(a) || Boolean(b));
  return left;
}

function conjunction(reader: SqlTokenReader): SqlExpression {
  let left = condition(reader);
  while (reader.take('and')) left = combine(left, condition(reader), (a, b) => Boolean(a) && Boolean(b));
  return left;
}

function condition(reader: SqlTokenReader): SqlExpression {
  if (reader.take('not')) {
    const value = condition(reader);
    return { ...value, of: (...all) => !value.of(...all) };
  }

  const left = binary(reader, 0);
  if (reader.take('is')) {
    const isNot = reader.take('not');
    reader.need('null');
    return { ...left, of: (...all) => (left.of(...all) === null) !== isNot };
  }

  const isNot = reader.take('not');
  if (reader.take('like') || reader.take('ilike'))
    return combine(left, binary(reader, 0), (a, b) => matchesLike(String(a), String(b)) !== isNot);
  if (!reader.take('in')) return left;

  reader.need('(');
  const items = readExpressionList(reader);
  return {
    ...left,
    of: (...all) => items.some((item) => compareSqlValues(item.of(...all), left.of(...all)) === 0) !== isNot,
  };
}

const matchesLike = (text: string, pattern: string): boolean =>
  new RegExp(`^${escapeRegExp(pattern).replaceAll('%', '.*').replaceAll('_', '.')}$`, 'is').test(text);

function binary(reader: SqlTokenReader, level: number): SqlExpression {
  const own = precedenceLevels[level];
  if (!own) return atom(reader);
  let left = binary(reader, level + 1);
  for (let sign = own.find((each) => reader.take(each)); sign; sign = own.find((each) => reader.take(each)))
    left = combine(left, binary(reader, level + 1), operators[sign] as (a: SqlValue, b: SqlValue) => SqlValue);
  return left;
}

/** Parses a list of expressions up to the closing parenthesis. */
export function readExpressionList(reader: SqlTokenReader): SqlExpression[] {
  const all: SqlExpression[] = [];
  while (!reader.take(')')) {
    all.push(readExpression(reader));
    reader.take(',');
  }
  return all;
}

function atom(reader: SqlTokenReader): SqlExpression {
  if (reader.take('(')) {
    const inner = readExpression(reader);
    reader.need(')');
    return inner;
  }
  if (reader.take('-')) return combine(constant(0), atom(reader), (_, b) => -Number(b));
  const word = reader.word();
  // Handle system variables (`@@version`), and ignore casts (`'1'::int`).
  const found = word.text === '@' && word.sort === 'sign' ? variable(reader) : readTerm(word, reader);
  while (reader.take('::')) reader.name();
  return found;
}

function variable(reader: SqlTokenReader): SqlExpression {
  reader.take('@');
  const name = reader.name();
  return {
    name: `@@${name}`,
    of: (_, session) => (name === 'version' ? session.version : (getOwn(session.variables ?? {}, name) ?? null)),
  };
}

const constants: Readonly<Record<string, SqlValue>> = { null: null, true: true, false: false };

function readTerm({ sort, text }: { sort: string; text: string }, reader: SqlTokenReader): SqlExpression {
  if (sort === 'string') return constant(text, text);
  if (sort === 'number') return constant(Number(text), text);
  if (sort === 'sign') throw reader.wrong();

  const literal = getOwn(constants, text);
  if (literal !== undefined) return constant(literal, text);
  if (text === 'current_user' || text === 'session_user') return { name: text, of: (_, { user }) => user };
  if (text === 'current_timestamp')
    return { name: text, of: (_, session) => scalarFunctions.now?.([], session) ?? null };
  if (reader.take('(')) return readFunctionCall(text, reader);

  let name = text;
  while (reader.take('.')) name = reader.word().text;
  return {
    name,
    of: (row) => {
      const value = getOwn(row, name);
      if (value !== undefined) return value;
      throw new SqlError(
        `column "${name}" does not exist`,
        [1054, '42S22', `Unknown column '${name}' in 'field list'`],
        name,
      );
    },
  };
}

function readFunctionCall(name: string, reader: SqlTokenReader): SqlExpression {
  const sum = getOwn(aggregateFunctions, name);
  if (sum) {
    const isAll = reader.take('*');
    const [of] = isAll ? [reader.need(')')] : readExpressionList(reader);
    return {
      name,
      isWhole: true,
      of: (_, session, all) =>
        of ? sum(all.map((row) => of.of(row, session, all)).filter((value) => value !== null)) : all.length,
    };
  }
  const handler = getOwn(scalarFunctions, name);
  const args = readExpressionList(reader);
  if (!handler)
    throw new SqlError(`function ${name}() does not exist`, [1305, '42000', `FUNCTION ${name} does not exist`], name);
  return {
    name,
    of: (...all) =>
      handler(
        args.map((arg) => arg.of(...all)),
        all[1],
      ),
  };
}
