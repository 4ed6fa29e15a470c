// tput: prints the control sequences of xterm-256color, with which scripts color and position their output.
import { getOwn } from '#lib/json.ts';
import { defineSyncTool, printToolError } from '#linux/shell/index.ts';

const csi = '\u001b[';

const sequences: Readonly<Record<string, string>> = {
  bel: '\u0007',
  blink: `${csi}5m`,
  bold: `${csi}1m`,
  civis: `${csi}?25l`,
  clear: `${csi}H${csi}2J${csi}3J`,
  cnorm: `${csi}?12l${csi}?25h`,
  cuu1: `${csi}A`,
  dim: `${csi}2m`,
  ed: `${csi}J`,
  el: `${csi}K`,
  home: `${csi}H`,
  op: `${csi}39;49m`,
  rc: '\u001b8',
  rev: `${csi}7m`,
  ritm: `${csi}23m`,
  rmcup: `${csi}?1049l${csi}23;0;0t`,
  rmso: `${csi}27m`,
  rmul: `${csi}24m`,
  sc: '\u001b7',
  sgr0: `\u001b(B${csi}m`,
  sitm: `${csi}3m`,
  smcup: `${csi}?1049h${csi}22;0;0t`,
  smso: `${csi}7m`,
  smul: `${csi}4m`,
};

/** `base` is 30 for the foreground and 40 for the background. */
const formatColor = (base: number, color: number): string =>
  `${csi}${color < 8 ? base + color : color < 16 ? base + 52 + color : `${base + 8};5;${color}`}m`;

export const tput = defineSyncTool(
  ['T=', 'x'],
  (call, options) => {
    const [name, ...parameters] = options.words;
    if (name === undefined) {
      call.err.push('Usage: tput [options] [command]\n');
      return 2;
    }

    if (!(options.value('T') ?? call.env.TERM))
      return printToolError(call, 'No value for $TERM and no -T specified', 2);
    const [first = 0, second = 0] = parameters.map((text) => Number.parseInt(text, 10) || 0);
    const { columns, rows } = call.shell.machine;
    const computed = {
      colors: '256\n',
      cols: `${columns}\n`,
      lines: `${rows}\n`,
      cub: `${csi}${first}D`,
      cud: `${csi}${first}B`,
      cuf: `${csi}${first}C`,
      cup: `${csi}${first + 1};${second + 1}H`,
      cuu: `${csi}${first}A`,
      setab: formatColor(40, first),
      setaf: formatColor(30, first),
    };
    const text = getOwn(sequences, name) ?? getOwn<string>(computed, name);
    if (text === undefined) return printToolError(call, `unknown terminfo capability '${name}'`, 4);

    call.out.push(text);
    return 0;
  },
  { usageStatus: 2 },
);
