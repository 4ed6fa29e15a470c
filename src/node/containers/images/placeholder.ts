// The generic program that the sandbox can run instead of an image that is not simulated.
import type { ContainerProgram, ContainerStartContext } from '../program.ts';
import { createPrintingProgram, createServingProgram } from '../serving.ts';
import { type Image, unknownImage } from './image.ts';

export const describePlaceholder = (image: string): string =>
  `cka-lab: this is a placeholder for the image ${image}, which is not simulated.`;

/** It needs no privileges and writes no files, so it runs under any security context. */
function runPlaceholder(start: ContainerStartContext): ContainerProgram {
  const { image, hostname, placeholder: { ports = [], exits } = {} } = start;
  const text = describePlaceholder(image);
  if (exits) return createPrintingProgram(start, text);
  const lines = [
    text,
    ...(ports.length > 0 ? [`Listening on ${ports.length > 1 ? 'ports' : 'port'} ${ports.join(', ')}`] : []),
  ];
  const program = createServingProgram(start, {
    ports,
    log: lines.map((line) => ({ after: 50, text: line })),
    respond: () => ({ status: 200, body: `${text}\nPod: ${hostname}\n` }),
  });
  return { ...program, speaksAnyProtocol: true };
}

export const placeholderImage: Image = { ...unknownImage, bash: true, programs: {}, fallbackProgram: runPlaceholder };
