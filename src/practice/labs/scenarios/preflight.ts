// Finds the programs, URLs, packages, charts and images that a lab uses and the simulation lacks, before it starts.
import {
  getChartCoverage,
  getImageCoverage,
  getKustomizationCoverage,
  getPackageCoverage,
  getProgramCoverage,
  getUrlCoverage,
} from '#cluster/coverage.ts';
import { printable } from '#lib/formats/printable.ts';
import { builtinNames } from '#linux/shell/index.ts';
import { isScriptCheck, type Lab, type MissingRequirement, parsePage } from '../index.ts';
import { maxTextBytes } from './directory.ts';
import { CommandScanner, isShellScript } from './shellCommands.ts';

type Requirement = [kind: MissingRequirement['kind'], name: string];

interface LabCode {
  /** The script or the page. */
  place: string;
  code: string;
  /** The code surely runs on a host, so a name that the lab has never heard of is missing too. */
  isCertain: boolean;
}

/** After such a command, the following blocks may be meant for a container or another program. */
const opensSession = /\b(?:exec|run|debug|attach)\b.* (?:-it|-ti|-i|--stdin)\b/;

function listPageCode(place: string, text: string): LabCode[] {
  const { pieces, fences } = parsePage(text);
  let isInSession = false;
  const blocks = pieces.flatMap(({ block }) => {
    if (!block) return [];
    const isCertain = block.action !== 'copy' && !isInSession;
    isInSession = opensSession.test(block.code) || (isInSession && !/^exit\b/m.test(block.code));
    return [{ place, code: block.code, isCertain }];
  });
  const examples = fences.filter(({ language }) => ['bash', 'sh', 'shell'].includes(language));
  return [...blocks, ...examples.map(({ code }) => ({ place, code, isCertain: false }))];
}

function listLabCode({ intro, steps = [], finish, files, checks }: Lab): LabCode[] {
  const allChecks = [...checks, ...steps.flatMap((step) => step.checks)];
  const named = new Set([
    ...[intro, ...steps, finish].flatMap((page) => [page?.background, page?.foreground]),
    ...allChecks.filter(isScriptCheck).map(({ file }) => file),
  ]);
  const scripts = Object.entries(files).flatMap(([place, code]) =>
    named.has(place) || ((isShellScript(code) || place.endsWith('.sh')) && code.length <= maxTextBytes)
      ? [{ place, code, isCertain: named.has(place) }]
      : [],
  );
  return [
    ...scripts,
    ...listPageCode('the introduction', intro?.text ?? ''),
    ...steps.flatMap(({ text }, i) => listPageCode(`step ${i + 1}`, text)),
  ];
}

const clusterHost = /^[^.]*$|^[\d.]+$|^\[|^kubernetes\.default|\.(?:local|localhost|svc|lab|internal|nip\.io)$/;
const publicHost = /\.(?:com|org|net|io)$/;
const downloadedFile = /\.(?:ya?ml|sh|t?gz|zip|deb)$/;
const downloaders = ['curl', 'wget', 'git', 'kubectl', 'k', 'helm'];

class RequirementFinder {
  private readonly repositories = new Set<string>();
  /** Everything that the lab contains, to find the names that it provides itself. */
  private readonly everything: string;
  private readonly installed: ReadonlySet<string>;

  constructor(
    lab: Lab,
    private readonly definitions: ReadonlySet<string>,
  ) {
    const pages = [lab.intro, ...(lab.steps ?? [])].map((page) => page?.text ?? '');
    this.everything = [...Object.values(lab.files).filter((text) => text.length <= maxTextBytes), ...pages].join('\n');
    const written = this.everything.matchAll(/(?:>|\btee) *["']?[\w/]{0,20}\/s?bin\/([\w.-]+)/g);
    this.installed = new Set([
      ...(lab.hostFiles ?? []).map(({ path }) => path.slice(path.lastIndexOf('/') + 1)),
      ...[...written].map(([, name]) => name as string),
    ]);
  }

  find(words: readonly string[], isCertain: boolean): Requirement[] {
    const [path = '', ...args] = words;
    const name = path.replace(/^\/(?:usr\/)?s?bin\//, '');
    const urls = this.listUrls(name, args).filter((url) => this.lacksUrl(url, isCertain));
    return [
      ...(this.lacksProgram(name, isCertain) ? [['program', name] satisfies Requirement] : []),
      ...urls.map((url): Requirement => ['URL', url]),
      ...(name === 'apt' || name === 'apt-get' ? this.findPackages(args) : []),
      ...(name === 'kubectl' || name === 'k' ? this.findKustomizations(args) : []),
      ...(name === 'helm' ? this.findCharts(args) : []),
    ];
  }

  findImages(): Requirement[] {
    return [
      ...new Set(
        [...this.everything.matchAll(/(?:\bimage: *|--image[= ])["']?([\w./:@-]+)/g)].map(([, name]) => name as string),
      ),
    ]
      .filter((name) => getImageCoverage(name) === 'not-simulated')
      .map((name) => ['image', name]);
  }

  private lacksProgram(name: string, isCertain: boolean): boolean {
    if (!/^[a-z][\w.+-]*$/.test(name) || builtinNames.includes(name)) return false;
    if (this.definitions.has(name) || this.installed.has(name)) return false;
    // docker can be installed, but it runs no containers.
    if (name === 'docker') return true;
    const coverage = getProgramCoverage(name);
    return coverage === 'not-simulated' || (coverage === 'unknown' && isCertain);
  }

  private listUrls(name: string, args: readonly string[]): string[] {
    if (!downloaders.includes(name) || args.includes('--resolve')) return [];
    const isDownload = (i: number): boolean => {
      if (name === 'helm') return !/^--set/.test(args[i - 1] ?? '');
      if (name !== 'kubectl' && name !== 'k') return !/^(?:-[xed]|--proxy|--data|--referer)$/.test(args[i - 1] ?? '');
      const isOwn = !args.slice(0, i).includes('--');
      return isOwn && /^(?:-f|--filename)$/.test(args[i - 1] ?? '');
    };
    return args.flatMap((arg, i) => {
      const value = arg.replace(/^(?:-f|--filename|--repo)=/, '');
      return /^https?:\/\/\S+$/.test(value) && (value !== arg || isDownload(i)) ? [value] : [];
    });
  }

  private lacksUrl(url: string, isCertain: boolean): boolean {
    if (/[$`<{]/.test(url) || !URL.canParse(url)) return false;
    const { hostname, protocol, pathname } = new URL(url);
    if (clusterHost.test(hostname)) return false;

    const coverage = getUrlCoverage(url);
    if (coverage !== 'unknown') return coverage === 'not-simulated';

    // A name that also appears outside URLs is usually the host of an Ingress or an entry in /etc/hosts.
    const isOwnHost = this.everything
      .split(hostname)
      .slice(0, -1)
      .some((before) => !before.endsWith('://'));
    const isExternal = protocol === 'https:' || publicHost.test(hostname) || downloadedFile.test(pathname);
    return isCertain && isExternal && !isOwnHost;
  }

  private findKustomizations(args: readonly string[]): Requirement[] {
    return args
      .flatMap((arg) => arg.split(/(?<=^(?:-k|--kustomize))=/))
      .filter((_, i, all) => /^(?:-k|--kustomize|kustomize)$/.test(all[i - 1] ?? '') && !all.slice(0, i).includes('--'))
      .filter((target) => /^(?:https?:\/\/|github\.com\/)[^\s$`<{]+$/.test(target))
      .filter((target) => getKustomizationCoverage(target) !== 'simulated')
      .map((target) => ['URL', target]);
  }

  private findPackages(args: readonly string[]): Requirement[] {
    if (!args.includes('install')) return [];
    return args
      .slice(args.indexOf('install') + 1)
      .filter((arg, i, all) => /^[a-z][\w.+-]*(?:=|$)/.test(arg) && !/^-[ot]$/.test(all[i - 1] ?? ''))
      .map((arg) => arg.replace(/=.*/s, ''))
      .filter((name) => !name.endsWith('.deb') && getPackageCoverage(name) !== 'simulated')
      .map((name) => ['package', name]);
  }

  private findCharts(args: readonly string[]): Requirement[] {
    const [command = '', subcommand, repository = '', url = ''] = args.filter((arg) => !arg.startsWith('-'));
    if (command === 'repo' && subcommand === 'add' && url.startsWith('https:')) this.repositories.add(repository);
    if (!['install', 'upgrade', 'template', 'pull'].includes(command)) return [];
    const isPublished = (arg: string): boolean =>
      /^oci:\/\/[\w-]+\.[\w./:-]+$/.test(arg) || this.repositories.has(/^([\w-]+)\/[\w-]+$/.exec(arg)?.[1] ?? '/');
    return args.filter((arg) => isPublished(arg) && getChartCoverage(arg) !== 'simulated').map((arg) => ['chart', arg]);
  }
}

/** More than this would not be read anyway. */
const maxRequirements = 50;

export function findMissingRequirements(lab: Lab): MissingRequirement[] {
  const scanner = new CommandScanner();
  const scanned = listLabCode(lab).map((code) => ({ ...code, ...scanner.scan(code.code) }));
  const finder = new RequirementFinder(lab, scanner.definitions);
  const missing = new Map<string, MissingRequirement>();
  const add = ([kind, name]: Requirement, places: readonly string[]): void => {
    const usedIn = [...new Set([...(missing.get(`${kind} ${name}`)?.usedIn ?? []), ...places.map(printable)])];
    missing.set(`${kind} ${name}`, { kind, name: printable(name), usedIn });
  };
  for (const { place, commands, isCertain, isValid } of scanned)
    for (const words of commands) {
      if (missing.size >= maxRequirements) break;
      for (const requirement of finder.find(words, isCertain && isValid)) add(requirement, [place]);
    }

  for (const requirement of finder.findImages()) add(requirement, []);
  return [...missing.values()];
}
