// Reports the files with which a user can tell a host to do something that is not simulated.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { listRcLocalCommands, programName } from './bootCommands.ts';
import { isKernelCommand } from './kernel.ts';
import { recordNotices } from './notices.ts';
import type { HostState } from './state.ts';

const rootCrontab = '/var/spool/cron/crontabs/root';

/** Lists the lines of the changed files that match, without comments and empty lines. */
const listLines = ({ files }: HostState, pattern: RegExp): { path: string; line: string }[] =>
  Object.keys(files)
    .filter((path) => pattern.test(path))
    .flatMap((path) => (files[path]?.text ?? '').split('\n').map((line) => ({ path, line: line.trim() })))
    .filter(({ line }) => line !== '' && !line.startsWith('#'));

/** Variables are no jobs, and neither are Debian's own lines. Root's `@reboot` jobs are boot commands. */
const hasCronJob = (host: HostState): boolean =>
  listLines(host, /^\/etc\/cron\.(hourly|daily|weekly|monthly)\//).length > 0 ||
  listLines(host, /^\/etc\/(crontab$|cron\.d\/)|^\/var\/spool\/cron\/crontabs\//).some(
    ({ path, line }) =>
      !/^\w+\s*=|run-parts --report \/etc\/cron\./.test(line) &&
      !(path === rootCrontab ? /^@reboot\s/ : /^@reboot\s+root\s/).test(line),
  );

const hasSkippedBootCommand = (host: HostState): boolean =>
  listRcLocalCommands(host).some(
    (argv) => argv.length > 0 && !isKernelCommand(argv) && !/^(:|set|sleep|true)$/.test(programName(argv[0] ?? '')),
  );

const hasLimitedSudoRule = (host: HostState): boolean =>
  listLines(host, /^\/etc\/sudoers($|\.d\/)/).some(
    ({ line }) => !/^(Defaults|@include|\w+_Alias)/.test(line) && !/=\s*(\(.*\))?\s*(\w+:\s*)*ALL$/.test(line),
  );

/** Debian's own lines, and those that restate what the lab does. */
const assumedSshSetting =
  /^(Include|AcceptEnv|Subsystem)\s|^(KbdInteractiveAuthentication|PrintMotd)\s+no$|^(UsePAM|X11Forwarding|PubkeyAuthentication)\s+yes$|^Port\s+22$/i;

const hasSshSetting = (host: HostState): boolean =>
  listLines(host, /^\/etc\/ssh\/sshd_config($|\.d\/.*\.conf$)/).some(({ line }) => !assumedSshSetting.test(line));

const hasContainerdImport = (host: HostState): boolean =>
  listLines(host, /^\/etc\/containerd\/conf\.d\/[^/]+\.toml$/).length > 0;

const rules: readonly [isPresent: (host: HostState) => boolean, subject: string, alternative: string][] = [
  [hasCronJob, 'running a cron job on a host', 'Run the command yourself, or use a CronJob.'],
  [
    hasSkippedBootCommand,
    'running a program from /etc/rc.local or @reboot',
    'Only modprobe, swapoff, sysctl and writes to /proc/sys take effect. Use a systemd unit.',
  ],
  [hasLimitedSudoRule, 'limiting a sudoers rule to some commands', 'The rule allows every command.'],
  [hasSshSetting, 'a setting of the SSH server', 'Logins work as before.'],
  [hasContainerdImport, 'importing a file from /etc/containerd/conf.d', 'Put its settings in config.toml.'],
];

/** Call after the user may have changed files. */
export function recordIgnoredRules(host: HostState): void {
  const present = rules.filter(([isPresent]) => isPresent(host));
  recordNotices(
    host,
    present.map(([, subject, alternative]) => formatLimitNotice(subject, alternative).trimEnd()),
  );
}
