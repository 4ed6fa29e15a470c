// systemctl list-dependencies: prints the tree of a unit's dependencies, or of its reverse dependencies.
import { type HostState, unitDependenciesOf, unitFileNameOf, unitNames } from '#linux/host/index.ts';
import { printPaged, type SystemctlContext, type SystemctlVerb } from './context.ts';
import { activeStateOf, unitStateSymbols } from './lists.ts';

/**
 * The built-in dependencies of the boot targets. In addition, every service implicitly depends on system.slice and
 * sysinit.target.
 */
const targets: Readonly<Record<string, readonly string[]>> = {
  'default.target': ['multi-user.target'],
  'graphical.target': ['multi-user.target'],
  'multi-user.target': ['basic.target'],
  'basic.target': ['-.mount', 'paths.target', 'slices.target', 'sockets.target', 'sysinit.target', 'timers.target'],
  'slices.target': ['-.slice', 'system.slice'],
  'sysinit.target': [],
};
const implicitServiceDependencies = ['system.slice', 'sysinit.target'];

const isTarget = (name: string): boolean => name.endsWith('.target');

function dependenciesOf(host: HostState, name: string): string[] {
  const isPartOfSystem = unitDependenciesOf(host, 'sysinit.target').includes(name);
  return [
    ...(name.endsWith('.service')
      ? implicitServiceDependencies.slice(0, isPartOfSystem ? 1 : 2)
      : (targets[name] ?? [])),
    ...unitDependenciesOf(host, name),
  ];
}

const reverseDependenciesOf = (host: HostState, name: string): string[] =>
  [...unitNames(host), ...Object.keys(targets).slice(1)].filter((other) => dependenciesOf(host, other).includes(name));

/** Removes duplicates and sorts by name, with targets last. */
const sortUnitNames = (names: readonly string[]): string[] =>
  [...new Set(names)].sort(
    (one, other) =>
      Number(isTarget(one)) - Number(isTarget(other)) || (one.toLowerCase() < other.toLowerCase() ? -1 : 1),
  );

function formatDependencyTree(
  { host, options }: SystemctlContext,
  name: string,
  above: readonly string[] = [],
  margin = '',
): string[] {
  const next = sortUnitNames((options.has('reverse') ? reverseDependenciesOf : dependenciesOf)(host, name)).filter(
    (each) => each !== name && !above.includes(each),
  );
  return next.flatMap((each, i) => {
    const isLast = i === next.length - 1;
    const dot = each.endsWith('.service') ? unitStateSymbols[activeStateOf(host, each)] : unitStateSymbols.active;
    const [line, inner] = options.has('plain')
      ? [`  ${margin}${each}`, `${margin}  `]
      : [`${dot} ${margin}${isLast ? '└─' : '├─'}${each}`, `${margin}${isLast ? '  ' : '│ '}`];
    return [
      line,
      ...(isTarget(each) || options.has('all')
        ? formatDependencyTree({ host, options } as SystemctlContext, each, [...above, name], inner)
        : []),
    ];
  });
}

export const listDependencies: SystemctlVerb = function* (context) {
  const units = context.units.length > 0 ? context.units.map(unitFileNameOf) : ['default.target'];
  yield* printPaged(
    context,
    units.map((unit) => [unit, ...formatDependencyTree(context, unit)].map((line) => `${line}\n`).join('')).join('\n'),
  );
  return 0;
};
