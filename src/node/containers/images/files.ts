// File helpers for simulated servers that serve from the container's file system.
import { getOwn } from '#lib/json.ts';
import type { ContainerStartContext } from '../program.ts';
import { listDirectoryAt, readFileAt } from '../shell/files.ts';

export const isDirectory = (start: ContainerStartContext, path: string, at: number): boolean =>
  (path.endsWith('/') || readFileAt(start, path, at) === undefined) && listDirectoryAt(start, path, at) !== undefined;

// biome-ignore format: a table with one group on each line
const mimeTypes: Readonly<Record<string, string>> = {
  html: 'text/html', htm: 'text/html', css: 'text/css', xml: 'text/xml', txt: 'text/plain',
  js: 'application/javascript', json: 'application/json', pdf: 'application/pdf',
  gif: 'image/gif', jpg: 'image/jpeg', jpeg: 'image/jpeg', png: 'image/png', svg: 'image/svg+xml', ico: 'image/x-icon',
  zip: 'application/zip',
};

/** Returns the MIME type for a file's extension. */
export const mimeTypeOf = (path: string): string | undefined =>
  getOwn(mimeTypes, /\.(\w+)$/.exec(path)?.[1]?.toLowerCase() ?? '');
