// What one command line did. The shell, the file system and the API clients report each fact where it arises, so that
// nothing has to be inferred from the text of the line.

import { stripStyles } from './formats/printable.ts';
import type { Json } from './json.ts';

export interface ObjectTarget {
  /** Such as `Deployment`. If a command failed before it reached the server, a type that is not built in is as typed. */
  kind: string;
  namespace?: string | undefined;
  name?: string | undefined;
}

export interface WriteRequest extends ObjectTarget {
  verb: 'create' | 'update' | 'patch' | 'delete';
  /** Such as `deployments.apps`. */
  resource: string;
  subresource?: string | undefined;
  /** An accepted request may have left the object unchanged. */
  outcome: 'accepted' | 'refused' | 'dryRun';
}

/** What kubectl understood of its arguments, even if it then failed. An unknown verb has no entry. */
export interface KubectlInvocation {
  /** Such as `create cronjob`. */
  verb: string;
  /** Whether the verb changes objects or the kubeconfig, unless it is a dry run. */
  isWrite: boolean;
  isDryRun: boolean;
  /** The objects of its arguments and manifests. After a successful command, only an explicit namespace is included. */
  targets: readonly ObjectTarget[];
  /** The sorted names of its valid flags, except --namespace. */
  options: readonly string[];
  status: number;
}

export interface FileAccess {
  /** Undefined on the user's own computer, where `path` is the name of the step's input. */
  host?: string | undefined;
  path: string;
}

export interface ProgramRun {
  /** The words after expansion, shortened if they are long. */
  argv: readonly string[];
  host?: string | undefined;
  status: number;
  /** The files that it read and then wrote, as `sed -i` does. Undefined if there are none. */
  filesEdited?: readonly string[];
  /** For kubectl, that of its invocation. */
  verb?: string;
  /** The targets of its accepted write requests. Undefined if there are none, and in records from before 1.4.0. */
  objectsWritten?: readonly ObjectTarget[];
}

export interface ProgramMessage {
  /** Undefined if the shell itself printed the message. */
  program?: ProgramRun;
  /** One line. */
  text: string;
}

/** Why etcdctl could not connect. It retries until its deadline, and may never print this. */
export interface EtcdDialError {
  endpoint: string;
  /** With the last three, the server has closed the connection. They say what the client had offered. */
  reason: 'unreachable' | 'handshake' | 'plaintext' | 'noCertificate' | 'certificate';
  text: string;
}

/** A patch that `kubectl patch` or a kustomization has tried to apply. */
export interface PatchAttempt {
  type: 'strategic' | 'merge' | 'json';
  patch: Json;
  /** The object before the patch. Undefined if no resource of a kustomization matches. */
  target: Json;
  /** A part of the patch is lost, although the command may succeed. */
  isIgnored: boolean;
  kustomization?: {
    /** Relative to the working directory, if it is below it. */
    directory: string;
    /** The file of the patch, relative to `directory`. Undefined for an inline patch. */
    path: string | undefined;
    text: string;
    /** The `target` of its entry. */
    selector: Json;
    /** The resources of the build at that moment. */
    resources: readonly Json[];
  };
}

/** A list has no duplicates, and at most 50 entries. */
export interface CommandEffects {
  /** Without builtins, in the order in which they ended: `sudo` and `ssh` follow the program that they ran. */
  programs: readonly ProgramRun[];
  kubectl: readonly KubectlInvocation[];
  writes: readonly WriteRequest[];
  /** Includes the files that could not be opened, but not those that the line itself had written. */
  filesRead: readonly FileAccess[];
  /** Files that were created, changed, renamed or deleted. */
  filesWritten: readonly FileAccess[];
  /** Files for which that failed. */
  filesRefused: readonly FileAccess[];
  /** The first error of a program that failed. The line as a whole may still have succeeded. */
  error?: ProgramMessage | undefined;
  warning?: ProgramMessage | undefined;
  dialError?: EtcdDialError;
  /** The line succeeded and changed something, and nothing in it can have shown the result. */
  endsWithChange: boolean;
}

type EffectList = 'programs' | 'kubectl' | 'writes' | FileList;
type FileList = 'filesRead' | 'filesWritten' | 'filesRefused';

const maxEntries = 50;
const maxLookups = 1_000;
const maxArguments = 40;
const maxTextLength = 400;
const maxErrorOutput = 8 * 1024;

const shorten = (text: string): string => (text.length > maxTextLength ? `${text.slice(0, maxTextLength)}…` : text);

/** An error can quote a whole object, and name its cause only after that. */
const shortenMessage = (text: string): string =>
  text.length > maxTextLength ? `${text.slice(0, maxTextLength / 2)}…${text.slice(-maxTextLength / 2)}` : text;

/** Files that are written as a side effect of commands that change nothing else. */
export const isIncidentalFile = (path: string): boolean =>
  /\/\.bash_history$|\/\.kube\/cache\b|\/\.ssh\/known_hosts$|^\/tmp\/kubectl-edit-|^\/dev\//.test(path);

/** Keeps the beginning of a program's standard error, and selects the lines to quote. */
export class ErrorOutput {
  private text = '';

  add(text: string): void {
    if (this.text.length < maxErrorOutput) this.text += text.slice(0, maxErrorOutput);
  }

  /** A line that ends with a colon introduces the next one. */
  private get lines(): string[] {
    const plain = stripStyles(this.text).replace(/: *\n\s*(?:\* )?/g, ': ');
    return plain.split('\n').flatMap((line) => line.trim() || []);
  }

  get warning(): string | undefined {
    return this.lines.find(isWarning);
  }

  /** Log lines and progress reports often precede the error itself. */
  get error(): string | undefined {
    const lines = this.lines.filter((line) => !isWarning(line));
    const messages = lines.filter((line) => !/^([IE]\d{4} |\{"level"|\d{4}-\d\d-\d\dT|Flag |Defaulted )/.test(line));
    return messages.find((line) => /^error\b/i.test(line)) ?? messages[0] ?? lines.at(-1);
  }
}

export const isPermissionError = (text = ''): boolean => /permission denied|not permitted/i.test(text);

const isWarning = (line: string): boolean => /^(\[?warn(ing)?\b|W\d{4} |W: )/i.test(line);

/** Collects the effects of one command line. */
export class EffectLog {
  private readonly lists: { [List in EffectList]: Map<string, CommandEffects[List][number]> } = {
    programs: new Map(),
    kubectl: new Map(),
    writes: new Map(),
    filesRead: new Map(),
    filesWritten: new Map(),
    filesRefused: new Map(),
  };
  private error: ProgramMessage | undefined;
  private warning: ProgramMessage | undefined;
  private dialError: EtcdDialError | undefined;
  /** The files that were read since a program last started or ended, and whether they were then written. */
  private readonly openedFiles = new Map<string, boolean>();
  /** The objects that were written since an API client last ended. */
  private readonly writtenObjects = new Map<string, ObjectTarget>();
  private lastVerb: string | undefined;
  private isChangeLast = false;
  private hasContainerOutput = false;
  /** The standard error of the whole line, which also has the messages of the shell. */
  readonly errorOutput = new ErrorOutput();
  /** The line has named a command of cka-lab without the program, and the shell has said so. */
  hasSuggestedLabCommand = false;
  hasIgnoredPatch = false;
  /** The files that were read, or only tested for. The record of a command line does not keep these. */
  readonly lookups: FileAccess[] = [];

  private add<List extends EffectList>(list: List, entry: CommandEffects[List][number]): void {
    if (this.lists[list].size < maxEntries) this.lists[list].set(JSON.stringify(entry), entry);
  }

  addFile(list: FileList, file: FileAccess): void {
    if (isIncidentalFile(file.path)) return;
    if (list === 'filesRead' && this.openedFiles.size < maxEntries && !this.openedFiles.has(file.path))
      this.openedFiles.set(file.path, false);
    if (list === 'filesWritten' && this.openedFiles.has(file.path)) this.openedFiles.set(file.path, true);
    // The shell reads each program that it starts, and each file to which it appends output.
    const isInput = !/^\/usr\/s?bin\//.test(file.path) && !this.lists.filesWritten.has(JSON.stringify(file));
    if (list === 'filesRead' && !isInput) return;
    this.add(list, { ...file, path: shorten(file.path) });
    if (list === 'filesWritten') this.noteChange();
  }

  noteLookup(file: FileAccess): void {
    if (this.lookups.length < maxLookups) this.lookups.push(file);
  }

  /** The objects of `attempt` may change after the call. */
  notePatch(attempt: PatchAttempt): void {
    this.hasIgnoredPatch ||= attempt.isIgnored;
  }

  addWrite(write: WriteRequest): void {
    this.add('writes', { ...write, name: write.name && shorten(write.name) });
    if (write.outcome !== 'accepted') return;
    const target = { kind: write.kind, namespace: write.namespace, name: write.name && shorten(write.name) };
    if (this.writtenObjects.size < maxEntries) this.writtenObjects.set(JSON.stringify(target), target);
    this.noteChange();
  }

  addKubectl(invocation: KubectlInvocation): void {
    this.lastVerb = invocation.verb;
    const targets = invocation.targets.slice(0, maxEntries);
    this.add('kubectl', {
      ...invocation,
      targets: targets.map((each) => ({ ...each, name: each.name && shorten(each.name) })),
    });
  }

  /** For a change that is neither a request nor a file, such as the restart of a unit. */
  noteChange(): void {
    this.isChangeLast = true;
  }

  noteDialError(error: EtcdDialError): void {
    this.dialError = { ...error, endpoint: shorten(error.endpoint), text: shorten(error.text) };
  }

  noteContainerOutput(): void {
    this.hasContainerOutput = true;
  }

  startProgram(): void {
    this.isChangeLast = false;
    this.openedFiles.clear();
  }

  /** `pipedPath` is the file in which a pipeline ends. Any of its programs can be the reason for the content. */
  endProgram(run: ProgramRun, output: ErrorOutput, pipedPath = ''): void {
    this.openedFiles.delete(pipedPath);
    const argv = run.argv.slice(0, maxArguments).map(shorten);
    const filesEdited = [...this.openedFiles].flatMap(([path, isWritten]) => (isWritten ? shorten(path) : []));
    const program: ProgramRun = { ...run, argv, ...(filesEdited.length > 0 && { filesEdited }) };
    if (this.lastVerb && argv[0]?.endsWith('kubectl')) [program.verb, this.lastVerb] = [this.lastVerb, undefined];

    // Another program of a pipeline can end while the client waits.
    if (this.writtenObjects.size > 0 && /(^|\/)(kubectl|helm|kubeadm|curl)$/.test(argv[0] ?? '')) {
      program.objectsWritten = [...this.writtenObjects.values()];
      this.writtenObjects.clear();
    }

    this.openedFiles.clear();
    const quote = (text: string | undefined): ProgramMessage | undefined =>
      text === undefined ? undefined : { program, text: shortenMessage(text) };
    this.add('programs', program);
    if (run.status !== 0) this.error ??= quote(output.error);
    this.warning ??= quote(output.warning);
  }

  /** `status` is that of the line, if it has ended. */
  summarize(status = 0): CommandEffects {
    const { lists } = this;
    const shellError = status === 0 ? undefined : (this.dialError?.text ?? this.errorOutput.error);
    return {
      programs: [...lists.programs.values()],
      kubectl: [...lists.kubectl.values()],
      writes: [...lists.writes.values()],
      filesRead: [...lists.filesRead.values()],
      filesWritten: [...lists.filesWritten.values()],
      filesRefused: [...lists.filesRefused.values()],
      error: this.error ?? (shellError === undefined ? undefined : { text: shorten(shellError) }),
      warning: this.warning,
      ...(this.dialError && { dialError: this.dialError }),
      endsWithChange: status === 0 && this.isChangeLast && !this.hasContainerOutput,
    };
  }
}
