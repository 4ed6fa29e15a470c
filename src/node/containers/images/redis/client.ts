// The redis-cli client.
import { type CommandCall, readAll, type ShellCommand, type ShellProgram } from '#linux/shell/index.ts';
import type { ClientRepl } from '../../shell/repl.ts';
import { worldOf } from '../../shell/tools/common.ts';
import { sendProtocolRequest } from '../protocolClient.ts';
import { isErrorReply, type RedisReply } from './store.ts';

interface RedisCliOptions {
  host: string;
  port: number;
  password: string | undefined;
  isRaw: boolean;
  isStrict: boolean;
  words: string[];
}

const reasons = {
  refused: 'Connection refused',
  timeout: 'Connection timed out',
  unreachable: 'No route to host',
  other: 'Protocol error',
} as const;

function parseOptions({
  args,
  out,
  env,
}: Pick<CommandCall, 'args' | 'env'> & { out: { terminal: boolean } }): RedisCliOptions {
  const options: RedisCliOptions = {
    host: '127.0.0.1',
    port: 6379,
    password: env.REDISCLI_AUTH,
    isRaw: !out.terminal,
    isStrict: false,
    words: [],
  };
  for (let i = 0; ; i++) {
    const arg = args[i];
    if (arg === undefined) break;
    if (options.words.length > 0 || !arg.startsWith('-')) options.words.push(arg);
    else if (arg === '-h') options.host = args[++i] ?? '';
    else if (arg === '-p') options.port = Number(args[++i]);
    else if (arg === '-a' || arg === '--pass') options.password = args[++i];
    else if (arg === '-n' || arg === '--user' || arg === '-r' || arg === '-i') i++;
    else if (arg === '--raw') options.isRaw = true;
    else if (arg === '--no-raw') options.isRaw = false;
    else if (arg === '-e') options.isStrict = true;
    else if (arg === '-u')
      [, options.password = options.password, options.host = '', options.port = 6379] = parseRedisUrl(args[++i] ?? '');
  }
  return options;
}

function parseRedisUrl(url: string): [string, string | undefined, string, number] {
  const [, password, host = '', port = '6379'] = /^rediss?:\/\/(?:[^:@]*:([^@]*)@)?([^:/]+)(?::(\d+))?/.exec(url) ?? [];
  return [url, password, host, Number(port)];
}

/** Formats a reply with type annotations, as on a terminal, or bare in raw mode. */
function formatReply(reply: RedisReply, isRaw: boolean, indent = ''): string {
  if (Array.isArray(reply)) {
    if (isRaw) return reply.map((each) => formatReply(each, true)).join('\n');
    const width = String(reply.length).length;
    return reply.length === 0
      ? '(empty array)'
      : reply
          .map(
            (each, i) =>
              `${i === 0 ? '' : indent}${String(i + 1).padStart(width)}) ${formatReply(each, false, `${indent}${' '.repeat(width + 2)}`)}`,
          )
          .join('\n');
  }
  if (reply === null) return isRaw ? '' : '(nil)';
  if (typeof reply === 'number') return isRaw ? String(reply) : `(integer) ${reply}`;
  if (typeof reply === 'string') return isRaw ? reply : JSON.stringify(reply);
  if (isErrorReply(reply)) return isRaw ? reply.error : `(error) ${reply.error}`;
  return reply.ok;
}

const splitArgs = (line: string): string[] =>
  [...line.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|(\S+)/g)].map(
    ([, double, single, bare]) => double?.replace(/\\(.)/g, '$1') ?? single ?? bare ?? '',
  );

function* sendCommand(call: CommandCall, options: RedisCliOptions, words: readonly string[]): ShellProgram<number> {
  const { host, port, password, isRaw, isStrict } = options;
  const reply = yield* sendProtocolRequest(call, host, port, {
    language: 'redis',
    text: JSON.stringify(words),
    ...(password === undefined ? {} : { headers: { password } }),
  });
  if ('why' in reply) {
    call.err.push(
      `Could not connect to Redis at ${host}:${port}: ${reply.why === 'unknown' ? reply.message : reasons[reply.why]}\n`,
    );
    return 1;
  }
  const found = JSON.parse(reply.answer.body) as RedisReply;
  const text = formatReply(found, isRaw);
  call.out.push(text.endsWith('\n') ? text : `${text}\n`);
  return isStrict && isErrorReply(found) ? 1 : 0;
}

const parseInteractiveOptions = (args: readonly string[]): RedisCliOptions =>
  parseOptions({ args, env: {}, out: { terminal: true } });

export const redisDialogue: ClientRepl = {
  isOpenedBy: (args) =>
    parseInteractiveOptions(args).words.length === 0 && !args.some((arg) => arg === '--version' || arg === '-v'),
  prompt(args) {
    const { host, port } = parseInteractiveOptions(args);
    return `${host}:${port}> `;
  },
  isEndedBy: (text) => /^(exit|quit)$/i.test(text),
};

export const redisCli = (versionOf: (image: string) => string): ShellCommand =>
  function* (call) {
    const { args, err } = call;
    const { start } = worldOf(call);
    if (args.includes('--version') || args.includes('-v')) {
      call.out.push(`redis-cli ${versionOf(start.image)}\n`);
      return 0;
    }

    const options = parseOptions(call);
    const text = options.words.length > 0 ? '' : yield* readAll(call.input);
    const isInteractiveInput = call.input.terminal && text !== '';
    if (
      !isInteractiveInput &&
      options.password !== undefined &&
      args.includes('-a') &&
      !args.includes('--no-auth-warning')
    )
      err.push("Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n");

    if (options.words.length > 0) return yield* sendCommand(call, options, options.words);
    let status = 0;
    for (const line of text.split('\n')) if (line.trim()) status = yield* sendCommand(call, options, splitArgs(line));
    return status;
  };
