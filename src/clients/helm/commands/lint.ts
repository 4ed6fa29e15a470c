// helm lint: checks charts for problems.
import { errorMessage } from '#lib/errors.ts';
import { clientReleaseOf } from '../../kubectl/environment.ts';
import { atLeast, CobraError, type HelmCall, type HelmCommand, type KubectlFileSystem } from '../call.ts';
import { defaultCapabilitiesOf, type KubeVersion, parseKubeVersion } from '../engine/capabilities.ts';
import { resolveNamespace } from '../kube/factory.ts';
import { findingsIn } from '../lint/index.ts';
import { createLogger } from '../log.ts';
import { type HelmValues, readUserValues } from '../values/index.ts';

/** Yields the paths of all chart directories and archives under a directory. */
function* findSubcharts(files: KubectlFileSystem, directory: string): Generator<string> {
  let names: string[];
  try {
    names = files.readDir(directory);
  } catch {
    return;
  }
  if (names.includes('Chart.yaml')) yield directory;
  for (const name of names) {
    const path = `${directory}/${name}`;
    if (files.stat(path).directory) yield* findSubcharts(files, path);
    else if (/\.(tgz|tar\.gz)$/.test(name)) yield path;
  }
}

interface LintResult {
  text: string;
  passed: boolean;
  hasFailed: boolean;
}

function lintChart(call: HelmCall, path: string, values: HelmValues, kubeVersion: KubeVersion): LintResult {
  const { flags, environment } = call;
  const isStrict = flags.bool('strict');
  const isQuiet = flags.bool('quiet');
  try {
    const findings = findingsIn(path, values, {
      files: environment.files,
      cwd: environment.cwd,
      now: environment.now,
      release: clientReleaseOf(environment),
      zone: environment.zone,
      log: createLogger(call),
      namespace: resolveNamespace(call),
      skipsSchema: flags.bool('skip-schema-validation'),
      kubeVersion,
    });
    const warningsAndErrors = findings.filter(({ severity }) => severity !== 'INFO');
    return {
      text: (isQuiet ? warningsAndErrors : findings)
        .map(({ severity, path: location, message }) => `[${severity}] ${location}: ${message}\n`)
        .join(''),
      passed: warningsAndErrors.length === 0,
      hasFailed: warningsAndErrors.some(({ severity }) => severity === 'ERROR' || isStrict),
    };
  } catch (error) {
    if (error instanceof TypeError || error instanceof RangeError) throw error;
    return { text: `Error ${errorMessage(error)}\n`, passed: false, hasFailed: true };
  }
}

export const lint: HelmCommand = {
  path: 'lint',
  takes: atLeast(1),
  *run(call) {
    const { flags, args, environment, print } = call;
    const paths = [
      ...args,
      ...(flags.bool('with-subcharts')
        ? args.flatMap((path) => [...findSubcharts(environment.files, `${path}/charts`)])
        : []),
    ];
    const version = flags.string('kube-version');
    const kubeVersion = version
      ? parseKubeVersion(version)
      : defaultCapabilitiesOf(clientReleaseOf(call.environment)).kubeVersion;
    const values = yield* readUserValues(flags, environment);
    const results = paths.map((path) => ({ path, ...lintChart(call, path, values, kubeVersion) }));
    const displayed = results.filter(({ passed }) => !flags.bool('quiet') || !passed);
    print(displayed.map(({ path, text }) => `==> Linting ${path}\n${text}\n`).join(''));

    const failed = results.filter(({ hasFailed }) => hasFailed).length;
    const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`;
    if (failed > 0) throw new CobraError(summary);

    if (displayed.length > 0) print(`${summary}\n`);
  },
};
