// kubectl set image: updates container images by container name.
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { getDryRunStrategy, operationPrinter } from '../../printers/index.ts';
import { fileOptionsOf, hasFiles, type ResourceInfo } from '../../resources/index.ts';
import { splitArguments } from '../label/change.ts';
import {
  allWithSelectorError,
  applySetOperation,
  changePodSpec,
  findObjects,
  isLocal,
  localWithServerDryRunError,
  noResourcesError,
} from './shared.ts';

interface SetImageArgs {
  resources: string[];
  images: Map<string, string>;
}

/** Parses the arguments: resources first, then `container=image` pairs. */
function readArguments(args: readonly string[]): SetImageArgs {
  const { resources, pairs } = splitArguments(args, 'image');
  const wrong = pairs.filter((pair) => pair.indexOf('=') <= 0);
  if (wrong.length > 0) throw new CommandError(`invalid image format: ${wrong.join(', ')}`);
  return {
    resources,
    images: new Map(pairs.map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)])),
  };
}

function validateArgs(call: KubectlCall, { resources, images }: SetImageArgs): void {
  const { flags } = call;
  const errors: Error[] = [];
  if (flags.bool('all') && flags.string('selector')) errors.push(allWithSelectorError());
  if (resources.length === 0 && !hasFiles(fileOptionsOf(call))) errors.push(noResourcesError());
  if (images.size === 0) errors.push(new CommandError('at least one image update is required'));
  else if (images.size > 1 && images.has('*'))
    errors.push(
      new CommandError(
        'all containers are already specified by *, but saw more than one container_name=container_image pairs',
      ),
    );
  if (isLocal(call) && getDryRunStrategy(call) === 'server') errors.push(localWithServerDryRunError());
  if (errors.length > 0) throw new AggregateError(errors);
}

/** Sets the images and returns the names that match no container. */
function setImages(spec: Json, images: ReadonlyMap<string, string>): string[] {
  const missing: string[] = [];
  for (const [name, image] of images) {
    const found = [...(spec.initContainers ?? []), ...(spec.containers ?? [])].filter(
      (container) => name === '*' || container.name === name,
    );
    for (const container of found) container.image = image;
    if (found.length === 0) missing.push(name);
  }
  return missing;
}

export const image: KubectlVerb = {
  command: 'set image',
  *run(call): Program<number> {
    getDryRunStrategy(call);
    operationPrinter(call, '');

    const parsedArgs = readArguments(call.args);
    const infos = yield* findObjects(call, parsedArgs.resources);
    validateArgs(call, parsedArgs);

    const errors: Error[] = [];
    const change = (draft: Json, info: ResourceInfo): void =>
      changePodSpec(info, draft, (spec) => {
        for (const name of setImages(spec, parsedArgs.images))
          errors.push(new CommandError(`error: unable to find container named ${goQuote(name)}`));
      });
    return applySetOperation(
      call,
      infos,
      { done: 'image updated', failure: 'failed to patch image update to pod template: ', change },
      errors,
    );
  },
};
