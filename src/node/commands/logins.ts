// ssh, sudo and su: switch to another host or user. With a command they run it there; without one they open an
// interactive shell in the terminal.
import { parseIpAddress } from '#lib/formats/ip.ts';
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { type HostState, listDirectory, readFile } from '#linux/host/index.ts';
import {
  type CommandCall,
  credentialsOf,
  deriveCall,
  findProgram,
  type OutputSink,
  readLine,
  runScriptFromInput,
  type ShellCommand,
  ShellInterpreter,
  type ShellProgram,
} from '#linux/shell/index.ts';
import {
  buildLoginEnvironment,
  getUserAccount,
  type HostMachine,
  hasLoginShell,
  loginUsers,
  machineOf,
} from './commandEnvironment.ts';
import { isLocalAddress, lookUpInHostsFile } from './hostNetwork.ts';
import { parseSshArguments } from './sshArguments.ts';
import { startupScript } from './startupFiles.ts';

/** The terminal operations that login commands use to open interactive shells. */
export interface TerminalLogins {
  enter(machine: HostMachine, cwd: string, isLogin: boolean, environment?: Readonly<Record<string, string>>): void;
}

/** Without `text`, the shell reads its commands from standard input. */
function* runInNewShell(
  call: CommandCall,
  machine: HostMachine,
  text: string | undefined,
  cwd: string,
  environment = buildLoginEnvironment(machine),
  isLogin = false,
  atPrompt = false,
): ShellProgram<number> {
  const options = [text === undefined ? 's' : 'c'];
  const child = new ShellInterpreter({ machine, environment, cwd, options }, undefined, call.shell.tasks);
  child.atPrompt = atPrompt;
  const io = { input: call.input, out: call.out, err: call.err, more: new Map() };
  if (text !== undefined) return yield* child.guarded(isLogin ? `${startupScript(machine, true)}\n${text}` : text, io);
  if (isLogin) yield* child.guarded(startupScript(machine, true), io);
  child.status = 0;
  return yield* runScriptFromInput(child, io);
}

const usage = `usage: ssh [-46AaCfGgKkMNnqsTtVvXxYy] [-B bind_interface]
           [-b bind_address] [-c cipher_spec] [-D [bind_address:]port]
           [-E log_file] [-e escape_char] [-F configfile] [-I pkcs11]
           [-i identity_file] [-J [user@]host[:port]] [-L address]
           [-l login_name] [-m mac_spec] [-O ctl_cmd] [-o option] [-p port]
           [-Q query_option] [-R address] [-S ctl_path] [-W host:port]
           [-w local_tun[:remote_tun]] destination [command [argument ...]]
`;

/** How long ssh waits before it reports a host as unreachable, in milliseconds. */
const connectTimeoutMs = 3_000;

/** Whether the current user's public key is in the target user's authorized_keys. */
function isKeyAuthorized({ host, user }: HostMachine, target: HostState, as: string): boolean {
  const authorized = readFile(target, `${getUserAccount(as).home}/.ssh/authorized_keys`) ?? '';
  return ['id_ed25519', 'id_rsa'].some((name) => {
    const key = readFile(host, `${getUserAccount(user).home}/.ssh/${name}.pub`)?.split(/\s/)[1];
    return key && authorized.includes(key);
  });
}

/** Returns the exam task that owns a hostname. Only the starting host knows the hosts of all tasks. */
const taskOf = ({ host, environment }: HostMachine, name: string): number | undefined =>
  host === environment.hosts()[0] ? environment.taskOf?.(name) : undefined;

/** Connects to a host as the given user. On failure, prints ssh's error and returns undefined. */
export function* connectOverSsh(
  { err, shell }: CommandCall,
  name: string,
  user: string,
  port = '22',
  isLogin = false,
): ShellProgram<HostMachine | undefined> {
  const machine = machineOf({ shell });
  const { environment } = machine;
  const wait =
    machine.host === environment.hosts()[0] ? environment.beforeSsh?.(name, isLogin, shell.atPrompt) : undefined;
  const refusal = wait && (yield wait);
  if (typeof refusal === 'string') {
    err.push(refusal);
    return undefined;
  }

  const [start] = environment.hosts();
  const address = lookUpInHostsFile(machine, name) ?? name;
  const host = isLocalAddress(address, machine)
    ? machine.host
    : machine.environment.hosts().find(({ name: one, facts }) => one === name || facts.address === address);
  if (!host && !parseIpAddress(address)) {
    const task = taskOf(machine, name);
    const reason =
      task === undefined
        ? `Could not resolve hostname ${name}: Name or service not known`
        : `${name} is the host for task ${task}. Open that task first: run \`ssh ${name}\` in the app, or \`cka-lab exam task ${task}\``;
    err.push(`ssh: ${reason}\n`);
    return undefined;
  }

  if (!host || host.awayUntil !== undefined) {
    yield { for: 'instant', at: machine.now() + connectTimeoutMs };
    err.push(`ssh: connect to host ${name} port ${port}: No route to host\n`);
    return undefined;
  }

  if (host.units.ssh?.active !== 'active' || port !== '22') {
    err.push(`ssh: connect to host ${name} port ${port}: Connection refused\n`);
    return undefined;
  }

  // Courses assume that every host can log in to every other, also as root.
  const isSandbox = environment.isSandbox?.();
  const isKnown = isSandbox || machine.host === start || host === machine.host || isKeyAuthorized(machine, host, user);
  if (!isKnown || !loginUsers.includes(user) || (user === 'root' && machine.user !== 'root' && !isSandbox)) {
    err.push(`${user}@${name}: Permission denied (publickey).\n`);
    if (!isKnown) err.push(`cka-lab: as in the exam, connect only from ${start?.name}. Run "exit" to return there.\n`);
    else if (isSandbox) err.push(formatLimitNotice('ssh for other users', `Run "ssh ${host.name}" instead.`));
    return undefined;
  }

  return machine.as(user, host);
}

/** Wraps the streams for a remote command without a TTY: the same data, but not marked as a terminal. */
function withoutTerminal(call: CommandCall): CommandCall {
  const sink = (to: OutputSink): OutputSink => ({
    push: (text) => to.push(text),
    drain: () => to.drain(),
    close: () => to.close(),
    terminal: false,
  });
  const { input } = call;
  return deriveCall(call, {
    input: {
      read: () => input.read(),
      unread: (text) => input.unread(text),
      close: () => input.close(),
      terminal: false,
      runCommand: input.runCommand?.bind(input),
    },
    out: sink(call.out),
    err: sink(call.err),
  });
}

export const ssh =
  (logins: TerminalLogins): ShellCommand =>
  (call) =>
    runSsh(call, logins);

function* runSsh(call: CommandCall, logins: TerminalLogins): ShellProgram<number> {
  const { args, err, input, shell } = call;
  const { name, user = shell.machine.user, port, flags, command, fault } = parseSshArguments(args);
  if (name === undefined || fault !== undefined) {
    err.push(`${fault === undefined ? '' : `${fault}\n`}${usage}`);
    return 255;
  }

  const isShell = command.length === 0 && input.terminal && !flags.includes('T');
  if (flags.includes('t') && !flags.includes('tt') && !input.terminal)
    err.push('Pseudo-terminal will not be allocated because stdin is not a terminal.\n');

  const target = yield* connectOverSsh(call, name, user, port, isShell);
  if (!target) return 255;
  if (!isShell) {
    const hasTerminal = flags.includes('t') && input.terminal;
    const status = yield* runInNewShell(
      hasTerminal ? call : withoutTerminal(call),
      target,
      command.length > 0 ? command.join(' ') : undefined,
      getUserAccount(user).home,
    );
    if (target.isGone) err.push(`Connection to ${name} closed by remote host.\n`);
    if (hasTerminal && !flags.includes('q')) err.push(`Connection to ${name} closed.\n`);
    return target.isGone ? 255 : status;
  }

  logins.enter(target, getUserAccount(user).home, true);
  return 0;
}

export const sudo =
  (logins: TerminalLogins): ShellCommand =>
  (call) =>
    runSudo(call, logins);

/** Matches `NAME=value` before sudo's command. */
const assignment = /^[A-Za-z_]\w*=/;

/** The variables that `sudo -E` preserves: all exported ones except USER, LOGNAME, PATH and SHLVL. */
function preservedEnvironment(env: Readonly<Record<string, string>>): Record<string, string> {
  const { USER: _user, LOGNAME: _name, PATH: _path, SHLVL: _depth, ...others } = env;
  return others;
}

interface SudoOptions {
  user: string;
  preservesEnvironment: boolean;
  isLogin: boolean;
  isShell: boolean;
  /** The arguments after the options: variable assignments, then the command. */
  words: string[];
}

function parseSudoOptions(args: readonly string[]): SudoOptions {
  let user = 'root';
  let preservesEnvironment = false;
  let isLogin = false;
  let isShell = false;
  let i = 0;
  for (; /^-./.test(args[i] ?? ''); i += 1) {
    const flag = args[i] as string;
    if (flag === '--') {
      i += 1;
      break;
    }
    // Short options can be combined, as in -iu USER.
    const [, letters = '', valued, attached] = /^-([^-ug]*)(?:([ug])(.*))?$/.exec(flag) ?? [];
    const value = valued && (attached || args[++i]);
    user = (valued === 'u' ? value : /^--user=(.*)/.exec(flag)?.[1]) ?? user;
    isLogin ||= letters.includes('i') || flag === '--login';
    isShell ||= letters.includes('s') || flag === '--shell';
    preservesEnvironment ||= letters.includes('E') || flag === '--preserve-env';
  }
  return { user, preservesEnvironment, isLogin, isShell, words: args.slice(i) };
}

/** A user whom any rule names, directly or through a group, may run every command. */
function explainSudoRefusal({ host, files, user }: HostMachine, target: string): string | undefined {
  if (!loginUsers.includes(target) && !credentialsOf(files, target))
    return `sudo: unknown user ${target}\nsudo: error initializing audit plugin sudoers_audit\n`;
  if (loginUsers.includes(user)) return undefined;
  const names = [user, ...getUserAccount(user, host).groups.map((group) => `%${group}`)];
  const dropIns = (listDirectory(host, '/etc/sudoers.d') ?? []).map((name) => `/etc/sudoers.d/${name}`);
  const rules = ['/etc/sudoers', ...dropIns].flatMap((path) => (readFile(host, path) ?? '').split('\n'));
  const isListed = rules.some((rule) => names.includes(rule.trim().split(/\s/)[0] ?? ''));
  return isListed ? undefined : `${user} is not in the sudoers file.\n`;
}

function* runSudo(call: CommandCall, logins: TerminalLogins): ShellProgram<number> {
  const { args, env, err, shell } = call;
  const machine = machineOf({ shell });
  const { user, preservesEnvironment, isLogin, isShell, words } = parseSudoOptions(args);
  const refusal = explainSudoRefusal(machine, user);
  if (refusal !== undefined) {
    err.push(refusal);
    return 1;
  }

  const target = machine.as(user);
  const set = words.slice(
    0,
    [...words, ''].findIndex((word) => !assignment.test(word)),
  );
  const command = words.slice(set.length);
  const environment = {
    ...buildLoginEnvironment(target),
    ...(preservesEnvironment ? preservedEnvironment(env) : {}),
    ...Object.fromEntries(set.map((word) => word.split(/=(.*)/s, 2))),
  };
  const cwd = isLogin ? getUserAccount(user, machine.host).home : shell.cwd;
  if (
    (command[0] === 'su' && command.slice(1).every((word) => ['-', '-l', 'root'].includes(word))) ||
    (command[0] === 'bash' && command.length === 1) ||
    (command.length === 0 && (isLogin || isShell))
  ) {
    const asLogin = isLogin || (command[0] === 'su' && command.some((word) => word === '-' || word === '-l'));
    const start = asLogin ? getUserAccount(user, machine.host).home : cwd;
    if (!call.input.terminal) return yield* runInNewShell(call, target, undefined, start, environment, asLogin);
    logins.enter(target, start, asLogin, environment);
    return 0;
  }

  if (command.length === 0) {
    err.push(
      'usage: sudo -h | -K | -k | -V\nusage: sudo [-AbEHknPS] [-u user] [VAR=value] [-i | -s] [command [arg ...]]\n',
    );
    return 1;
  }

  const found = findProgram(
    new ShellInterpreter({ machine: target, environment, cwd: shell.cwd }),
    command[0] as string,
  );
  if (typeof found !== 'function') {
    err.push(`sudo: ${found.problem}\n${found.notice ?? ''}`);
    return 1;
  }

  return yield* runInNewShell(
    call,
    target,
    command
      .map(singleQuoted)
      .join(' ')
      .replace(/^'([\w./-]+)'/, '$1'),
    cwd,
    environment,
    isLogin,
    // The real sudo runs the command without a shell, so it still counts as typed.
    shell.atPrompt,
  );
}

export const su =
  (logins: TerminalLogins): ShellCommand =>
  (call) =>
    switchUser(call, logins);

/** root can become any user. Other users are prompted for a password, which always fails because no account has one. */
function* switchUser(call: CommandCall, logins: TerminalLogins): ShellProgram<number> {
  const { args, out, err, input, shell } = call;
  const machine = machineOf({ shell });
  const isLogin = args.some((arg) => ['-', '-l', '--login'].includes(arg));
  const at = args.findIndex((arg) => arg === '-c' || arg === '--command');
  const withShell = args.findIndex((arg) => arg === '-s' || arg === '--shell');
  const user =
    args.find((arg, i) => !arg.startsWith('-') && ![at, withShell].some((flag) => flag >= 0 && i === flag + 1)) ??
    'root';
  if (!credentialsOf(machine.files, user)) {
    err.push(`su: user ${user} does not exist or the user entry does not contain all the required fields\n`);
    return 1;
  }

  if (machine.user !== 'root') {
    out.push('Password: ');
    yield* readLine(input);
    err.push('su: Authentication failure\n');
    return 1;
  }

  // System accounts have no login shell.
  if (!hasLoginShell(machine.host, user) && withShell < 0) {
    out.push('This account is currently not available.\n');
    return 1;
  }

  const target = machine.as(user);
  const cwd = isLogin ? getUserAccount(user, machine.host).home : shell.cwd;
  const command = at < 0 ? undefined : (args[at + 1] ?? '');
  if (command !== undefined || !input.terminal)
    return yield* runInNewShell(call, target, command, cwd, buildLoginEnvironment(target), isLogin);

  logins.enter(target, cwd, isLogin);
  return 0;
}

/** bash without a script: opens a nested interactive shell that inherits the exported variables. */
export const createInteractiveBash =
  (logins: TerminalLogins, script: ShellCommand): ShellCommand =>
  (call) => {
    const { args, env, input, shell } = call;
    const isPlain = args.every((arg) => ['-i', '-l', '--login'].includes(arg));
    return isPlain && input.terminal && shell.interactive
      ? enterNestedShell(() =>
          logins.enter(
            machineOf({ shell }).as(shell.machine.user),
            shell.cwd,
            args.some((arg) => arg !== '-i'),
            env,
          ),
        )
      : script(call);
  };

// biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
function* enterNestedShell(enter: () => void): ShellProgram<number> {
  enter();
  return 0;
}
