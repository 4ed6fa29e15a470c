// Modifies the filter table: -A, -I, -D and similar commands. kube-proxy's rules are left unchanged, since it would
// restore them.

import { getOwn } from '#lib/json.ts';
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import {
  emptyFilter,
  type FilterRule,
  findRunOfProgram,
  matchesPort,
  type PacketFilter,
  recordNotices,
} from '#linux/host/index.ts';
import { type CommandCall, reportUnsimulated, UnsimulatedOptionError } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import type { IptablesTable } from './rules.ts';
import { parseFilterRule, RuleError } from './userRules.ts';

export const iptablesVersion = 'iptables v1.8.9 (nf_tables)';
// biome-ignore format: a table with one group on each line
const longNames: Readonly<Record<string, string>> = {
  '--append': '-A', '--insert': '-I', '--delete': '-D', '--replace': '-R', '--check': '-C',
  '--flush': '-F', '--policy': '-P', '--new-chain': '-N', '--delete-chain': '-X', '--zero': '-Z',
};
const verbs = ['-A', '-I', '-D', '-R', '-C', '-F', '-P', '-N', '-X', '-Z'];

/** The table that `-t nat`, `-tnat` or `--table=nat` selects, and the other arguments. */
function withoutTable(args: readonly string[]): { table: string; rest: string[] } {
  const at = args.findIndex((arg) => /^(-t|--table(=|$))/.test(arg));
  const attached = args[at]?.replace(/^(-t|--table=?)/, '');
  return {
    table: at < 0 ? 'filter' : attached || (args[at + 1] ?? ''),
    rest: at < 0 ? [...args] : args.toSpliced(at, attached ? 1 : 2),
  };
}

/** Extracts the modifying command and its arguments; undefined if the command only lists rules. */
export function parseFilterChange(
  all: readonly string[],
): { verb: string; table: string; words: string[] } | undefined {
  const { table, rest: args } = withoutTable(all);
  const at = args.findIndex((arg) => verbs.includes(getOwn(longNames, arg) ?? arg));
  if (at < 0) return undefined;
  const rest = [...args.slice(0, at), ...args.slice(at + 1)];
  // Whether to wait for the lock, and for how long, has nothing to do with the rule.
  const words = rest.filter(
    (word, i) => !/^(-w|--wait|-v|-n)$/.test(word) && !(/^\d+$/.test(word) && /^(-w|--wait)$/.test(rest[i - 1] ?? '')),
  );
  return { verb: getOwn(longNames, args[at] as string) ?? (args[at] as string), table, words };
}

class IptablesError extends Error {
  constructor(
    message: string,
    readonly status = 1,
  ) {
    super(message);
  }
}

const noRule = (): IptablesError =>
  new IptablesError('iptables: Bad rule (does a matching rule exist in that chain?).');
const equalsRule = (rule: FilterRule): ((other: FilterRule) => boolean) => {
  const text = ({ counter: _, ...each }: FilterRule): string =>
    JSON.stringify(Object.entries(each).sort(([a], [b]) => (a < b ? -1 : 1)));
  return (other) => text(other) === text(rule);
};

class FilterTableEditor {
  constructor(
    private readonly filter: PacketFilter,
    /** The table as listed, with kube-proxy's rules between the inserted and the appended user rules. */
    private readonly table: IptablesTable,
  ) {}

  private chain(name: string | undefined): string {
    if (name === undefined || ![...this.table.builtIn, ...this.table.chains].includes(name))
      throw new IptablesError('iptables: No chain/target/match by that name.');
    return name;
  }

  private rule(chain: string, words: readonly string[]): FilterRule {
    const rule = parseFilterRule(chain, words);
    const { target } = rule;
    if (target === undefined || ['ACCEPT', 'DROP', 'REJECT', 'RETURN', ...this.table.chains].includes(target))
      return rule;
    throw new IptablesError(
      `${iptablesVersion}: Chain '${target}' does not exist\nTry \`iptables -h' or 'iptables --help' for more information.`,
      2,
    );
  }

  private remove(matches: (rule: FilterRule) => boolean): void {
    const first = this.filter.first.findIndex(matches);
    const last = this.filter.last.findIndex(matches);
    if (first >= 0) this.filter.first.splice(first, 1);
    else if (last >= 0) this.filter.last.splice(last, 1);
    else throw noRule();
  }

  /** Returns the user rule at a 1-based position in the listed chain; undefined if that rule is kube-proxy's. */
  private at(chain: string, number: number): FilterRule | undefined {
    const count = this.table.rules.filter((rule) => rule.chain === chain).length;
    if (number < 1 || number > count) throw new IptablesError('iptables: Index of deletion too big.');
    const isHere = (rule: FilterRule): boolean => rule.chain === chain;
    const first = this.filter.first.filter(isHere);
    const last = this.filter.last.filter(isHere);
    return first[number - 1] ?? last[number - 1 - (count - last.length)];
  }

  private insert(chain: string, number: number, rule: FilterRule): void {
    const { first } = this.filter;
    const next = first.filter((each) => each.chain === chain)[number - 1];
    first.splice(next ? first.indexOf(next) : first.length, 0, rule);
  }

  run(verb: string, [name, ...words]: readonly string[]): void {
    const { filter } = this;
    const number = /^\d+$/.test(words[0] ?? '') ? Number(words[0]) : undefined;
    if (verb === '-N' && name !== undefined) {
      if ([...this.table.builtIn, ...this.table.chains].includes(name))
        throw new IptablesError('iptables: Chain already exists.');
      filter.chains.push(name);
    } else if (verb === '-F' || verb === '-X') {
      const isTargetChain = (chain: string): boolean => name === undefined || chain === this.chain(name);
      const isUsed = (chain: string): boolean =>
        [...filter.first, ...filter.last].some((rule) => rule.chain === chain || rule.target === chain);
      const busy = verb === '-X' ? filter.chains.find((chain) => isTargetChain(chain) && isUsed(chain)) : undefined;
      if (busy)
        throw new IptablesError(`${iptablesVersion}:  CHAIN_DEL failed (Device or resource busy): chain ${busy}`, 4);
      if (verb === '-X') filter.chains = filter.chains.filter((chain) => !isTargetChain(chain));
      else
        for (const side of ['first', 'last'] as const)
          filter[side] = filter[side].filter(({ chain }) => !isTargetChain(chain));
    } else if (verb === '-P') {
      const chain = this.chain(name);
      if (words[0] === 'DROP') filter.policies[chain] = 'DROP';
      else if (words[0] === 'ACCEPT') delete filter.policies[chain];
      else throw new IptablesError(`${iptablesVersion}: Bad policy name. Run \`dmesg' for more information.`);
    } else if (verb === '-Z') this.zero(name && this.chain(name), number);
    else this.write(verb, this.chain(name), number, number === undefined ? words : words.slice(1));
  }

  private zero(chain: string | undefined, number: number | undefined): void {
    const { filter } = this;
    const rules =
      chain && number !== undefined
        ? [this.at(chain, number)]
        : [...filter.first, ...filter.last].filter((rule) => !chain || rule.chain === chain);
    for (const rule of rules) delete rule?.counter;
    if (!chain) delete filter.counters;
    else if (number === undefined) delete filter.counters?.[chain];
  }

  private replace(old: FilterRule | undefined, rule: FilterRule): void {
    for (const side of ['first', 'last'] as const)
      this.filter[side] = this.filter[side].map((each) => (each === old ? rule : each));
  }

  private write(verb: string, chain: string, number: number | undefined, words: readonly string[]): void {
    if (verb === '-D' && number !== undefined) {
      const rule = this.at(chain, number);
      if (rule) this.remove((each) => each === rule);
      return;
    }
    const rule = this.rule(chain, words);
    if (verb === '-A') this.filter.last.push(rule);
    else if (verb === '-I') this.insert(chain, number ?? 1, rule);
    else if (verb === '-D') this.remove(equalsRule(rule));
    else if (verb === '-R') this.replace(this.at(chain, number ?? 1), rule);
    else if (![...this.filter.first, ...this.filter.last].some(equalsRule(rule))) throw noRule();
  }
}

const isEmpty = ({ first, last, chains, policies }: PacketFilter): boolean =>
  first.length + last.length + chains.length + Object.keys(policies).length === 0;

const etcdNotice = formatLimitNotice(
  "filtering the API server's and the members' connections to etcd with iptables",
  'The rule applies only to clients such as etcdctl.',
).trimEnd();

/** A rule for some addresses or interfaces counts only if it names a port of etcd. */
function mayBlockEtcd({ first, last, policies }: PacketFilter): boolean {
  const blocks = ({ chain, target, protocol = 'tcp', port, sourcePort, ...rule }: FilterRule): boolean =>
    chain !== 'FORWARD' &&
    (target === 'DROP' || target === 'REJECT') &&
    protocol === 'tcp' &&
    (port === undefined
      ? (sourcePort ?? rule.source ?? rule.destination ?? rule.in ?? rule.out ?? rule.states) === undefined
      : [2379, 2380].some((each) => matchesPort({ port: each }, port)));
  return 'INPUT' in policies || 'OUTPUT' in policies || [...first, ...last].some(blocks);
}

/** Applies a change and returns the exit status. Pending requests from Pods are first processed under the old rules. */
export function applyFilterChange(
  call: CommandCall,
  table: IptablesTable,
  { verb, words }: { verb: string; words: readonly string[] },
): number {
  const { host, environment } = machineOf(call);
  const { kernel } = host;
  if (!kernel) return 1;

  environment.catchUp();
  const filter = structuredClone(kernel.filter ?? emptyFilter());
  try {
    new FilterTableEditor(filter, table).run(verb, words);
  } catch (error) {
    if (error instanceof UnsimulatedOptionError) return reportUnsimulated(call, error.option);
    if (!(error instanceof IptablesError || error instanceof RuleError)) throw error;
    const isIptablesError = error instanceof IptablesError;
    call.err.push(
      isIptablesError
        ? `${error.message}\n`
        : `${iptablesVersion}: ${error.message}\nTry \`iptables -h' or 'iptables --help' for more information.\n`,
    );
    return isIptablesError ? error.status : 2;
  }

  if (findRunOfProgram(host, 'etcd') && mayBlockEtcd(filter)) recordNotices(host, [etcdNotice]);
  if (isEmpty(filter)) delete kernel.filter;
  else kernel.filter = filter;
  if (verb !== '-C') for (const { name } of environment.hosts()) environment.touch(name);
  return 0;
}

/** The chains of the nat table without which no Service address is translated. */
const serviceChains = ['PREROUTING', 'OUTPUT', 'KUBE-SERVICES'];

/**
 * -F, -X and -Z for a table that has no rules but kube-proxy's. While kube-proxy is running, it restores them at once.
 */
export function clear(
  call: CommandCall,
  name: string,
  table: IptablesTable,
  { verb, words: [chain] }: { verb: string; words: readonly string[] },
): number {
  const { host, environment } = machineOf(call);
  if (chain !== undefined && ![...table.builtIn, ...table.chains].includes(chain)) {
    call.err.push('iptables: No chain/target/match by that name.\n');
    return 1;
  }
  if (
    verb !== '-F' ||
    name !== 'nat' ||
    !host.staleServiceRules ||
    (chain !== undefined && !serviceChains.includes(chain))
  )
    return 0;
  environment.catchUp();
  host.staleServiceRules = [];
  environment.touch(host.name);
  return 0;
}
