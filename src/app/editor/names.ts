// Maps paths of a simulated host to paths in the mirror, for file systems that cannot store every Linux file name.
import { sep } from 'node:path';

export interface NamingRules {
  /** `Pod.yaml` and `pod.yaml` are the same file, as is the default on macOS and Windows. */
  ignoresCase: boolean;
  isWindows: boolean;
}

const invalidOnWindows = /[<>:"\\|?*\0-\x1f]|[. ]$|^(?=(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$))./gi;
/** Leaves room for a numeric suffix within the usual limit of 255 bytes. */
const longestName = 240;

const percentEncode = (character: string): string =>
  `%${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`;

/** Every editor for Windows accepts slashes in a real path, but those of Git for Windows may not accept backslashes. */
export const withSlashes = (path: string): string => path.replaceAll(sep, '/');

export const joinPath = (directory: string, name: string): string =>
  directory === '/' ? `/${name}` : `${directory}/${name}`;

/** Both kinds of path are absolute and use `/`. A mirror path starts at the mirror's root. */
export class MirrorNames {
  private readonly mirrorPaths: Map<string, string>;
  private readonly hostPaths: Map<string, string>;

  constructor(
    private readonly rules: NamingRules,
    saved: readonly (readonly [hostPath: string, mirrorPath: string])[] = [['/', '/']],
  ) {
    this.mirrorPaths = new Map(saved);
    this.hostPaths = new Map(saved.map(([hostPath, mirrorPath]) => [this.fold(mirrorPath), hostPath]));
  }

  get entries(): [hostPath: string, mirrorPath: string][] {
    return [...this.mirrorPaths];
  }

  /** The first path to request a name gets it. Later paths that would collide get a numeric suffix: `pod~2.yaml`. */
  toMirror(hostPath: string): string {
    const known = this.mirrorPaths.get(hostPath);
    if (known !== undefined) return known;

    const slash = hostPath.lastIndexOf('/');
    const directory = this.toMirror(hostPath.slice(0, slash) || '/');
    const name = this.toValidName(hostPath.slice(slash + 1));
    let path = joinPath(directory, name);
    for (let n = 2; this.hostPaths.has(this.fold(path)); n++)
      path = joinPath(directory, name.replace(/(?<=.)\.[^.]*$|$/, `~${n}$&`));
    this.assign(hostPath, path);
    return path;
  }

  /** A file that the editor created keeps its name on the host. */
  toHost(mirrorPath: string): string {
    const known = this.hostPaths.get(this.fold(mirrorPath));
    if (known !== undefined) return known;
    const slash = mirrorPath.lastIndexOf('/');
    const hostPath = joinPath(this.toHost(mirrorPath.slice(0, slash) || '/'), mirrorPath.slice(slash + 1));
    if (!this.mirrorPaths.has(hostPath)) this.assign(hostPath, mirrorPath);
    return hostPath;
  }

  private assign(hostPath: string, mirrorPath: string): void {
    this.mirrorPaths.set(hostPath, mirrorPath);
    this.hostPaths.set(this.fold(mirrorPath), hostPath);
  }

  private toValidName(name: string): string {
    let valid = name
      .replace(/^\.{1,2}$|\0/g, (found) => [...found].map(percentEncode).join(''))
      .replace(/\p{Surrogate}/gu, '_');
    if (this.rules.isWindows) valid = valid.replace(invalidOnWindows, percentEncode);
    while (Buffer.byteLength(valid) > longestName) valid = [...valid].slice(1).join('');
    return valid;
  }

  private fold(path: string): string {
    return this.rules.ignoresCase ? path.normalize('NFC').toLowerCase() : path;
  }
}
