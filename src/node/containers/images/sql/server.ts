// The server side of the simulated database protocol: authenticates a client and executes its statements.
import { getOwn } from '#lib/json.ts';
import type { ContainerRequest, ContainerResponse, ContainerStartContext } from '../../program.ts';
import { readFileAt } from '../../shell/files.ts';
import { executeSql, type SqlResult, type SqlServerData } from './execute.ts';
import type { SqlSession } from './expressions.ts';
import { applyReplicationStatement, replicaHeader, replicate } from './replication.ts';
import { SqlError, splitSqlStatements } from './tokens.ts';

/** The result or error of one statement. Execution stops at the first error. */
export type SqlStatementOutcome =
  { result: Omit<SqlResult, 'changed'> } | { error: { postgres: string; mysql: SqlError['mysql']; near: string } };

/** The server's response: a rejected login, for which the client formats the message, or the statements' outcomes. */
export type SqlResponse = { refused: 'password' | 'role' | 'database' } | { said: SqlStatementOutcome[] };

export interface SqlServerConfig extends Pick<SqlSession, 'dialect' | 'version' | 'variables'> {
  /** The file that stores all of the server's data. */
  path: string;
  /** The data of a newly initialized server. */
  initial: SqlServerData;
}

export const serializeSqlData = (data: SqlServerData): string => `${JSON.stringify(data)}\n`;

function loadSqlData(start: ContainerStartContext, { path, initial }: SqlServerConfig, at: number): SqlServerData {
  const text = readFileAt(start, path, at);
  return text === undefined ? structuredClone(initial) : (JSON.parse(text) as SqlServerData);
}

function rejectWriteIfReadOnly({ variables }: SqlServerConfig, statement: string): void {
  if (variables?.super_read_only && /^(insert|update|delete|create|drop|truncate)\b/i.test(statement))
    throw new SqlError('', [
      1290,
      'HY000',
      'The MySQL server is running with the --super-read-only option so it cannot execute this statement',
    ]);
}

export function handleSqlRequest(
  start: ContainerStartContext,
  kind: SqlServerConfig,
  at: number,
  { method, headers, body = '', client }: ContainerRequest,
): ContainerResponse {
  if (method !== kind.dialect) return { status: 0, body: '' };
  const { user = '', password, database = '' } = headers;
  const data = loadSqlData(start, kind, at);
  const respond = (greeting: SqlResponse, changes?: ContainerResponse['changes']): ContainerResponse => ({
    status: 200,
    body: JSON.stringify(greeting),
    ...(changes ? { changes } : {}),
  });

  // PostgreSQL trusts all local socket connections; MySQL requires the password there too.
  const isTrusted = kind.dialect === 'postgres' && client === '127.0.0.1';
  if (!Object.hasOwn(data.users, user) && isTrusted) return respond({ refused: 'role' });
  if (!Object.hasOwn(data.users, user) || (!isTrusted && data.users[user] !== (password ?? '')))
    return respond({ refused: 'password' });
  if (headers[replicaHeader]) return { status: 200, body: JSON.stringify({ databases: data.databases }) };

  // A health check such as `SELECT 1` reads no data, so it costs no replication.
  let isChanged = (database !== '' || /\b(from|show|use|desc|describe)\b/i.test(body)) && replicate(start, data, at);
  if (database && !getOwn(data.databases, database)) return respond({ refused: 'database' });

  const session: SqlSession = {
    user,
    database,
    at,
    version: kind.version,
    dialect: kind.dialect,
    variables: kind.variables,
  };
  const all: SqlStatementOutcome[] = [];
  for (const statement of splitSqlStatements(body)) {
    const used = /^use\s+[`"]?([\w-]+)/i.exec(statement)?.[1];
    if (used !== undefined && getOwn(data.databases, used)) {
      session.database = used;
      continue;
    }
    if (kind.dialect === 'mysql' && applyReplicationStatement(data, statement)) {
      isChanged = true;
      all.push({ result: { tag: '' } });
      continue;
    }
    try {
      rejectWriteIfReadOnly(kind, statement);
      const { changed, ...result } = executeSql(data, session, statement);
      isChanged ||= changed;
      all.push({ result });
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      all.push({ error: { postgres: error.postgres, mysql: error.mysql, near: error.near } });
      break;
    }
  }

  return respond({ said: all }, isChanged ? [{ at, path: kind.path, text: serializeSqlData(data) }] : undefined);
}
