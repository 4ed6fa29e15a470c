// Decides whether a command line only investigates. Showing such a command is a hint, and not the solution.
import { parse, type SyntaxNode } from 'unbash';
import { isInPlaceSed, listNodes, takeFlags, valuesOf, withoutSudo } from './syntax.ts';

const programs =
  `awk base64 basename cat cd cut date df diff dig dirname du echo env exit expr false file find findmnt free
  getent grep head host hostname id journalctl jq less ls lsblk lsmod nc netstat nproc nslookup paste pgrep ping printenv
  printf ps pwd readlink sed seq sha256sum sleep sort ss stat strings tac tail test tr true uname uniq wc which whoami yq
  iptables-save dpkg-query apt-cache hexdump`.split(/\s+/);

/** The arguments with which other programs change nothing. Temporary objects named `test-*` or `trial` do not count. */
const subcommands: Readonly<Record<string, RegExp>> = {
  kubectl:
    /^(get|describe|logs|explain|events|top|version|cluster-info|api-resources|api-versions|wait|diff|kustomize|auth (can-i|whoami)|rollout (status|history)|config (view|current-context|get-\w+))\b|^run .*--rm\b|^set env .*--list|^(run|create job|delete \S+) (test-\w+|trial)\b|^drain .*--dry-run/,
  helm: /^(list|ls|status|history|get|show|search|repo list|version)\b/,
  kubeadm: /^(version|certs check-expiration|token list|upgrade plan|config print)\b/,
  kubelet: /^--version/,
  containerd: /^(--version|config (dump|default))/,
  crictl: /^(ps|pods|logs|images|inspect\w*|info|stats|version)\b/,
  etcdctl: /(^| )(get|member list|endpoint \w+|alarm list|version)\b/,
  etcdutl: /\bsnapshot status\b/,
  systemctl: /^(status|cat|show|is-\w+|list-\S+)\b/,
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

function isInspectingProgram(words: readonly string[], depth: number): boolean {
  const [name, ...args] = withoutSudo(words).filter((word, i) => i > 0 || !/^\w+=/.test(word));
  if (name === undefined) return true;
  if (name === 'timeout') return isInspectingProgram(args.slice(1), depth);
  if (name === 'ssh') return isInspection(args.slice(1).join(' '), depth + 1);
  if ((name === 'sh' || name === 'bash') && args[0] === '-c') return isInspection(args[1] ?? '', depth + 1);
  const { rest } = takeFlags(args, '-n', '--namespace', '--kubeconfig', '--context');
  if (name === 'kubectl' && rest[0] === 'exec') return isInspectingProgram(args.slice(args.indexOf('--') + 1), depth);
  if (isInPlaceSed(words) || args.includes('-delete') || args.some((arg) => arg.startsWith('--vacuum'))) return false;
  const isKubernetesClient = name === 'kubectl' || name === 'helm';
  return Object.hasOwn(subcommands, name)
    ? !!subcommands[name]?.test((isKubernetesClient ? rest : args).join(' '))
    : programs.includes(name);
}

/** Also finds the redirection of a group or a loop. */
const writesFile = (node: SyntaxNode): boolean =>
  node.type === 'Redirect' && /^&?>[>|]?$/.test(node.operator) && node.target?.value !== '/dev/null';

/** False for a program that is not known to be harmless. */
export function isInspection(line: string, depth = 0): boolean {
  const isHarmless = (node: SyntaxNode): boolean =>
    node.type === 'Command' ? isInspectingProgram(valuesOf(node), depth) : !writesFile(node);
  return depth <= maxNesting && listNodes(parse(line)).every(isHarmless);
}
