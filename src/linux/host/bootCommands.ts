// Collects the commands that a host runs at boot: from its services, /etc/rc.local, and cron's @reboot entries.

import { listDirectory, readFile } from './files.ts';
import type { HostState } from './state.ts';
import { startCommandsOf } from './unitFiles.ts';
import { splitSystemdWords } from './unitSyntax.ts';

/** Limits scripts that call other scripts, which may be recursive. */
const maxDepth = 3;

export const programName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

const isExecutableScript = (host: HostState, path: string): boolean =>
  ((host.files[path]?.mode ?? 0) & 0o111) !== 0 && readFile(host, path)?.startsWith('#!') === true;

/**
 * Splits a script into simple commands, and follows `sh -c` and calls of other scripts. Conditions and variables are
 * not evaluated.
 */
function expandScript(host: HostState, script: string, depth = 0): string[][] {
  if (depth > maxDepth) return [];
  const commands = (script.replace(/(^|\s)#.*/g, '').match(/(?:"[^"]*"|'[^']*'|[^\n;&])+/g) ?? []).map((text) =>
    splitSystemdWords(text.replace(/\|\|.*/, '')),
  );
  const exit = commands.findIndex(([program]) => program === 'exit');
  return commands.slice(0, exit < 0 ? undefined : exit).flatMap((words) => {
    const argv = words.filter((word) => word !== 'sudo');
    const [program = '', first = '', second = ''] = argv;
    if (/^(ba)?sh$/.test(programName(program)))
      return expandScript(host, first === '-c' ? second : (readFile(host, first) ?? ''), depth + 1);
    return isExecutableScript(host, program) ? expandScript(host, readFile(host, program) ?? '', depth + 1) : [argv];
  });
}

/**
 * Root's @reboot entries. System crontabs have a user field, and cron ignores files in /etc/cron.d whose names contain
 * a dot.
 */
function cronCommands(host: HostState): string[] {
  const entries = (path: string, pattern: RegExp): string[] =>
    [...(readFile(host, path) ?? '').matchAll(pattern)].flatMap((match) => match.slice(1, 2));
  const system = [
    '/etc/crontab',
    ...(listDirectory(host, '/etc/cron.d') ?? [])
      .filter((name) => /^[\w-]+$/.test(name))
      .map((name) => `/etc/cron.d/${name}`),
  ];
  return [
    ...system.flatMap((path) => entries(path, /^[ \t]*@reboot[ \t]+root[ \t]+(.*)/gm)),
    ...entries('/var/spool/cron/crontabs/root', /^[ \t]*@reboot[ \t]+(.*)/gm),
  ];
}

/** `units` are the services that start at boot. */
export function listBootCommands(host: HostState, units: readonly string[]): string[][] {
  const scripts = [
    ...units.flatMap((unit) => startCommandsOf(host, unit)),
    '/etc/rc.local',
    ...(units.includes('cron') ? cronCommands(host) : []),
  ];
  return scripts.flatMap((script) => expandScript(host, script));
}

/** The commands of an executable /etc/rc.local, and of root's @reboot entries. */
export const listRcLocalCommands = (host: HostState): string[][] =>
  [...(isExecutableScript(host, '/etc/rc.local') ? ['/etc/rc.local'] : []), ...cronCommands(host)].flatMap((script) =>
    expandScript(host, script),
  );
