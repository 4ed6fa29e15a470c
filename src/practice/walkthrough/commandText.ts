// Recognizes what a command line does from its text alone.

const readOnlyKubectl =
  'get|describe|logs|explain|events|top|version|cluster-info|api-resources|api-versions|wait|diff|auth (can-i|whoami)|' +
  'rollout (status|history)|config (view|current-context|get-\\w+)';

/** Commands that only show something. */
const inspecting = new RegExp(
  `^(${[
    `(k|kubectl)( (-n|--namespace)[ =]\\S+)? (${readOnlyKubectl})`,
    'helm (list|ls|status|history|get|show|search)',
    'systemctl (status|cat|show|is-\\w+|list-\\S+)',
    'crictl (ps|pods|logs|images|inspect\\w*|info)',
    'journalctl(?!.* --(vacuum|rotate))',
    'cat|less|head|tail|grep|ls|stat|wc|cut|jq|base64|diff|df|free|ps|ss',
  ].join('|')})( |$)`,
);

/** Commands that neither show nor change anything that is graded. What an editor saves is recorded separately. */
const neutral = /^((cd|pwd|clear|exit|logout|history|man|sleep|echo|vim?|view|nano)( |$)|ssh \S+$|sudo -i$|$)/;

/** Splits a line into its commands, without `sudo`, `ssh HOST` and quotes. Quoted operators split it too. */
const splitCommands = (line: string): string[] =>
  line.split(/[|;&\n]+/).map((command) =>
    command
      .replace(/["']/g, '')
      .replace(/\s+/g, ' ')
      .trim()
      .replace(/^(ssh \w\S* |sudo (?!-))+/, ''),
  );

/** True only if the line certainly changes nothing. */
export function isReadOnlyLine(line: string): boolean {
  const text = line.replace(/\d?>(&\d| ?\/dev\/null)/g, '');
  if (/[>`]|[$<]\(/.test(text)) return false;
  return splitCommands(text).every((command) => inspecting.test(command) || neutral.test(command));
}
