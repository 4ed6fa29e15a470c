// nerdctl images, pull, rmi and tag. Short names are expanded as in Docker.
import { toFamiliarName } from '#lib/formats/imageReference.ts';
import type { HostImage } from '#linux/host/index.ts';
import { findImage, imageId, imagesIn, normalizeImageReference, removeImageName } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { binarySize, humanDuration, humanSize } from '../goUnits.ts';
import { UrfaveCommandError } from '../urfave/index.ts';
import { formatNerdctlTable } from './containers.ts';
import type { NerdctlContext, NerdctlSubcommand } from './context.ts';

const listNamespaceImages = ({ call, namespace }: NerdctlContext): HostImage[] =>
  imagesIn(machineOf(call).host, namespace);

/** Returns the image's digest without its `sha256:` prefix. */
const digestOf = ({ names }: HostImage): string =>
  names.find((name) => name.includes('@'))?.replace(/^.*@sha256:/, '') ?? '';

function requireImage(context: NerdctlContext, text: string): HostImage {
  const found =
    findImage(listNamespaceImages(context), text) ??
    listNamespaceImages(context).find((image) => digestOf(image).startsWith(text));
  if (!found) throw new UrfaveCommandError(`no such image: ${text}`);
  return found;
}

export const images: NerdctlSubcommand = {
  options: ['a|all', 'q|quiet', 'no-trunc', 'digests'],
  run(context) {
    const { call, options } = context;
    const { facts, installedAt, bootedAt } = machineOf(call).host;
    // Pull times are not recorded. Most images are preinstalled, so use the host's installation time.
    const created = `${humanDuration(machineOf(call).now() - (installedAt ?? bootedAt))} ago`;
    const [wanted] = options.words;
    const rows = listNamespaceImages(context).flatMap((image) =>
      image.names
        .filter(
          (name) =>
            !name.includes('@') &&
            (!wanted ||
              normalizeImageReference(wanted) === name ||
              normalizeImageReference(wanted).replace(/:latest$/, '') === name.replace(/:[^:/]+$/, '')),
        )
        .map((name) => ({ image, name: toFamiliarName(name) })),
    );
    const id = (image: HostImage): string => digestOf(image).slice(0, options.has('no-trunc') ? undefined : 12);
    if (options.has('q')) call.out.push(rows.map(({ image }) => `${id(image)}\n`).join(''));
    else {
      const cells = rows.map(({ image, name }) => [
        name.replace(/:[^:]*$/, ''),
        name.replace(/^.*:/, ''),
        id(image),
        created,
        `linux/${facts.architecture}`,
        humanSize(image.bytes * 2.6),
        humanSize(image.bytes),
      ]);
      call.out.push(
        formatNerdctlTable([['REPOSITORY', 'TAG', 'IMAGE ID', 'CREATED', 'PLATFORM', 'SIZE', 'BLOB SIZE'], ...cells]),
      );
    }
  },
};

export const pull: NerdctlSubcommand = {
  options: ['q|quiet', 'platform=', 'unpack='],
  *run(context) {
    const { call, runtime, namespace, options } = context;
    const [word] = options.words;
    if (!word) throw new UrfaveCommandError('requires at least 1 arg(s), only received 0');

    const name = normalizeImageReference(word);
    const from = machineOf(call).now();
    const wanted = runtime.imagesOf(namespace).pullImage(name);
    yield { for: 'instant', at: from + wanted.durationMs };
    wanted.done();

    const image = requireImage(context, name);
    const seconds = ((machineOf(call).now() - from) / 1000).toFixed(1);
    const done = (what: string): string => `${what.padEnd(74)}done           |${'+'.repeat(38)}| \n`;
    if (options.has('q')) call.out.push(`${name}\n`);
    else
      call.out.push(
        `${`${name}:`.padEnd(74)}resolved       |${'+'.repeat(38)}| \n${done(`manifest-sha256:${digestOf(image)}:`)}${done(`config-${imageId(image)}:`)}elapsed: ${seconds} s${' '.repeat(20)}total:  ${binarySize(image.bytes, 2, ' ')}\n`,
      );
  },
};

export const rmi: NerdctlSubcommand = {
  options: ['f|force'],
  run(context) {
    const { call, namespace, options } = context;
    for (const word of options.words) {
      const image = requireImage(context, word);
      const name = image.names.includes(normalizeImageReference(word))
        ? normalizeImageReference(word)
        : image.names.find((each) => !each.includes('@'));
      call.out.push(`Untagged: ${name}@sha256:${digestOf(image)}\n`);
      removeImageName(machineOf(call).host, namespace, image, name ?? '');
    }
  },
};

export const tag: NerdctlSubcommand = {
  run(context) {
    const [source = '', target] = context.options.words;
    if (!target) throw new UrfaveCommandError(`accepts 2 arg(s), received ${context.options.words.length}`);
    const { names } = requireImage(context, source);
    if (!names.includes(normalizeImageReference(target))) names.push(normalizeImageReference(target));
  },
};
