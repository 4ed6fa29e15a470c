// dmesg: kernel messages since boot, or since the buffer was last cleared.
import { type HostState, linesOfEntry } from '#linux/host/index.ts';
import {
  type CommandCall,
  dateText,
  defineTool,
  printToolError,
  type ShellProgram,
  type ToolOptions,
  write,
} from '#linux/shell/index.ts';
import { kernelOf } from './kernel.ts';

const levels = ['emerg', 'alert', 'crit', 'err', 'warn', 'notice', 'info', 'debug'];

interface Message {
  /** Wall-clock time. */
  at: number;
  /** Microseconds since boot. */
  after: number;
  priority: number;
  text: string;
}

/**
 * Microseconds between consecutive lines: longer during boot, when the kernel waits for devices, and very short later.
 */
const lineGapsMicros = { booting: 61_277, later: 13 };

function messagesOf({ journal = [], kernel, facts, bootedAt }: HostState): Message[] {
  const own = journal.filter(
    ({ from, boot, at }) => from === 'kernel' && boot === facts.bootID && at > (kernel?.clearedAt ?? 0),
  );
  return own.flatMap((entry) =>
    linesOfEntry(entry).map(({ at, priority = 6, text }, i) => {
      const after = (at - bootedAt) * 1000 + i * (at === bootedAt ? lineGapsMicros.booting : lineGapsMicros.later);
      return { at: bootedAt + after / 1000, after, priority, text };
    }),
  );
}

const formatSeconds = (microseconds: number): string => (microseconds / 1e6).toFixed(6);
const minuteOf = ({ at }: Message): number => Math.floor(at / 60_000);

/**
 * Formats a line's timestamp. With -H, it shows the time since the previous line, or the date and time when the minute
 * changes.
 */
function formatTimestamp(message: Message, before: Message | undefined, options: ToolOptions): string {
  if (options.has('t')) return '';
  if (options.has('T')) return `[${dateText('%a %b %e %H:%M:%S %Y', message.at)}] `;
  if (!options.has('H')) return `[${formatSeconds(message.after).padStart(12)}] `;
  if (!before || minuteOf(before) !== minuteOf(message)) return `[${dateText('%b%e %H:%M', message.at)}] `;
  return `[${`+${formatSeconds(message.after - before.after)}`.padStart(11)}] `;
}

function formatMessages(messages: readonly Message[], options: ToolOptions): string {
  const wanted = options
    .value('l')
    ?.split(',')
    .map((name) => levels.indexOf(name));
  const shown = wanted ? messages.filter(({ priority }) => wanted.includes(priority)) : messages;
  return shown
    .map((message, i) => {
      const kind = options.has('x')
        ? `kern  :${(levels[message.priority] ?? '').padEnd(6)}: `
        : options.has('r')
          ? `<${message.priority}>`
          : '';
      return `${kind}${formatTimestamp(message, shown[i - 1], options)}${message.text}\n`;
    })
    .join('');
}

function* follow(call: CommandCall, options: ToolOptions, printedCount: number): ShellProgram<number> {
  for (let count = printedCount; ;) {
    yield { for: 'change' };
    const messages = messagesOf(kernelOf(call).host);
    if (messages.length > count) yield* write(call.out, formatMessages(messages.slice(count), options));
    count = messages.length;
  }
}

export const dmesg = defineTool(
  [
    'C|clear',
    'c|read-clear',
    'H|human',
    'k|kernel',
    'L|color=?',
    'l|level=',
    'P|nopager',
    'r|raw',
    'T|ctime',
    't|notime',
    'w|follow',
    'W|follow-new',
    'x|decode',
  ],
  function* (call, options) {
    const { machine, host, kernel } = kernelOf(call);
    const unknown = options
      .value('l')
      ?.split(',')
      .find((name) => !levels.includes(name));
    if (unknown !== undefined) return printToolError(call, `unknown level '${unknown}'`);
    if (machine.user !== 'root')
      return printToolError(
        call,
        `${options.has('C') ? 'clear' : 'read'} kernel buffer failed: Operation not permitted`,
      );

    const messages = messagesOf(host);
    if (!options.has('C') && !options.has('W')) yield* write(call.out, formatMessages(messages, options));
    if (options.has('C') || options.has('c')) kernel.clearedAt = machine.now();
    return options.has('w') || options.has('W') ? yield* follow(call, options, messages.length) : 0;
  },
);
