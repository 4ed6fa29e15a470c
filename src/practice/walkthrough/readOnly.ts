// Decides from its text whether a command line only reads. Once a line has run, prefer its recorded effects.

import { parse, type SyntaxNode } from 'unbash';
import { getOwn } from '#lib/json.ts';
import { listNodes } from '#linux/shell/syntaxTree.ts';
import { isInPlaceSed, takeFlags, valuesOf, withoutSudo } from './syntax.ts';

export interface ReadOnlyOptions {
  /**
   * Accept only a line that cannot change anything. Without this, a line may also send a request to an application, run
   * a temporary Pod, or use a program such as `awk`, which rarely writes.
   */
  isCertain?: boolean;
}

/** What an editor saves is recorded separately. */
const certainPrograms =
  `base64 cat cd clear cut df diff echo exit free grep head history journalctl jq less logout ls man nano ps pwd sleep ss
  stat tail vi view vim wc`.split(/\s+/);

const likelyPrograms =
  `awk basename date dig dirname du expr false file find findmnt getent host hostname id lsblk lsmod nc netstat nproc
  nslookup paste pgrep ping printenv printf readlink sed seq sha256sum sort strings tac test tr true uname uniq which
  whoami yq iptables-save dpkg-query apt-cache hexdump`.split(/\s+/);

/** The arguments with which other programs change nothing. */
const certainArguments: Readonly<Record<string, RegExp>> = {
  kubectl:
    /^(get|describe|logs|explain|events|top|version|cluster-info|api-resources|api-versions|wait|diff|auth (can-i|whoami)|rollout (status|history)|config (view|current-context|get-\w+))\b/,
  helm: /^(list|ls|status|history|get|show|search|repo list|version)\b/,
  crictl: /^(ps|pods|logs|images|inspect\w*|info|stats|version)\b/,
  systemctl: /^(status|cat|show|is-\w+|list-\S+)\b/,
};

/** Solutions name their temporary objects `test-*` or `trial`. */
const likelyArguments: Readonly<Record<string, RegExp>> = {
  kubectl:
    /^kustomize\b|^run .*--rm\b|^set env .*--list|^(run|create job|delete \S+) (test-\w+|trial)\b|^drain .*--dry-run/,
  kubeadm: /^(version|certs check-expiration|token list|upgrade plan|config print)\b/,
  kubelet: /^--version/,
  containerd: /^(--version|config (dump|default))/,
  etcdctl: /(^| )(get|member list|endpoint \w+|alarm list|version)\b/,
  etcdutl: /\bsnapshot status\b/,
  openssl: /^(x509|req|verify|s_client)\b(?!.* -(out|new)\b)/,
  curl: /^(?!(.* )?(-[a-zA-Z]*[dOX]\b|--data|-o (?!\/dev\/null)))/,
  wget: /O ?(-|\/dev\/null)|--spider/,
  ip: /^(?!.*\b(add|del\w*|set|flush|replace)\b)/,
  iptables: /(^| )-[nv]*[LS]/,
  sysctl: /^(?!.*(=|-w|-p|--system))/,
  swapon: /^(--show|-s)/,
  dpkg: /^-[lsL]\b/,
  apt: /^(list|policy)\b/,
  'apt-mark': /^showhold/,
};

const maxNesting = 5;

/** The user's shell asks about every line, and a pasted script is not worth parsing twice. */
const maxCertainLength = 1000;

interface Query extends ReadOnlyOptions {
  depth: number;
}

const isAssignment = (word: string): boolean => /^\w+=/.test(word);

const opensShell = (words: readonly string[]): boolean => /^(ssh \S+|(ssh \S+ )?sudo -i)$/.test(words.join(' '));

function isReadOnlyProgram(words: readonly string[], query: Query): boolean {
  const [program, ...args] = withoutSudo(words).filter((word, i) => i > 0 || !isAssignment(word));
  const name = program === 'k' ? 'kubectl' : program;
  const inner = { ...query, depth: query.depth + 1 };
  if (name === undefined) return true;
  if (name === 'timeout') return isReadOnlyProgram(args.slice(1), query);
  if (name === 'env')
    return isReadOnlyProgram(
      args.filter((arg) => !isAssignment(arg)),
      query,
    );

  if (name === 'ssh') return isReadOnlyScript(args.slice(1).join(' '), inner);
  if ((name === 'sh' || name === 'bash') && args[0] === '-c') return isReadOnlyScript(args[1] ?? '', inner);

  const { rest } = takeFlags(args, '-n', '--namespace', '--kubeconfig', '--context');
  if (name === 'kubectl' && rest[0] === 'exec')
    return !query.isCertain && isReadOnlyProgram(args.slice(args.indexOf('--') + 1), query);
  if (isInPlaceSed(words) || args.some((arg) => /^(-delete$|--vacuum|--rotate$)/.test(arg))) return false;

  const text = (name === 'kubectl' || name === 'helm' ? rest : args).join(' ');
  if (certainPrograms.includes(name) || getOwn(certainArguments, name)?.test(text)) return true;

  return !query.isCertain && (likelyPrograms.includes(name) || getOwn(likelyArguments, name)?.test(text) === true);
}

/** Also finds the redirection of a group or a loop. */
const writesFile = (node: SyntaxNode): boolean =>
  node.type === 'Redirect' &&
  node.operator.includes('>') &&
  node.target?.value !== '/dev/null' &&
  !(node.operator === '>&' && /^[\d-]$/.test(node.target?.value ?? ''));

function isReadOnlyScript(script: string, query: Query): boolean {
  if (query.depth > maxNesting) return false;
  const nodes = listNodes(parse(script));
  // A new shell runs whatever arrives on its standard input.
  const hasInput = nodes.some(({ type }) => /^(Pipeline|Redirect|Here)/.test(type));
  return nodes.every((node) => {
    if (node.type !== 'Command') return !writesFile(node);
    return opensShell(valuesOf(node)) ? !hasInput : isReadOnlyProgram(valuesOf(node), query);
  });
}

/** Whether a line changes nothing that is graded. False for a program that is not known to be harmless. */
export const isReadOnly = (line: string, options: ReadOnlyOptions = {}): boolean =>
  !(options.isCertain && line.length > maxCertainLength) && isReadOnlyScript(line, { ...options, depth: 0 });
