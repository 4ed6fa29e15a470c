// ctr images. Each name of an image is a separate reference.

import { errorMessage } from '#lib/errors.ts';
import { textBefore } from '#lib/strings.ts';
import type { HostImage } from '#linux/host/index.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { criNamespace, imageId, imagesIn, isPinned, removeImageName } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { matchesRegexp } from '../crictl/print.ts';
import { binarySize } from '../goUnits.ts';
import { writeLogrusLine } from '../logrus.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';
import { connect, namespaceOf } from './connect.ts';
import { formatCtrTable } from './table.ts';

const mediaType = 'application/vnd.oci.image.manifest.v1+json';

export interface CtrImageReference {
  name: string;
  image: HostImage;
}

export const digestOf = ({ names }: HostImage): string =>
  names.find((name) => name.includes('@'))?.replace(/^.*@/, '') ?? '';

/** Lists the image references. In the Kubernetes namespace, each image is also listed by digest and by ID. */
function listImageReferences(context: UrfaveContext): CtrImageReference[] {
  const namespace = namespaceOf(context);
  const isOwn = namespace === criNamespace;
  return imagesIn(machineOf(context.call).host, namespace)
    .flatMap((image) =>
      [...image.names.filter((name) => isOwn || !name.includes('@')), ...(isOwn ? [imageId(image)] : [])].map(
        (name) => ({ name, image }),
      ),
    )
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

export function findReference(context: UrfaveContext, name: string): CtrImageReference {
  const found = listImageReferences(context).find((each) => each.name === name);
  if (!found) throw new UrfaveCommandError(`image ${JSON.stringify(name)}: not found`);
  return found;
}

/** Matches a reference against filters of the form `name==REF`, `name~=PATTERN` or a bare name. */
function matchesFilters({ name }: CtrImageReference, filters: readonly string[]): boolean {
  return (
    filters.length === 0 ||
    filters.some((filter) => {
      const [, operator, text = ''] = /^name(==|~=|!=)"?(.*?)"?$/.exec(filter) ?? [];
      if (operator === '~=') return matchesRegexp(text, name);
      return operator === '!=' ? name !== text : name === (operator ? text : filter);
    })
  );
}

const formatSize = (bytes: number): string =>
  binarySize(bytes, 21, ' ').replace(/[\d.]+/, (number) => Number(number).toFixed(1));
const labelsOf = (context: UrfaveContext, image: HostImage): string =>
  namespaceOf(context) === criNamespace
    ? `io.cri-containerd.image=managed${isPinned(image) ? ',io.cri-containerd.pinned=pinned' : ''}`
    : '-';

const listFilteredReferences = (context: UrfaveContext): CtrImageReference[] =>
  listImageReferences(context).filter((each) => matchesFilters(each, context.args));

export const listImages: UrfaveAction = (context) => {
  const { call, flags } = context;
  connect(context, 'failed to list images: ');
  const all = listFilteredReferences(context);
  const platform = `linux/${machineOf(call).host.facts.architecture}`;
  if (flags.bool('quiet')) call.out.push(all.map(({ name }) => `${name}\n`).join(''));
  else
    call.out.push(
      formatCtrTable(1, [
        ['REF', 'TYPE', 'DIGEST', 'SIZE', 'PLATFORMS', 'LABELS'],
        ...all.map(({ name, image }) => [
          name,
          mediaType,
          digestOf(image),
          formatSize(image.bytes),
          platform,
          labelsOf(context, image),
        ]),
      ]),
    );
};

export const checkImages: UrfaveAction = (context) => {
  const { call, flags } = context;
  connect(context);
  const all = listFilteredReferences(context);
  if (flags.bool('quiet')) call.out.push(all.map(({ name }) => `${name}\n`).join(''));
  else if (all.length > 0) {
    const rows = all.map(({ name, image }) => [
      name,
      mediaType,
      digestOf(image),
      'complete (3/3)',
      `${formatSize(image.bytes)}/${formatSize(image.bytes)}`,
      'true',
    ]);
    call.out.push(formatCtrTable(1, [['REF', 'TYPE', 'DIGEST', 'STATUS', 'SIZE', 'UNPACKED'], ...rows], false));
  }
};

function removeReference(context: UrfaveContext, name: string): void {
  removeImageName(machineOf(context.call).host, namespaceOf(context), findReference(context, name).image, name);
}

export const removeImages: UrfaveAction = (context) => {
  const { call, args } = context;
  connect(context);
  for (const name of args) {
    try {
      removeReference(context, name);
      call.out.push(`${name}\n`);
    } catch (error) {
      if (!(error instanceof UrfaveCommandError)) throw error;
      writeLogrusLine(call, 'warning', error.message);
    }
  }
};

export const tagImage: UrfaveAction = (context) => {
  const { call, args } = context;
  const [source, ...targets] = args;
  if (!source) throw new UrfaveCommandError('please provide an image reference to tag from');
  if (targets.length === 0) throw new UrfaveCommandError('please provide an image reference to tag to');
  connect(context);
  const { image } = findReference(context, source);
  for (const name of targets) {
    if (!image.names.includes(name)) image.names.push(name);
    call.out.push(`${name}\n`);
  }
};

const bar = `|${'+'.repeat(38)}|`;
const formatCompleteLine = (name: string): string => `${name.padEnd(40)}\tcomplete   \t${bar}\t\n`;

/** Formats the final frame of the progress display. */
export function formatImageProgress(image: HostImage, name: string, status: string, ms: number): string {
  const seconds = ms / 1000;
  const layers = [
    formatCompleteLine(`└──manifest (${digestOf(image).slice(7, 19)})`),
    formatCompleteLine(`   ├──layer (${imageId({ names: [name], bytes: 0 }).slice(7, 19)})`),
    formatCompleteLine(`   └──config (${imageId(image).slice(7, 19)})`),
  ];
  const total = `${formatSize(image.bytes).slice(0, 6).padStart(7)}\t(${formatSize(image.bytes / seconds)}/s)`;
  return `${name.slice(0, 40).padEnd(40)}\tsaved\t\n${layers.join('')}${mediaType} ${digestOf(image)}\n${status}\telapsed: ${seconds.toFixed(1).padEnd(4)}s\ttotal: ${total}\t\n`;
}

/** ctr does not expand short names: a reference must include the registry and the tag. */
function checkReference(name: string): void {
  if (!/:[^/]+$|@/.test(name))
    throw new UrfaveCommandError(`failed to resolve reference ${JSON.stringify(name)}: object required`);
  const host = textBefore(name, '/');
  if (!name.includes('/'))
    throw new UrfaveCommandError(
      `failed to resolve reference ${JSON.stringify(name)}: failed to do request: parse "https://${host}/v2/": invalid port after host`,
    );
  if (!/[.:]|^localhost$/.test(host))
    throw new UrfaveCommandError(
      `failed to resolve reference ${JSON.stringify(name)}: failed to do request: Head "https://${name.replace(/^([^/]+)\/(.*):(.*)$/, '$1/v2/$2/manifests/$3')}": dial tcp: lookup ${host}: no such host`,
    );
}

export const pullImage: UrfaveAction = function* (context): ShellProgram<void> {
  const { call, flags, args } = context;
  const [name] = args;
  if (!name) throw new UrfaveCommandError('please provide an image reference to pull');

  const runtime = connect(context);
  checkReference(name);

  const [username, ...password] = flags.string('user').split(':');
  const pull = runtime
    .imagesOf(namespaceOf(context))
    .pullImage(name, username ? { username, password: password.join(':') } : undefined);
  const from = machineOf(call).now();
  yield { for: 'instant', at: from + pull.durationMs };
  try {
    pull.done();
  } catch (error) {
    throw new UrfaveCommandError(
      errorMessage(error).replace(/^rpc error: code = \w+ desc = (failed to pull and unpack image "[^"]*": )?/, ''),
    );
  }

  const { image } = findReference(context, name);
  call.out.push(formatImageProgress(image, name, `Pulling from OCI Registry (${name})`, machineOf(call).now() - from));
};
