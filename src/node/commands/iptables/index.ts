// iptables and iptables-save: print a node's rules. kube-proxy manages the Service rules; the user can modify the
// filter table.

import type { ServiceProxyRule } from '#kubernetes/network/index.ts';
import { getOwn } from '#lib/json.ts';
import { textBefore } from '#lib/strings.ts';
import { emptyFilter, type HostState, type PacketCounter } from '#linux/host/index.ts';
import {
  type CommandCall,
  defineSyncTool,
  printToolError,
  reportUnsimulated,
  type ShellCommand,
  type ToolOptions,
} from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { proxyClusterCidrOn, proxyModeOn } from '../network/proxyMode.ts';
import { applyFilterChange, clear, iptablesVersion, parseFilterChange } from './modifyRules.ts';
import { buildFilterTable, buildNatTable, type IptablesRule, type IptablesTable } from './rules.ts';
import { toDisplayRule } from './userRules.ts';

type Endpoint = ServiceProxyRule['endpoints'][number];

const empty: Readonly<Record<string, IptablesTable>> = {
  filter: { builtIn: ['INPUT', 'FORWARD', 'OUTPUT'], chains: [], rules: [] },
  mangle: {
    builtIn: ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
    chains: ['KUBE-KUBELET-CANARY', 'KUBE-PROXY-CANARY'],
    rules: [],
  },
  nat: { builtIn: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'], chains: [], rules: [] },
};

const raw: IptablesTable = { builtIn: ['PREROUTING', 'OUTPUT'], chains: [], rules: [] };

const place = ({ ip, port }: Endpoint): string => `${ip}:${port}`;
const compareEndpoints = (a: Endpoint, b: Endpoint): number =>
  Number(place(a) > place(b)) - Number(place(a) < place(b));

function tablesOf({ shell }: CommandCall): Readonly<Record<string, IptablesTable>> {
  const machine = machineOf({ shell });
  const { host, environment } = machine;
  // The counters include what the Pods have sent until now.
  if (host.kernel?.filter) environment.catchUp();
  const programmed =
    proxyModeOn(machine) === 'iptables' ? environment.network().serviceRules(host.name, machine.now()) : [];
  const portals = programmed.map((portal) => ({
    ...portal,
    endpoints: [...portal.endpoints].sort(compareEndpoints),
  }));
  // Every cluster has Services, so an empty list means that kube-proxy has written no rules since boot.
  if (portals.length === 0)
    return {
      ...empty,
      filter: withUserRules(empty.filter as IptablesTable, host),
      mangle: { ...(empty.mangle as IptablesTable), chains: [] },
    };
  return {
    ...empty,
    filter: withUserRules(buildFilterTable(portals, host.name), host),
    nat: buildNatTable(portals, host.name, proxyClusterCidrOn(host)),
  };
}

/** Adds the user's rules before and after kube-proxy's. */
function withUserRules(table: IptablesTable, { kernel }: HostState): IptablesTable {
  const { first, last, chains, policies, counters } = kernel?.filter ?? emptyFilter();
  return {
    builtIn: table.builtIn,
    chains: [...table.chains, ...chains].sort(),
    rules: [...first.map(toDisplayRule), ...table.rules, ...last.map(toDisplayRule)],
    policies,
    counters,
  };
}

/** Formats an option with its negation: `! 10.0.0.0/8` becomes `! -s 10.0.0.0/8`. */
const formatNegatableOption = (flag: string, address: string | undefined): string[] =>
  address === undefined ? [] : address.startsWith('! ') ? [`! ${flag} ${address.slice(2)}`] : [`${flag} ${address}`];
const quoteComment = (comment: string): string => (/^[\w-]+$/.test(comment) ? comment : `"${comment}"`);

const formatSavedRule = ({
  chain,
  source,
  destination,
  in: from,
  out: to,
  protocol,
  comment,
  first = [],
  before = [],
  port,
  match = [],
  target,
}: IptablesRule): string =>
  [
    `-A ${chain}`,
    ...formatNegatableOption('-s', source),
    ...formatNegatableOption('-d', destination),
    ...formatNegatableOption('-i', from),
    ...formatNegatableOption('-o', to),
    ...(protocol === undefined ? [] : [`-p ${protocol}`]),
    ...first.map(([text]) => text),
    ...(comment === undefined ? [] : [`-m comment --comment ${quoteComment(comment)}`]),
    ...before.map(([text]) => text),
    ...(port === undefined ? [] : [`-m ${protocol} --dport ${port}`]),
    ...match.map(([text]) => text),
    ...(target === undefined ? [] : [`-j ${target}`]),
  ].join(' ');

const protocolNumbers: Readonly<Record<string, string>> = { tcp: '6', udp: '17', sctp: '132' };

const zero: PacketCounter = { packets: 0, bytes: 0 };

/** Without -x, numbers of more than five digits are rounded to K, M or G. */
function countText(count: number, options: ToolOptions): string {
  if (options.has('x') || count <= 99_999) return String(count);
  const power = [1, 2].find((each) => count / 1000 ** each < 9999.5) ?? 3;
  return `${Math.round(count / 1000 ** power)}${'KMG'[power - 1]}`;
}

function formatListedRule(
  {
    counter = zero,
    source,
    destination,
    in: incoming = '*',
    out: outgoing = '*',
    protocol,
    comment,
    first = [],
    before = [],
    port,
    match = [],
    target = '',
    detail,
  }: IptablesRule,
  options: ToolOptions,
): string {
  const place = (address: string | undefined): string => {
    if (address === undefined) return options.has('n') ? '0.0.0.0/0' : 'anywhere';
    return address.replace(/^! /, '!').replace(/\/32$/, '');
  };
  const protocolNumber = protocol === undefined ? '0' : (getOwn(protocolNumbers, protocol) ?? protocol);
  const shown = options.has('n') ? protocolNumber : (protocol ?? 'all');
  const more = [
    ...first.map(([, text]) => text),
    ...(comment === undefined ? [] : [`/* ${comment} */`]),
    ...before.map(([, text]) => text),
    ...(port === undefined ? [] : [`${protocol} dpt:${port}`]),
    ...match.map(([, text]) => text),
    ...(detail === undefined ? [] : [detail]),
  ];
  const head = `${textBefore(target, ' ').padEnd(9)} `;
  const from = place(source);
  const to = place(destination);
  if (!options.has('v'))
    return `${head} ${shown.padEnd(4)} --  ${from.padEnd(19)}  ${to.padEnd(19)} ${more.map((text) => ` ${text}`).join('')}`;

  const counts = [counter.packets, counter.bytes].map((count) =>
    countText(count, options).padStart(options.has('x') ? 8 : 5),
  );
  return `${counts.join(' ')} ${head} ${shown.padEnd(4)} --  ${incoming.padEnd(6)} ${outgoing.padEnd(6)}  ${from.padEnd(19)}  ${to.padEnd(19)} ${more.map((text) => ` ${text}`).join('')}`;
}

function formatChain(
  { builtIn, rules, policies, counters }: IptablesTable,
  chain: string,
  options: ToolOptions,
  only: number | undefined,
): string {
  const references = rules.filter(({ target }) => target === chain).length;
  const { packets, bytes } = counters?.[chain] ?? zero;
  const counts = options.has('v') ? ` ${countText(packets, options)} packets, ${countText(bytes, options)} bytes` : '';
  const title = `Chain ${chain} (${builtIn.includes(chain) ? `policy ${policies?.[chain] ?? 'ACCEPT'}${counts}` : `${references} references`})`;
  const number = options.has('line-numbers');
  const heads = options.has('v')
    ? `${options.has('x') ? '    pkts      bytes' : ' pkts bytes'} target     prot opt in     out     source               destination         `
    : 'target     prot opt source               destination         ';
  const own = rules
    .filter((rule) => rule.chain === chain)
    .map((rule, i) => `${number ? String(i + 1).padEnd(5) : ''}${formatListedRule(rule, options)}\n`);
  if (only !== undefined) return own[only - 1] ?? '';

  return `${title}\n${number ? 'num  ' : ''}${heads}\n${own.join('')}`;
}

/** Formats the rules in iptables-save order, grouped by chain. */
const formatSavedRules = ({ builtIn, chains, rules }: IptablesTable, format = formatSavedRule): string[] =>
  [...builtIn, ...chains].flatMap((chain) => rules.filter((rule) => rule.chain === chain).map(format));

const bracketed = ({ packets, bytes }: PacketCounter = zero): string => `[${packets}:${bytes}]`;

/** A rule as `-S -v` prints it. */
const savedWithCounter = ({ counter = zero, target, ...rule }: IptablesRule): string =>
  `${formatSavedRule(rule)} -c ${counter.packets} ${counter.bytes}${target ? ` -j ${target}` : ''}`;

const tableOf = (call: CommandCall, name: string): IptablesTable | undefined =>
  name === 'raw' ? raw : getOwn(tablesOf(call), name);
const noTable = (call: CommandCall, name: string): number =>
  printToolError(call, `can't initialize iptables table \`${name}': Table does not exist (do you need to insmod?)`, 3);

const isRoot = ({ shell }: CommandCall): boolean => shell.machine.user === 'root';

function reportPermissionDenied(call: CommandCall): number {
  call.err.push(`${iptablesVersion}: Could not fetch rule set generation id: Permission denied (you must be root)\n`);
  return 4;
}

const shown: ShellCommand = defineSyncTool(
  [
    't|table=',
    'L|list=?',
    'S|list-rules=?',
    'n|numeric',
    'v|verbose',
    'line-numbers',
    'x|exact',
    'w|wait=?',
    'V|version',
  ],
  (call, options) => {
    if (options.has('V')) {
      call.out.push(`${iptablesVersion}\n`);
      return 0;
    }

    if (!isRoot(call)) return reportPermissionDenied(call);
    const name = options.value('t') ?? 'filter';
    const table = tableOf(call, name);
    if (!table) return noTable(call, name);
    if (!options.has('L') && !options.has('S')) {
      call.err.push(
        `${iptablesVersion}: no command specified\nTry \`iptables -h' or 'iptables --help' for more information.\n`,
      );
      return 2;
    }

    const word = options.words.find((each) => !/^\d+$/.test(each));
    const number = options.words
      .slice(word === undefined ? 0 : options.words.indexOf(word))
      .find((each) => /^\d+$/.test(each));
    const chain = (options.value('L') || options.value('S') || word) ?? undefined;
    const all = [...table.builtIn, ...table.chains];
    if (chain !== undefined && !all.includes(chain)) {
      call.err.push(`${iptablesVersion}: chain \`${chain}' in table \`${name}' is incompatible, use 'nft' tool.\n`);
      return 1;
    }

    const chains = chain === undefined ? all : [chain];
    if (options.has('L'))
      call.out.push(
        chains
          .map((each) => formatChain(table, each, options, chain && number ? Number(number) : undefined))
          .join('\n'),
      );
    else {
      const heads = chains.map((each) =>
        table.builtIn.includes(each) ? `-P ${each} ${table.policies?.[each] ?? 'ACCEPT'}` : `-N ${each}`,
      );
      call.out.push(
        [
          ...heads,
          ...formatSavedRules(
            { ...table, rules: table.rules.filter((rule) => chains.includes(rule.chain)) },
            options.has('v') ? savedWithCounter : formatSavedRule,
          ),
        ]
          .map((line) => `${line}\n`)
          .join(''),
      );
    }

    return 0;
  },
  { usageStatus: 2 },
);

export const iptables: ShellCommand = function* (call) {
  const filterChange = parseFilterChange(call.args);
  if (!filterChange) return yield* shown(call);
  if (!isRoot(call)) return reportPermissionDenied(call);

  const table = tableOf(call, filterChange.table);
  if (!table) return noTable(call, filterChange.table);
  if (filterChange.table === 'filter') return applyFilterChange(call, table, filterChange);
  if (['-F', '-X', '-Z'].includes(filterChange.verb)) return clear(call, filterChange.table, table, filterChange);

  return reportUnsimulated(call, `-t ${filterChange.table} ${filterChange.verb}`, 'Use -L or -S to list the rules.');
};

const formatSaveTimestamp = (at: number): string =>
  new Date(at).toUTCString().replace(/^(\w+), (\d+) (\w+) (\d+) ([\d:]+) GMT$/, '$1 $3 $2 $5 $4');

export const iptablesSave: ShellCommand = defineSyncTool(
  ['t|table=', 'c|counters', 'M=', 'f|file='],
  (call, options) => {
    if (!isRoot(call)) return reportPermissionDenied(call);
    const tables = tablesOf(call);
    const wanted = options.value('t');
    if (wanted !== undefined && !getOwn(tables, wanted))
      return printToolError(call, `can't initialize iptables table \`${wanted}': Table does not exist`, 1);

    const when = formatSaveTimestamp(call.shell.machine.now());
    const format = (rule: IptablesRule): string =>
      `${options.has('c') ? `${bracketed(rule.counter)} ` : ''}${formatSavedRule(rule)}`;
    let text = '';
    for (const [name, table] of Object.entries(tables).sort(
      ([a], [b]) => Number(a === 'nat') - Number(b === 'nat') || (a < b ? 1 : -1),
    )) {
      if (wanted !== undefined && name !== wanted) continue;
      const chains = [
        ...table.builtIn.map(
          (chain) => `:${chain} ${table.policies?.[chain] ?? 'ACCEPT'} ${bracketed(table.counters?.[chain])}`,
        ),
        ...table.chains.map((chain) => `:${chain} - [0:0]`),
      ];
      text += [
        `# Generated by iptables-save v1.8.9 (nf_tables) on ${when}`,
        `*${name}`,
        ...chains,
        ...formatSavedRules(table, format),
        'COMMIT',
        `# Completed on ${when}`,
      ]
        .map((line) => `${line}\n`)
        .join('');
    }

    const path = options.value('f');
    if (path === undefined) call.out.push(text);
    else call.shell.machine.files.write(call.shell.resolve(path), text);
    return 0;
  },
);
