// The log files that nginx opens at startup. It creates a missing file, but not its directory.
import { resolveShellPath } from '#linux/shell/index.ts';
import type { ContainerStartContext } from '../../program.ts';
import { findMount } from '../../requirements.ts';
import { findDirectiveArgs, type NginxConfiguration } from './configuration.ts';
import type { NginxDirective } from './syntax.ts';

const defaultErrorLog = '/var/log/nginx/error.log';

/** The real image has these directories, although the simulated one has no files in them. */
const imageDirectory = /^\/var\/(log|cache)\/nginx\/$|^\/(dev|proc)\//;

/** A path with a variable is opened for each request instead. */
const isFileTarget = (target: string): boolean => !/^(off|stderr)$|^(syslog|memory):|\$/.test(target);

const listLogTargets = (directives: readonly NginxDirective[]): string[] =>
  directives.flatMap(({ name, args, block = [] }) =>
    name === 'error_log' || name === 'access_log' ? args.slice(0, 1) : listLogTargets(block),
  );

function findOpenError(start: ContainerStartContext, path: string): string | undefined {
  // Bitnami's build logs below /opt/bitnami, which is not simulated.
  if (start.image.includes('bitnami/')) return undefined;
  const directory = path.replace(/[^/]*$/, '');
  const isInImage = directory === '/' || (imageDirectory.test(directory) && !findMount(start, directory));
  return isInImage || start.file(directory) !== undefined
    ? undefined
    : `open() "${path}" failed (2: No such file or directory)`;
}

/** nginx opens this log before it reads its configuration, and uses standard error if that fails. */
export const findDefaultLogError = (start: ContainerStartContext): string | undefined =>
  findOpenError(start, defaultErrorLog);

export function findLogFileError(
  start: ContainerStartContext,
  { main, http, servers }: NginxConfiguration,
): string | undefined {
  const usesDefaultAccessLog = servers.some(({ block }) => !findDirectiveArgs([...block, ...http], 'access_log'));
  return [
    ...listLogTargets(main),
    ...(usesDefaultAccessLog ? ['/var/log/nginx/access.log'] : []),
    ...(findDirectiveArgs(main, 'error_log') ? [] : [defaultErrorLog]),
  ]
    .filter(isFileTarget)
    .map((target) => findOpenError(start, resolveShellPath('/etc/nginx', target)))
    .find((error) => error !== undefined);
}
