// kubeadm config images: lists and pre-pulls the images that a cluster needs.

import { type CobraAction, type CobraContext, CobraError } from '#clients/cobra/index.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { parseFeatureGatesFlag } from './featureGates.ts';
import { getInstalledVersion, printLines } from './host.ts';
import { getStringFlag, loadInitConfiguration } from './loadConfig.ts';
import { createKubeadmPrinter } from './output.ts';
import type { InitConfiguration } from './phases/configuration.ts';
import { listRequiredImages } from './phases/images.ts';
import { connectCriRuntime, pullImageWithRetries } from './runtime.ts';

function* loadImagesConfig({ call, flags }: CobraContext, detectsCri = false): ShellProgram<InitConfiguration> {
  const gates = parseFeatureGatesFlag(call, flags.string('feature-gates'));
  const cluster: Json = {
    imageRepository: flags.string('image-repository'),
    kubernetesVersion: flags.string('kubernetes-version'),
    ...gates,
  };
  const socket = getStringFlag(flags, 'cri-socket');
  return yield* loadInitConfiguration(call, flags.string('config'), {
    cluster,
    detectsCri,
    init: socket ? { nodeRegistration: { criSocket: socket } } : {},
  });
}

const list: CobraAction = function* (context) {
  const output = createKubeadmPrinter(context, ({ images }) => `${images.join('\n')}\n`);
  let config: InitConfiguration;
  try {
    config = yield* loadImagesConfig(context);
  } catch (error) {
    throw error instanceof CobraError && !/feature-gate/.test(error.message)
      ? new CobraError(`could not convert cfg to an internal cfg: ${error.message}`)
      : error;
  }
  output.show('Images', { images: listRequiredImages(config.cluster, getInstalledVersion(context.call)) });
};

const pull: CobraAction = function* (context) {
  const { call } = context;
  const { cluster, nodeRegistration } = yield* loadImagesConfig(context, true);
  const { images } = connectCriRuntime(call, nodeRegistration.criSocket);
  for (const image of listRequiredImages(cluster, getInstalledVersion(call))) {
    const pullError = yield* pullImageWithRetries(call, images, image);
    if (pullError) throw new CobraError(`failed to pull image ${goQuote(image)}: ${pullError}`);
    printLines(call, `[config/images] Pulled ${image}`);
    yield* call.out.drain();
  }
};

export const actions: Readonly<Record<string, CobraAction>> = {
  'config images list': list,
  'config images pull': pull,
};
