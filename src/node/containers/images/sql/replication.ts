// MySQL replication. A replica has no lag: it copies the databases of its source whenever a client reads them.
import type { ContainerStartContext } from '../../program.ts';
import { connectToHost } from '../connections.ts';
import type { SqlServerData } from './execute.ts';

/** The request header with which a replica asks for all databases. */
export const replicaHeader = 'replica';

/** Applies CHANGE MASTER TO, START SLAVE, STOP SLAVE or one of their newer forms. Returns false for other statements. */
export function applyReplicationStatement(data: SqlServerData, statement: string): boolean {
  const action = /^(start|stop)\s+(?:slave|replica)\b/i.exec(statement)?.[1];
  if (action && data.source) data.source.isRunning = action.toLowerCase() === 'start';
  else if (/^change\s+(master|replication\s+source)\s+to\b/i.test(statement)) {
    const option = (name: string): string =>
      new RegExp(`(?:master|source)_${name}\\s*=\\s*'([^']*)'`, 'i').exec(statement)?.[1] ?? '';
    data.source = { host: option('host'), user: option('user'), password: option('password'), isRunning: false };
  } else return false;
  return true;
}

/** Replaces a replica's databases with those of its source. Returns whether they changed. */
export function replicate(start: ContainerStartContext, data: SqlServerData, at: number): boolean {
  if (!data.source?.isRunning) return false;
  const { host, user, password } = data.source;
  const connection = connectToHost(start, host, 3306, at);
  const headers = { user, password, [replicaHeader]: start.hostname };
  const response =
    connection.outcome === 'open'
      ? connection.listener.converse?.({ method: 'mysql', path: '', headers, tls: false, client: start.ip })
      : undefined;
  const { databases }: Partial<SqlServerData> = response?.status === 200 ? JSON.parse(response.body) : {};
  if (!databases || JSON.stringify(databases) === JSON.stringify(data.databases)) return false;

  data.databases = databases;
  return true;
}
