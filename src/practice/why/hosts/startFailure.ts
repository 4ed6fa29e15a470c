// Explains the error with which a component exits at startup. Its flag is the one without which the error is gone.
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { readFile } from '#linux/host/index.ts';
import { sentence, step } from '../steps.ts';
import type { Answer, Location, WhyContext } from '../types.ts';
import { type HostContainer, predictStartError } from './containers.ts';
import { locateInPod, locateMountedFile } from './locations.ts';
import { explainMissingFile } from './units.ts';

function listWrongArguments(found: HostContainer, error: string): string[] {
  const argv = found.run?.argv ?? [];
  const predictWithout = (argument: string): string | undefined =>
    predictStartError(
      found,
      argv.filter((each) => each !== argument),
    );
  const changing = argv.filter((argument) => argument.startsWith('-') && predictWithout(argument) !== error);
  // Removing a required flag causes an error that is reported first.
  const isNamed = (argument: string): boolean => {
    const [flag = '', ...value] = argument.replace(/^-+/, '').split('=');
    return (
      error.includes(flag) ||
      value
        .join('=')
        .split(',')
        .some((part) => part.length > 3 && error.includes(part.replace(/^-/, '')))
    );
  };
  const named = changing.filter(isNamed);
  if (named.length > 0) return named;
  return changing.filter((argument) => !predictWithout(argument)?.match(/must be specified|required|missing/));
}

/** The file is missing in the container, but it may exist on the host. */
function explainPath(found: HostContainer, path: string, reference: Location, context: WhyContext): Answer {
  const { host, pod } = found.sync;
  const source = locateMountedFile(host, pod, found.container, path);
  if (source && 'kind' in source) {
    const params = { path, name: source.name, kind: source.kind };
    return {
      steps: [
        step(
          sentence('controlPlane.noKey', params),
          `kubectl describe ${source.kind.toLowerCase()} ${source.name} -n ${source.namespace}`,
          'Data',
        ),
      ],
      cause: { text: sentence('controlPlane.missingKey', params), where: [reference, source] },
    };
  }
  if (readFile(host, path) === undefined) return explainMissingFile(host, path, reference);
  const params = { path, host: host.name, program: found.container.name };
  return {
    steps: [step(sentence('controlPlane.fileOnHost', params), `sudo ls -l ${quoteWord(path)}`, path, host.name)],
    cause: {
      text: sentence('controlPlane.notMounted', params),
      where: [locateInPod(pod, 'spec.volumes, volumeMounts', context), reference],
    },
  };
}

export function explainStartError(found: HostContainer, error: string, context: WhyContext): Answer {
  const {
    sync: { host, pod },
    container,
  } = found;
  const wrong = listWrongArguments(found, error).map((argument) => /^([^=]*)=?(.*)$/s.exec(argument)?.slice(1) ?? []);
  const flags = wrong.map(([flag = '']) => flag);
  const references = (flags.length > 0 ? flags : ['spec.containers[0].command']).map((field) =>
    locateInPod(pod, field, context),
  );
  const files = wrong.flatMap(
    ([, value = '']) =>
      (value.startsWith('/') && !error.includes('flag') && locateMountedFile(host, pod, container, value)) || [],
  );
  const missing = /(?:open|stat) (\/\S+): no such file/.exec(error)?.[1];
  const direct = wrong.findIndex(([, value]) => value === missing);
  const reference = direct >= 0 ? references[direct] : (files[0] ?? references[0]);
  if (missing && reference) return explainPath(found, missing, reference, context);

  const params = { program: container.name, error, flags: flags.join(', ') };
  const key = flags.length === 0 ? 'startError' : files.length > 0 ? 'unusableFile' : 'rejectedFlag';
  const isMounted = files.some((file) => 'kind' in file);
  return {
    steps: [],
    cause: { text: sentence(`controlPlane.${key}`, params), where: isMounted ? files : [...references, ...files] },
  };
}
