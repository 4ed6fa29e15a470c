// Converts a Killercoda scenario to a lab with steps.
import { printable } from '#lib/formats/printable.ts';
import { maxPageBytes } from '#lib/limits.ts';
import { type Lab, type LabPage, type LabStep, stepLabDefaults } from '../index.ts';
import { AssetCollector } from './assets.ts';
import { normalizePath, readText, type ScenarioDirectory, ScenarioError, toPrintableLine } from './directory.ts';
import { type ManifestPage, readManifest } from './manifest.ts';
import {
  chooseProfile,
  hostOfAssets,
  listPlatformFiles,
  listPlatformSetup,
  logDirectory,
  loginHost,
  replaceTrafficLinks,
} from './platform.ts';

class PageConverter {
  /** The lab's files, by their path in the scenario's directory. */
  readonly files = new Map<string, string>();
  readonly warnings: string[] = [];

  constructor(private readonly directory: ScenarioDirectory) {}

  /** `field` is the path in index.json. A file that is not required is reported with a warning if it is missing. */
  private read(path: string | undefined, field: string, isRequired: boolean, maxBytes?: number): string | undefined {
    if (path === undefined) return undefined;
    let text: string | undefined;
    try {
      text = readText(this.directory, normalizePath(path), maxBytes);
    } catch (error) {
      throw error instanceof ScenarioError ? new ScenarioError(`index.json: ${field}: ${error.message}`) : error;
    }

    if (text !== undefined) return text;
    const message = `index.json: ${field}: ${path} was not found`;
    if (isRequired) throw new ScenarioError(message);

    this.warnings.push(`${message}.`);
    return undefined;
  }

  /** Adds a script to the lab's files and returns its name there. */
  private addScript(page: ManifestPage, field: string, keys: readonly (keyof ManifestPage)[]): string | undefined {
    const key = keys.find((candidate) => page[candidate] !== undefined);
    const text = key && this.read(page[key], `${field}.${key}`, key === 'verify');
    if (key === undefined || text === undefined) return undefined;
    const name = printable(normalizePath(page[key] as string));
    this.files.set(name, text);
    return name;
  }

  convertPage(page: ManifestPage, field: string, isStep = false): LabPage {
    const background = this.addScript(page, field, ['background', 'courseData']);
    const foreground = this.addScript(page, field, ['foreground', 'code']);
    return {
      ...(page.title === undefined ? {} : { title: toPrintableLine(page.title) }),
      text: replaceTrafficLinks(this.read(page.text, `${field}.text`, isStep, maxPageBytes) ?? ''),
      ...(background === undefined ? {} : { background }),
      ...(foreground === undefined ? {} : { foreground }),
    };
  }

  convertStep(step: ManifestPage, index: number): LabStep {
    const field = `details.steps[${index}]`;
    const page = this.convertPage(step, field, true);
    const file = this.addScript(step, field, ['verify']);
    const checks = file === undefined ? [] : [{ id: 'verify', kind: 'script', title: file, weight: 100, file }];
    return { ...page, checks };
  }
}

export function convertKillercodaScenario(directory: ScenarioDirectory): { lab: Lab; warnings: string[] } {
  const { title, description, details = {}, backend } = readManifest(directory);
  const converter = new PageConverter(directory);
  const { files, warnings } = converter;
  const profile = chooseProfile(backend?.imageid, warnings);
  const intro = details.intro && converter.convertPage(details.intro, 'details.intro');
  const steps = (details.steps ?? []).map((step, index) => converter.convertStep(step, index));
  const finish = details.finish && converter.convertPage(details.finish, 'details.finish');
  const scripts = [...files.values()];
  const assets = new AssetCollector(directory, files, warnings);
  for (const [name, list] of Object.entries(details.assets ?? {})) {
    const host = hostOfAssets(name, profile);
    if (host !== undefined) for (const asset of list) assets.add(asset, host);
    else if (list.length > 0) warnings.push(`The assets for ${name} were not copied, because there is no such host.`);
  }

  assets.addUnlisted(scripts, loginHost);
  const texts = [...files.values(), ...[intro, ...steps].map((page) => page?.text ?? '')];
  const platformFiles = listPlatformFiles(texts);
  for (const { file, text } of platformFiles) files.set(file, text);

  const lab: Lab = {
    ...stepLabDefaults,
    id: directory.name,
    title: toPrintableLine(title ?? directory.name),
    kubernetes: 'current',
    isVerbatim: true,
    profile,
    login: loginHost,
    logDirectory,
    prepare: listPlatformSetup(profile, texts),
    hostFiles: [...platformFiles.map(({ text: _, ...entry }) => entry), ...assets.hostFiles],
    files: Object.fromEntries(files),
    ...(intro || steps.length === 0 ? { intro: intro ?? { text: description ?? '' } } : {}),
    steps,
    ...(finish && { finish }),
  };
  return { lab, warnings };
}
