// apt-get and apt: install, upgrade and remove packages.

import { getOwn } from '#lib/json.ts';
import { explainMissingPackage } from '#lib/unsimulated/index.ts';
import { type CommandCall, compileGlob, type ShellProgram, type ToolOptions } from '#linux/shell/index.ts';
import { type HostMachine, machineOf } from '../commandEnvironment.ts';
import { defineAptTool } from './aptOptions.ts';
import { readDebArchive } from './archive.ts';
import { dependenciesOf, essential } from './debian.ts';
import {
  getAllInstalledPackages,
  getPackageTable,
  isKnownPackage,
  listUpgradablePackages,
  uninstall,
} from './installed.ts';
import { installPackages, runPackageRemoval } from './maintainerScripts.ts';
import { type AvailablePackageVersion, comparePackageVersions, listAvailableVersions } from './repositories.ts';
import { updatePackageLists } from './update.ts';

class AptError extends Error {
  /** A `cka-lab:` line to print after the error. */
  notice: string | undefined;
}

const heldPackagesError = 'Held packages were changed and -y was used without --allow-change-held-packages.';

const unknownPackageError = (name: string): AptError =>
  Object.assign(new AptError(`Unable to locate package ${name}`), { notice: explainMissingPackage(name) });

const printLines = ({ out }: CommandCall, ...lines: readonly string[]): void =>
  out.push(lines.map((line) => `${line}\n`).join(''));

/** Prints a progress step; on a terminal it ends with "Done". */
const printStep = (call: CommandCall, text: string): void =>
  printLines(call, `${text}...${call.out.terminal ? ' Done' : ''}`);

function readLists(call: CommandCall): void {
  for (const text of ['Reading package lists', 'Building dependency tree', 'Reading state information'])
    printStep(call, text);
}

interface PackageSelection {
  name: string;
  offer: AvailablePackageVersion;
}

interface AptGetOptions {
  yes: boolean;
  isQuiet: boolean;
  held: boolean;
  downgrades: boolean;
  simulates: boolean;
  reinstalls: boolean;
  onlyUpgrades: boolean;
}

function fromFile(call: CommandCall, path: string): PackageSelection {
  const found = call.shell.machine.files.stat(call.shell.resolve(path)) && readDebArchive(call, path);
  if (!found) throw new AptError(`Unsupported file ${path} given on commandline`);
  printLines(call, `Note, selecting '${found.name}' instead of '${path}'`);
  return { name: found.name, offer: { version: found.version, minor: '', from: path } };
}

/** Resolves an argument such as `kubeadm=1.2.3-*` to the newest matching version. */
function selectPackage(
  call: CommandCall,
  word: string,
  { reinstalls, onlyUpgrades }: AptGetOptions,
): PackageSelection | undefined {
  const machine = machineOf(call);
  if (/^\.{0,2}\//.test(word)) return fromFile(call, word);

  const [, name = '', wanted] = /^([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
  if (!isKnownPackage(machine, name)) throw unknownPackageError(name);

  const offers = listAvailableVersions(machine, name);
  const own = getOwn(getAllInstalledPackages(machine), name);
  if (onlyUpgrades && !own) {
    printLines(call, `Skipping ${name}, it is not installed and only upgrades are requested.`);
    return undefined;
  }

  if (wanted === undefined) {
    const [newest] = offers;
    if (newest && (!own || comparePackageVersions(newest.version, own.version) >= (reinstalls ? 0 : 1)))
      return { name, offer: newest };
    printLines(call, `${name} is already the newest version (${own?.version}).`);
    return undefined;
  }

  const pattern = compileGlob(wanted);
  const offer = offers.find(({ version }) => pattern.test(version));
  if (!offer) {
    if (!wanted.includes('*'))
      printLines(
        call,
        `Package ${name} is not available, but is referred to by another package.`,
        'This may mean that the package is missing, has been obsoleted, or',
        'is only available from another source',
        '',
      );
    throw new AptError(`Version '${wanted}' for '${name}' was not found`);
  }

  if (wanted !== offer.version)
    printLines(
      call,
      `Selected version '${offer.version}' (isv:kubernetes:core:stable:v${offer.minor}:pkgs.k8s.io [amd64]) for '${name}'`,
    );

  if (own?.version !== offer.version || reinstalls) return { name, offer };
  printLines(call, `${name} is already the newest version (${offer.version}).`);
  return undefined;
}

const list = (title: string, names: readonly string[]): string[] =>
  names.length > 0 ? [title, `  ${[...names].sort().join(' ')}`] : [];

/** Performs the installation; earlier steps do not change the host. */
function installSelected(machine: HostMachine, call: CommandCall, all: readonly PackageSelection[]): void {
  all.forEach(({ name, offer }, i) =>
    printLines(call, `Get:${i + 1} ${offer.from.replace(/ +Packages$/, '')}  ${name} ${offer.version}`),
  );
  for (const { name, offer } of all) {
    const old = getAllInstalledPackages(machine)[name];
    printLines(
      call,
      `Preparing to unpack .../${name}_${offer.version}_amd64.deb ...`,
      `Unpacking ${name} (${offer.version})${old ? ` over (${old.version})` : ''} ...`,
    );
  }
  for (const { name, offer } of all) printLines(call, `Setting up ${name} (${offer.version}) ...`);
  installPackages(
    machine,
    all.map(({ name, offer }) => ({ name, version: offer.version })),
  );
}

/** Adds the dependencies that are not installed yet. */
function withDependencies(machine: HostMachine, wanted: readonly PackageSelection[]): PackageSelection[] {
  const packages = getPackageTable(machine);
  const missing = wanted
    .flatMap(({ name }) => dependenciesOf(name))
    .filter((name) => !packages[name] && !wanted.some((each) => each.name === name));
  const more = [...new Set(missing)].flatMap((name) =>
    listAvailableVersions(machine, name)
      .slice(0, 1)
      .map((offer) => ({ name, offer })),
  );
  return [...more, ...wanted];
}

function* applyChanges(
  call: CommandCall,
  wanted: readonly PackageSelection[],
  { yes, held, downgrades, simulates }: AptGetOptions,
  kept: readonly string[] = [],
): ShellProgram<void> {
  const machine = machineOf(call);
  const packages = getAllInstalledPackages(machine);
  const names = (predicate: (each: PackageSelection) => boolean): string[] =>
    wanted.filter(predicate).map(({ name }) => name);
  const isOlder = ({ name, offer }: PackageSelection): boolean =>
    packages[name] !== undefined && comparePackageVersions(offer.version, packages[name].version) < 0;
  const fresh = names(({ name }) => !packages[name]);
  const older = names(isOlder);
  const changedHeld = names(
    ({ name, offer }) => packages[name]?.held === true && packages[name].version !== offer.version,
  );
  const again = names(({ name, offer }) => packages[name]?.version === offer.version);
  const newer = names((each) => packages[each.name] !== undefined && !isOlder(each) && !again.includes(each.name));
  const left = listUpgradablePackages(machine).filter((name) => !wanted.some((each) => each.name === name));
  printLines(
    call,
    ...list('The following packages have been kept back:', kept),
    ...list('The following held packages will be changed:', changedHeld),
    ...list('The following NEW packages will be installed:', fresh),
    ...list('The following packages will be upgraded:', newer),
    ...list('The following packages will be DOWNGRADED:', older),
    `${newer.length} upgraded, ${fresh.length} newly installed, ${again.length > 0 ? `${again.length} reinstalled, ` : ''}${older.length > 0 ? `${older.length} downgraded, ` : ''}0 to remove and ${left.length} not upgraded.`,
  );

  if (wanted.length === 0 || simulates) return;
  if (yes && changedHeld.length > 0 && !held) throw new AptError(heldPackagesError);
  if (yes && older.length > 0 && !downgrades)
    throw new AptError('Packages were downgraded and -y was used without --allow-downgrades.');

  if (!yes && changedHeld.length + older.length > 0) yield* confirmContinue(call);
  yield { for: 'instant', at: machine.now() + 2_000 + 1_500 * wanted.length };
  installSelected(machine, call, wanted);
}

function* confirmContinue(call: CommandCall): ShellProgram<void> {
  call.out.push('Do you want to continue? [Y/n] ');
  const answer = (yield* call.input.read())?.trim() ?? 'n';
  if (!/^(y.*)?$/i.test(answer)) throw new AptError('Abort.');
}

function* remove(
  call: CommandCall,
  words: readonly string[],
  purges: boolean,
  { yes, held, simulates }: AptGetOptions,
): ShellProgram<void> {
  const machine = machineOf(call);
  const packages = getAllInstalledPackages(machine);
  const unknown = words.find((name) => !isKnownPackage(machine, name));
  if (unknown) throw unknownPackageError(unknown);

  for (const name of words) if (!packages[name]) printLines(call, `Package '${name}' is not installed, so not removed`);
  const installed = words.filter((name) => packages[name]);

  // kubeadm depends on kubelet and cri-tools, so it is removed with them.
  const all = [
    ...new Set([
      ...installed,
      ...(installed.some((name) => name === 'kubelet' || name === 'cri-tools') && packages.kubeadm ? ['kubeadm'] : []),
    ]),
  ].sort();
  const changedHeld = all.filter((name) => packages[name]?.held);
  printLines(
    call,
    ...list(
      'The following packages will be REMOVED:',
      all.map((name) => name + (purges ? '*' : '')),
    ),
    ...list('The following held packages will be changed:', changedHeld),
    `0 upgraded, 0 newly installed, ${all.length} to remove and ${listUpgradablePackages(machine).length} not upgraded.`,
  );

  if (simulates)
    printLines(call, ...all.map((name) => `${purges ? 'Purg' : 'Remv'} ${name} [${packages[name]?.version}]`));
  if (all.length === 0 || simulates) return;
  if (all.some((name) => essential.includes(name)))
    throw new AptError('Removing essential system-critical packages is not permitted. This might break the system.');
  if (yes && changedHeld.length > 0 && !held) throw new AptError(heldPackagesError);

  if (!yes && changedHeld.length > 0) yield* confirmContinue(call);
  yield { for: 'instant', at: machine.now() + 1_500 };
  for (const name of all) {
    printLines(call, `Removing ${name} (${packages[name]?.version}) ...`);
    uninstall(machine, name);
    runPackageRemoval(machine, name);
  }
}

function* refresh(call: CommandCall, _: readonly string[], { isQuiet }: AptGetOptions): ShellProgram<number> {
  yield { for: 'instant', at: machineOf(call).now() + 1_500 };
  return updatePackageLists(call, isQuiet);
}

const verbs: Readonly<
  Record<string, (call: CommandCall, words: readonly string[], options: AptGetOptions) => ShellProgram<unknown>>
> = {
  *install(call, words, options) {
    readLists(call);
    const chosen = words.flatMap((word) => selectPackage(call, word, options) ?? []);
    const wanted = withDependencies(machineOf(call), chosen);
    printLines(
      call,
      ...list(
        'The following additional packages will be installed:',
        wanted.filter((each) => !chosen.includes(each)).map(({ name }) => name),
      ),
    );
    yield* applyChanges(call, wanted, options);
  },
  *upgrade(call, _, options) {
    readLists(call);
    printStep(call, 'Calculating upgrade');
    const machine = machineOf(call);
    const upgradable = listUpgradablePackages(machine);
    const kept = upgradable.filter((name) => getPackageTable(machine)[name]?.held);
    const free = upgradable.filter((name) => !kept.includes(name));
    yield* applyChanges(
      call,
      free.map((name) => ({ name, offer: listAvailableVersions(machine, name)[0] as AvailablePackageVersion })),
      options,
      kept,
    );
  },
  *remove(call, words, options) {
    readLists(call);
    yield* remove(call, words, false, options);
  },
  *purge(call, words, options) {
    readLists(call);
    yield* remove(call, words, true, options);
  },
  update: refresh,
};

const aliases: Readonly<Record<string, string>> = {
  'dist-upgrade': 'upgrade',
  'full-upgrade': 'upgrade',
  reinstall: 'install',
};

/** The last group has no effect, because the simulated packages recommend nothing and are never broken. */
export const aptGetOptionSpecs = [
  ...['y|yes|assume-yes', 's|simulate|dry-run|just-print|no-act|recon', 'reinstall', 'only-upgrade', 'purge'],
  ...['allow-change-held-packages', 'allow-downgrades', 'force-yes'],
  ...'no-install-recommends no-install-suggests f|fix-broken m|fix-missing|ignore-missing auto-remove|autoremove t|target-release= allow-unauthenticated allow-releaseinfo-change with-new-pkgs u|show-upgraded'.split(
    ' ',
  ),
];

export function* runAptGet(call: CommandCall, { has, values, words }: ToolOptions): ShellProgram<number> {
  const [operation = '', ...names] = words;
  const removal = has('purge') || operation.endsWith('purge') ? 'purge' : 'remove';
  const verb = /^(auto)?(remove|purge)$/.test(operation) ? removal : operation;
  const handler = getOwn(verbs, getOwn(aliases, verb) ?? verb);
  if (verb === 'clean' || verb === 'autoclean') return 0;
  try {
    if (!handler)
      throw new AptError(
        verb === ''
          ? 'This is not a valid use of apt-get: name a command, as in apt-get install'
          : `Invalid operation ${verb}`,
      );
    if (machineOf(call).user !== 'root') {
      const lock = verb === 'update' ? '/var/lib/apt/lists/lock' : '/var/lib/dpkg/lock-frontend';
      throw new AptError(
        `Could not open lock file ${lock} - open (13: Permission denied)\nE: Unable to acquire the dpkg frontend lock (${lock}), are you root?`,
      );
    }
    const isQuiet = values('q').length > 1;
    const status = yield* handler(call, names, {
      isQuiet,
      yes: has('y') || isQuiet,
      reinstalls: has('reinstall') || verb === 'reinstall',
      onlyUpgrades: has('only-upgrade'),
      held: has('allow-change-held-packages') || has('force-yes'),
      downgrades: has('allow-downgrades') || has('force-yes'),
      simulates: has('s'),
    });
    return typeof status === 'number' ? status : 0;
  } catch (error) {
    if (!(error instanceof AptError)) throw error;
    call.err.push(`E: ${error.message}\n${error.notice ?? ''}`);
    return 100;
  }
}

export const aptGet = defineAptTool(aptGetOptionSpecs, runAptGet);
