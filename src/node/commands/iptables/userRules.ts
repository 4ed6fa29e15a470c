// Parses user-defined iptables rules and converts them for display.

import { getOwn } from '#lib/json.ts';
import type { FilterRule } from '#linux/host/index.ts';
import { isOptionOf, UnsimulatedOptionError } from '#linux/shell/index.ts';
import type { IptablesRule } from './rules.ts';

/** An error in a rule's arguments; `message` is the complete error text. */
export class RuleError extends Error {}

// biome-ignore format: a table with one group on each line
const options: Readonly<Record<string, Exclude<keyof FilterRule, 'counter'>>> = {
  '-s': 'source', '--source': 'source', '--src': 'source', '-d': 'destination', '--destination': 'destination',
  '--dst': 'destination',
  '-i': 'in', '--in-interface': 'in', '-o': 'out', '--out-interface': 'out', '-p': 'protocol',
  '--protocol': 'protocol', '--proto': 'protocol',
  '--dport': 'port', '--destination-port': 'port', '--dports': 'port', '--sport': 'sourcePort',
  '--source-port': 'sourcePort', '--sports': 'sourcePort',
  '--ctstate': 'states', '--state': 'states', '--comment': 'comment', '-j': 'target', '--jump': 'target',
  '--reject-with': 'rejectWith',
};
const modules = new Set(['comment', 'conntrack', 'multiport', 'state', 'tcp', 'udp', 'icmp']);
const otherRealModules =
  /^(addrtype|connlimit|connmark|hashlimit|iprange|length|limit|mac|mark|owner|physdev|recent|sctp|set|statistic|string|time|ttl)$/;

const normalizeCidr = (address: string): string =>
  address.includes('/') ? address.replace(/^0\.0\.0\.0\/0$/, '') : `${address}/32`;

function validateModule(name: string | undefined): void {
  if (otherRealModules.test(name ?? '')) throw new UnsimulatedOptionError(`-m ${name}`);
  if (!modules.has(name ?? '')) throw new RuleError(`Couldn't load match \`${name}':No such file or directory\n`);
}

function setRuleField(rule: FilterRule, word: string, value: string | undefined, isNegated: boolean): void {
  const field = getOwn(options, word);
  if (!field && word.startsWith('-') && isOptionOf('iptables', word)) throw new UnsimulatedOptionError(word);
  if (!field || (/port$/i.test(field) && rule.protocol === undefined))
    throw new RuleError(word.startsWith('-') ? `unknown option "${word}"` : `Bad argument \`${word}'`);
  if (value === undefined) throw new RuleError(`option "${word}" requires an argument`);

  const known = field === 'source' || field === 'destination' ? normalizeCidr(value) : value;
  if (known !== '') rule[field] = `${isNegated ? '! ' : ''}${known}`;
}

export function parseFilterRule(chain: string, words: readonly string[]): FilterRule {
  const rule: FilterRule = { chain };
  for (let i = 0; i < words.length; i += 1) {
    const isNegated = words[i] === '!';
    if (isNegated) i += 1;
    const word = words[i] ?? '';
    const value = words[i + 1];
    i += 1;
    if (word === '-m' || word === '--match') validateModule(value);
    else setRuleField(rule, word, value, isNegated);
  }
  if (rule.target === 'REJECT') rule.rejectWith ??= 'icmp-port-unreachable';
  return rule;
}

type Match = readonly [saved: string, listed: string];

/** In saved form, a negation moves from before the value to before the option. */
const formatOption = (name: string, value: string): string =>
  value.startsWith('! ') ? `! ${name} ${value.slice(2)}` : `${name} ${value}`;

function portMatch(protocol: string, side: 'd' | 's', value: string | undefined): Match[] {
  if (value === undefined) return [];
  if (value.includes(','))
    return [[`-m multiport ${formatOption(`--${side}ports`, value)}`, `multiport ${side}ports ${value}`]];
  return [
    [
      `-m ${protocol} ${formatOption(`--${side}port`, value)}`,
      `${protocol} ${side}pt${value.includes(':') ? 's' : ''}:${value.replace('! ', '!')}`,
    ],
  ];
}

/** Converts a user rule to the form used for listing and saving. */
export function toDisplayRule({
  port,
  sourcePort,
  states,
  target,
  rejectWith,
  in: from,
  out: to,
  ...rule
}: FilterRule): IptablesRule {
  const protocol = rule.protocol?.replace('! ', '') ?? 'all';
  const first = [
    ...portMatch(protocol, 's', sourcePort),
    ...portMatch(protocol, 'd', port),
    ...(states === undefined
      ? []
      : [[`-m conntrack ${formatOption('--ctstate', states)}`, `ctstate ${states}`] as const]),
  ];
  const links = { ...(from === undefined ? {} : { in: from }), ...(to === undefined ? {} : { out: to }) };
  const rejects =
    rejectWith === undefined
      ? {}
      : { target: `REJECT --reject-with ${rejectWith}`, detail: `reject-with ${rejectWith}` };
  return { ...rule, ...links, first, ...(target === undefined ? {} : { target }), ...rejects };
}
