// helm verify: checks a chart's provenance file. Verification always fails in the simulator.
import { withErrorPrefix } from '#lib/errors.ts';
import { exactly, type HelmCommand } from '../call.ts';

export const verify: HelmCommand = {
  path: 'verify',
  takes: exactly(1),
  run({ args, flags, environment: { files } }) {
    const [path = ''] = args;
    if (files.stat(path).directory) throw new Error('unpacked charts cannot be verified');
    if (!/\.tgz$/i.test(path)) throw new Error('chart must be a tgz file');

    const signature = `${path}.prov`;
    withErrorPrefix(`could not load provenance file ${signature}: `, () => files.stat(signature));

    const keyring = flags.string('keyring');
    try {
      files.stat(keyring);
    } catch {
      throw new Error(`failed to load keyring: open ${keyring}: no such file or directory`);
    }

    throw new Error('openpgp: signature made by unknown entity');
  },
};
