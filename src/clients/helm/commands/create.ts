// helm create: scaffolds a new chart.
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { exists } from '../../kubectl/kubeconfig/load.ts';
import { directoryOf, join } from '../../kubectl/kubeconfig/paths.ts';
import { exactly, type HelmCall, type HelmCommand } from '../call.ts';
import { chartFileText, loadChart } from '../chart/chart.ts';
import { scaffoldTemplates } from '../chart/scaffold/templates.ts';
import { scaffoldBaseFiles } from '../chart/scaffold/values.ts';
import { resolveHelmPath } from '../settings.ts';

const maxNameLength = 250;
const namePattern = /^[a-zA-Z0-9._-]+$/;

const substituteChartName = (text: string, name: string): string => text.replaceAll('<CHARTNAME>', name);

function checkName(name: string): void {
  if (name === '' || name.length > maxNameLength)
    throw new Error(`chart name must be between 1 and ${maxNameLength} characters`);
  if (!namePattern.test(name))
    throw new Error(`chart name must match the regular expression ${goQuote(namePattern.source)}`);
}

/** Returns the files of the starter chart named by --starter. */
function loadStarterFiles({ environment, flags }: HelmCall, name: string): Record<string, string> {
  const path = join(resolveHelmPath(environment, 'DATA', 'starters'), flags.string('starter'));
  try {
    const chart = loadChart(environment.files, path);
    const own = {
      name,
      description: 'A Helm chart for Kubernetes',
      type: 'application',
      version: '0.1.0',
      appVersion: '0.1.0',
      apiVersion: 'v2',
    };
    const others = chart.raw
      .filter((file) => file.name !== 'Chart.yaml')
      .map((file) => [file.name, substituteChartName(chartFileText(file), name)]);
    return { 'Chart.yaml': toYaml(own), ...Object.fromEntries(others) };
  } catch (error) {
    throw new Error(`could not load ${path}: ${errorMessage(error)}`);
  }
}

export const create: HelmCommand = {
  path: 'create',
  takes: exactly(1),
  run(call) {
    const { environment, flags, print } = call;
    const { files, cwd } = environment;
    const [target = ''] = call.args;
    const path = join(cwd, target);
    const name = path.slice(path.lastIndexOf('/') + 1);
    print(`Creating ${call.args[0]}\n`);
    checkName(name);
    files.stat(directoryOf(path));
    if (exists(environment, path) && !files.stat(path).directory)
      throw new Error(`file ${path} already exists and is not a directory`);

    const generated = flags.string('starter')
      ? loadStarterFiles(call, name)
      : { ...scaffoldBaseFiles, ...scaffoldTemplates };
    for (const [file, text] of Object.entries(generated)) {
      const filePath = `${path}/${file}`;
      if (exists(environment, filePath)) print(`WARNING: File ${goQuote(filePath)} already exists. Overwriting.\n`);
      files.mkdir(directoryOf(filePath));
      files.writeFile(filePath, substituteChartName(text, name));
    }

    files.mkdir(`${path}/charts`);
  },
};
