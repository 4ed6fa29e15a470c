// kubectl kustomize: builds a kustomization directory and prints the result.
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../call.ts';
import { buildKustomization } from '../kustomize/index.ts';

const restrictors = ['LoadRestrictionsRootOnly', 'LoadRestrictionsNone'];

function write(call: KubectlCall, path: string, text: string): void {
  const { files } = call.environment;
  let directory = false;
  try {
    directory = files.stat(path).directory;
  } catch {
    // The file does not exist yet and is created below.
  }
  if (!directory) {
    files.writeFile(path, text);
    return;
  }
  throw new CommandError(`open ${path}: is a directory`);
}

export const kustomize: KubectlVerb = {
  command: 'kustomize',
  // biome-ignore lint/correctness/useYield: implements a generator interface, but never waits
  *run(call): Program<number> {
    const { args, flags, environment } = call;
    if (args.length > 1) throw new CommandError('specify one path to kustomization.yaml');

    const restrictor = flags.string('load-restrictor');
    if (!restrictors.includes(restrictor))
      throw new CommandError(
        `illegal flag value --load-restrictor ${restrictor}; legal values: [${restrictors.join(' ')}]`,
      );

    const allowsOutsideFiles = restrictor === 'LoadRestrictionsNone';
    const text = buildKustomization({ ...environment, allowsOutsideFiles }, args[0] ?? '.');
    const output = flags.string('output');
    if (output) write(call, output, text);
    else environment.stdout(text);
    return 0;
  },
};
