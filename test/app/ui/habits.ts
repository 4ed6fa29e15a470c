// What users of bash type without thinking, and the screen that they expect. `$` stands for the prompt on base.

export interface Habit {
  name: string;
  /** Keys to press, and patterns that the screen must match before the next keys. */
  steps: readonly (string | RegExp)[];
  screen: string;
}

const ctrl = (letter: string): string => String.fromCharCode(letter.charCodeAt(0) & 31);
const esc = '\x1b';
const up = '\x1b[A';
const down = '\x1b[B';
const left = '\x1b[D';
const paste = (text: string): string => `\x1b[200~${text}\x1b[201~`;
/** Matches once the screen has this many prompts, of which the last is empty. */
const prompts = (count: number): RegExp => new RegExp(`^(?:[^$#]*[$#]){${count}}$`);
const limit = (subject: string): string => `cka-lab: ${subject} is not simulated. This is a limit of the lab.`;
const job = (state: string, command: string): string => `[1]+  ${state.padEnd(24)}${command}`;

const rows: readonly (readonly [name: string, steps: Habit['steps'], screen: string])[] = [
  ['Enter at an empty prompt', ['\r'], '$\n$'],
  ['Backspace', ['echo ab\x7fc\r'], '$ echo ac\nac\n$'],
  ['Left and Delete', [`echo abc${left}${left}\x1b[3~\r`], '$ echo ac\nac\n$'],
  ['Ctrl-A and Ctrl-E', [`cho a${ctrl('a')}e${ctrl('e')}b\r`], '$ echo ab\nab\n$'],
  ['Home and End', ['cho a\x1b[He\x1b[Fb\r'], '$ echo ab\nab\n$'],
  ['Ctrl-W', [`echo a b${ctrl('w')}c\r`], '$ echo a c\na c\n$'],
  ['Ctrl-U and Ctrl-Y', [`word${ctrl('u')}echo ${ctrl('y')}\r`], '$ echo word\nword\n$'],
  ['Alt-B and Ctrl-K', [`echo a b${esc}b${ctrl('k')}c\r`], '$ echo a c\na c\n$'],
  ['Ctrl-B and Ctrl-D', [`echo abc${ctrl('b')}${ctrl('d')}\r`], '$ echo ab\nab\n$'],
  ['Ctrl-C at the prompt', [`oops${ctrl('c')}`], '$ oops^C\n$'],
  ['Ctrl-L keeps the line', ['echo a\r', prompts(2), `echo b${ctrl('l')}\r`], '$ echo b\nb\n$'],
  ['a line that wraps', [`: ${'x'.repeat(150)}`, /x\nx+$/, `${ctrl('w')}y\r`], '$ : y\n$'],
  ['Hangul', ['echo 한글x\x7f\x7f\r'], '$ echo 한\n한\n$'],
  ['Up and Down', [': a\r', prompts(2), `${up}${up}${down}\r`], '$ : a\n$ : a\n$'],
  ['Ctrl-R', [': needle\r', prompts(2), `${ctrl('r')}need\r`], '$ : needle\n$ : needle\n$'],
  ['sudo !!', ['whoami\r', prompts(2), 'sudo !!\r'], '$ whoami\ncandidate\n$ sudo !!\nsudo whoami\nroot\n$'],
  ['Alt-.', [': last\r', prompts(2), `echo ${esc}.\r`], '$ : last\n$ echo last\nlast\n$'],
  ['Esc and then .', [': one\r', prompts(2), 'echo ', esc, '.\r'], '$ : one\n$ echo one\none\n$'],
  ['Esc and . twice', [': a\r', prompts(2), ': b\r', prompts(3), ': ', esc, '.', esc, '.\r'], '$ : a\n$ : b\n$ : a\n$'],
  ['Esc and then b', ['echo b', esc, 'ba\r'], '$ echo ab\nab\n$'],
  ['Tab on a command', ['whoam\t\r'], '$ whoami\ncandidate\n$'],
  ['Tab on a file', ['cat /etc/hostn\t\r'], '$ cat /etc/hostname\nbase\n$'],
  ['Tab after k', ['k get ns kube-pu\t-o name\r'], '$ k get ns kube-public -o name\nnamespace/kube-public\n$'],
  ['Tab twice', [`ssh node0\t\t${ctrl('u')}`], '$ ssh node0\nnode01  node02\n$'],
  ['Tab after cka-lab', [`cka-lab hin\t${ctrl('c')}`], '$ cka-lab hint ^C\n$'],
  ['a continued line', ['echo a \\\rb\r'], '$ echo a \\\n> b\na b\n$'],
  ['a here-document', ['cat <<E\ra\rE\r'], '$ cat <<E\n> a\n> E\na\n$'],
  ['a paste of two lines', [paste('echo a\necho b'), '\r'], '$ echo a\necho b\na\nb\n$'],
  ['Ctrl-D ends the input', [`wc -l\ra\r${ctrl('d')}`], '$ wc -l\na\n1\n$'],
  [
    'a command that is typed ahead of Ctrl-D taking effect',
    [`sleep 0.3; cat > ahead\ra\r${ctrl('d')}wc -l ahead\r`],
    '$ sleep 0.3; cat > ahead\na\nwc -l ahead\n$ wc -l ahead\n1 ahead\n$',
  ],
  ['output without a newline', ['printf a\r'], '$ printf a\na$'],
  ['Ctrl-C in a command', ['echo a; sleep 999\r', /\na$/, ctrl('c')], '$ echo a; sleep 999\na\n^C\n$'],
  ['Ctrl-C in watch', ['watch pwd\r', /Every/, ctrl('c')], '$ watch pwd\n$'],
  ['a timeout in watch', ['timeout 0.2 watch pwd; echo a\r'], '$ timeout 0.2 watch pwd; echo a\na\n$'],
  [
    'Ctrl-Z and fg in watch',
    ['watch -n 0.2 pwd\r', /Every/, ctrl('z'), prompts(2), 'fg\r', /Every/, ctrl('c')],
    `$ watch -n 0.2 pwd\n${job('Stopped', 'watch -n 0.2 pwd')}\n$ fg\nwatch -n 0.2 pwd\n$`,
  ],
  ['vim', ['vim a; cat a\r', /\[New\]/, `itext${esc}:wq\r`], '$ vim a; cat a\ntext\n$'],
  [
    'Ctrl-Z and fg in vim',
    ['vim b\r', /\[New\]/, ctrl('z'), prompts(2), 'seq 2\r', prompts(3), 'fg\r', /^~\n~/m, ':q\r'],
    `$ vim b\n${job('Stopped', 'vim b')}\n$ seq 2\n1\n2\n$ fg\nvim b\n$`,
  ],
  ['clear', ['seq 3\r', prompts(2), 'clear\r', prompts(1), 'pwd\r'], '$ pwd\n/home/candidate\n$'],
  [
    'ssh and Ctrl-D',
    ['ssh node01\r', prompts(2), ctrl('d')],
    '$ ssh node01\ncandidate@node01:~$ logout\nConnection to node01 closed.\n$',
  ],
  ['sudo -i and exit', ['sudo -i\r', prompts(2), 'exit\r'], '$ sudo -i\nroot@base:~# exit\nlogout\n$'],
  ['an alias', ['alias e=echo\r', prompts(2), 'e a\r'], '$ alias e=echo\n$ e a\na\n$'],
  ['set -o vi', ['set -o vi\r'], `$ set -o vi\n${limit('vi mode')} The prompt keeps the Emacs keys.\n$`],
  [
    'reset',
    ['reset\r'],
    `$ reset\n-bash: reset: command not found\n${limit('reset')} Use clear. To restart a lab, run "cka-lab reset".\n$`,
  ],
  ['fc', ['fc\r'], `$ fc\n-bash: fc: command not found\n${limit('fc')} To edit a command, press Ctrl-X Ctrl-E.\n$`],
  ['bind', ['bind -p\r'], `$ bind -p\n-bash: bind: command not found\n${limit('bind')}\n$`],
  [
    'check without cka-lab',
    ['check\r'],
    '$ check\n-bash: check: command not found\ncka-lab: Did you mean "cka-lab check"?\n$',
  ],
];

export const habits: readonly Habit[] = rows.map(([name, steps, screen]) => ({ name, steps, screen }));
