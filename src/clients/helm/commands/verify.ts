// helm verify: checks a chart's provenance file. Verification always fails in the simulator.
import { errorMessage } from '#lib/errors.ts';
import { exactly, type HelmCommand } from '../call.ts';

export const verify: HelmCommand = {
  path: 'verify',
  takes: exactly(1),
  run({ args, flags, environment: { files } }) {
    const [path = ''] = args;
    if (files.stat(path).directory) throw new Error('unpacked charts cannot be verified');
    if (!/\.tgz$/i.test(path)) throw new Error('chart must be a tgz file');
    const signature = `${path}.prov`;
    try {
      files.stat(signature);
    } catch (error) {
      throw new Error(`could not load provenance file ${signature}: ${errorMessage(error)}`);
    }
    const keyring = flags.string('keyring');
    try {
      files.stat(keyring);
    } catch {
      throw new Error(`failed to load keyring: open ${keyring}: no such file or directory`);
    }
    throw new Error('openpgp: signature made by unknown entity');
  },
};
