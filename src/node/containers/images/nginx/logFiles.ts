// The log files that nginx opens at startup. It creates a missing file, but not its directory.

import { resolveShellPath } from '#linux/shell/index.ts';
import type { ContainerStartContext, FileChange } from '../../program.ts';
import { findMount, getWriteError } from '../../requirements.ts';
import { parseStreamLink, streamOfDevice } from '../../shell/streamLinks.ts';
import { findDirectiveArgs, type NginxConfiguration } from './configuration.ts';
import type { NginxDirective } from './syntax.ts';

export const defaultErrorLog = '/var/log/nginx/error.log';
export const defaultAccessLog = '/var/log/nginx/access.log';

/** A log that has neither is discarded. */
interface LogDestination {
  stream?: 'stdout' | 'stderr';
  file?: string;
}

/** The container's file system decides, so a volume that hides the image's links turns the logs into files. */
export function resolveLog(start: ContainerStartContext, target: string): LogDestination {
  if (target === 'stderr') return { stream: 'stderr' };
  if (/^(off|\/dev\/null)$|^(syslog|memory):|\$/.test(target)) return {};
  // Bitnami's build logs below /opt/bitnami, which is not simulated.
  if (start.image.includes('bitnami/')) return { stream: /err(or\.log)?$/.test(target) ? 'stderr' : 'stdout' };

  const file = resolveShellPath('/etc/nginx', target);
  const stream = streamOfDevice(parseStreamLink(start.file(file)) ?? file);
  return stream ? { stream } : { file };
}

const listLogTargets = (directives: readonly NginxDirective[]): string[] =>
  directives.flatMap(({ name, args, block = [] }) =>
    name === 'error_log' || name === 'access_log' ? args.slice(0, 1) : listLogTargets(block),
  );

function listLogFiles(start: ContainerStartContext, { main, http, servers }: NginxConfiguration): string[] {
  const usesDefaultAccessLog = servers.some(({ block }) => !findDirectiveArgs([...block, ...http], 'access_log'));
  const targets = new Set([
    ...listLogTargets(main),
    ...(usesDefaultAccessLog ? [defaultAccessLog] : []),
    ...(findDirectiveArgs(main, 'error_log') ? [] : [defaultErrorLog]),
  ]);
  return [...targets].flatMap((target) => resolveLog(start, target).file ?? []);
}

function findOpenError(start: ContainerStartContext, path: string): string | undefined {
  const directory = path.replace(/[^/]*$/, '');
  // The image has these directories, although they have no files.
  const isInImage = /^\/(var\/(log|cache)\/nginx\/)?$/.test(directory) && !findMount(start, directory);
  const exists = isInImage || start.file(directory) !== undefined;
  const reason = exists ? getWriteError(start, path) : '2: No such file or directory';
  return reason && `open() "${path}" failed (${reason})`;
}

/** nginx opens this log before it reads its configuration, and uses standard error if that fails. */
export function findDefaultLogError(start: ContainerStartContext): string | undefined {
  const { file } = resolveLog(start, defaultErrorLog);
  return file && findOpenError(start, file);
}

export const findLogFileError = (start: ContainerStartContext, configuration: NginxConfiguration): string | undefined =>
  listLogFiles(start, configuration)
    .map((path) => findOpenError(start, path))
    .find((error) => error !== undefined);

export const resolveMainErrorLog = (start: ContainerStartContext, { main }: NginxConfiguration): LogDestination =>
  resolveLog(start, findDirectiveArgs(main, 'error_log')?.[0] ?? defaultErrorLog);

/** Creates the missing files at the start or the last reload, and appends its notices to the error log. */
export function openLogFiles(
  start: ContainerStartContext,
  configuration: NginxConfiguration,
  notices: readonly { after: number; text: string }[],
): FileChange[] {
  const at = (start.past?.readAt ?? start.at) + 1;
  const errorLog = resolveMainErrorLog(start, configuration).file;
  const lines = notices.flatMap(({ after, text }) => (start.at + after >= at ? `${text}\n` : []));

  return listLogFiles(start, configuration).map((path) => ({
    at,
    path,
    text: (start.file(path) ?? '') + (path === errorLog ? lines.join('') : ''),
  }));
}
